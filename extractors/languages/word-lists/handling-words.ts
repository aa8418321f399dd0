// The schema of handling.yaml: earlier handling, referrals and tasks.
import * as z from 'zod';

import { phrases, rows, words } from './list-schemas.ts';

/** What a label of an earlier handling announces. */
const historyLabel = z.enum(['body', 'date', 'number']);
export type HistoryLabel = z.infer<typeof historyLabel>;

/** What a column or label of a list of tasks holds. */
const actionLabel = z.enum(['text', 'responsible', 'deadline']);
export type ActionLabel = z.infer<typeof actionLabel>;

export const handlingWords = z.strictObject({
  /** Labels of earlier handling, each on its own line with the value after a colon. */
  history: rows(historyLabel),
  /** Words before the names of the bodies that will handle the case next. */
  referred: phrases,
  /** Words between the name of such a body and its date: "den", "on". */
  dateLinks: phrases,
  /** Words beside a body in a route that is only told of the matter. */
  informed: phrases.default([]),
  /** The initials, in a route beside a title, of the committee that others report to, and of the council: "ØU/KB". */
  executiveInitials: words.default([]),
  councilInitials: words.default([]),
  /** Labels and column headers of tasks. */
  actions: rows(actionLabel),
  /** Phrases that assign a task to the person named before them: "was asked to", "bedes". */
  tasked: phrases,
  /** Phrases in notes with which the person named before them takes on a task: "undersøger", "to contact". */
  taken: phrases,
  /** Words between a person and the task in a line that a label marks as one, whatever the verb: "to", "skal". */
  assigning: phrases,
  /** Words before such a phrase that are not a person: "sagen", "it". */
  nobody: phrases,
  /** Words before the due date of a task. */
  deadlines: phrases,
});
export type HandlingWords = Readonly<z.infer<typeof handlingWords>>;
