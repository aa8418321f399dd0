// Takes a language model's answers out of the records. For the whole store, also the profiles that they taught.
import { noUsage } from '../../../assist/endpoint/budget.ts';
import { revertDocument } from '../../../assist/reading/assist.ts';
import { type AssistReport, emptyReport } from '../../../assist/runs/report.ts';
import { runStep, updateRecords } from '../../../assist/runs/run.ts';
import { selectDocuments } from '../../../assist/runs/selection.ts';
import { openModelTeaching } from '../../../learning/store/from-model.ts';
import type { ModelHooks } from '../../runs/model.ts';
import { type Call, defineTask } from '../task.ts';
import { chosenDocuments, documentChoice, stepsOf } from './selection.ts';

export const revertAnswers = defineTask({
  input: documentChoice,
  async run(context, options, call: Call<ModelHooks>): Promise<AssistReport> {
    const { store, rebuilder } = context;
    const ids = await chosenDocuments(context, options, call.signal);
    const selected = await selectDocuments(store, { ids, filter: 'assisted' });
    const report = emptyReport('revert', noUsage());
    const steps = stepsOf(context, call);
    await runStep(selected, steps, report, (id) => revertDocument(id, store, rebuilder));
    if (ids === null && report.stop === null)
      await updateRecords(await openModelTeaching(store, null, call.signal).forget(0), steps, report);
    return { ...report, selected: selected.length };
  },
});
