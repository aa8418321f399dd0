// The schema of handling.yaml: earlier handling, referrals and tasks.
import * as z from 'zod';

import { phrases, rows } from './list-schemas.ts';

/** What a label of an earlier handling announces. */
const historyLabel = z.enum(['body', 'date', 'number']);
export type HistoryLabel = z.infer<typeof historyLabel>;

/** What a column or label of a list of tasks holds. */
const actionLabel = z.enum(['text', 'responsible', 'deadline']);
export type ActionLabel = z.infer<typeof actionLabel>;

export const handlingWords = z.strictObject({
  /** Labels of an earlier handling, each on a line of its own with its value behind a colon. */
  history: rows(historyLabel),
  /** Words before the names of the bodies that will handle the case next. */
  referred: phrases,
  /** Words between the name of such a body and its date: "den", "on". */
  dateLinks: phrases,
  /** Labels and column heads of tasks. */
  actions: rows(actionLabel),
  /** A task is handed to whom is named before: "was asked to", "bedes". */
  tasked: phrases,
  /** A task is taken over by whom is named before, in notes: "undersøger", "to contact". */
  taken: phrases,
  /** Words before such a phrase that name nobody: "sagen", "it". */
  nobody: phrases,
  /** Words before the day by which a task is due. */
  deadlines: phrases,
});
export type HandlingWords = Readonly<z.infer<typeof handlingWords>>;
