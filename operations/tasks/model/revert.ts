// Takes a language model's answers out of the records.
import { noUsage } from '../../../assist/endpoint/budget.ts';
import { revertDocument } from '../../../assist/reading/assist.ts';
import { type AssistReport, emptyReport } from '../../../assist/runs/report.ts';
import { runStep } from '../../../assist/runs/run.ts';
import { selectDocuments } from '../../../assist/runs/selection.ts';
import type { ModelHooks } from '../../runs/model.ts';
import { type Call, defineTask } from '../task.ts';
import { chosenDocuments, documentChoice, stepsOf } from './selection.ts';

export const revertAnswers = defineTask({
  input: documentChoice,
  async run(context, options, call: Call<ModelHooks>): Promise<AssistReport> {
    const { store, rebuilder } = context;
    const { ids } = await chosenDocuments(context, options, call.signal);
    const selected = await selectDocuments(store, { ids, filter: 'assisted' });
    const report = emptyReport('revert', noUsage());
    await runStep(selected, stepsOf(context, call), report, (id) => revertDocument(id, store, rebuilder));
    return { ...report, selected: selected.length };
  },
});
