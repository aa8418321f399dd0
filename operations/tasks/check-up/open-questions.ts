// Counts what waits for the archivist's answer.
import * as z from 'zod';
import { countOpenQuestions, type OpenQuestions } from '../../../catalogue/browse/open-questions.ts';
import { portable } from '../../../catalogue/portable.ts';
import { defaultAnswer } from '../../../pipeline/intake/publication-answer.ts';
import { readDismissals } from '../../../pipeline/store/edits/dismissals.ts';
import { defineTask } from '../task.ts';

export const openQuestions = defineTask({
  input: z.strictObject({}),
  run: async ({ store, catalogue }): Promise<OpenQuestions> => ({
    ...(await catalogue.read(false, portable(countOpenQuestions, await readDismissals(store)))),
    defaultAnswer: defaultAnswer(),
  }),
});
