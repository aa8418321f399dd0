// The user's answer to "Are these files already public?". See docs/publishing.md.
import { minutesRecord } from '../record.ts';
import * as z from 'zod';

export const publicationAnswer = z.enum(['already-public', 'needs-approval']);
export type PublicationAnswer = z.infer<typeof publicationAnswer>;

/** `none` takes the answer away, and `undo` restores the one before it. */
export const answerChange = z.enum([...publicationAnswer.options, 'none', 'undo']);
export type AnswerChange = z.infer<typeof answerChange>;

export const documentAnswer = z.strictObject({
  answer: publicationAnswer.nullable().describe('of its file'),
  withoutWording: minutesRecord
    .optional()
    .describe('if it is already public: its record with only the closures that people have made'),
});
export type DocumentAnswer = z.infer<typeof documentAnswer>;
