// The user's answer to "Are these files already public?". See docs/publishing.md.
import * as z from 'zod';

export const publicationAnswer = z.enum(['already-public', 'needs-approval']);
export type PublicationAnswer = z.infer<typeof publicationAnswer>;

/** `none` takes the answer away, and `undo` restores the one before it. */
export const answerChange = z.enum([...publicationAnswer.options, 'none', 'undo']);
export type AnswerChange = z.infer<typeof answerChange>;
