// Decides whether a document may be public at all, from its row in the full catalogue.
import type { CheckedDocument } from '../../pipeline/public/protected-store.ts';
import { standInAnswer } from '../../pipeline/public/unanswered.ts';
import { publicationAnswer } from '../../schemas/edits/publication-answer.ts';

/** The catalogue has only stored answers, because processes with different environments share it. */
export function standingOf(stored: unknown, lacksApproval: boolean): Pick<CheckedDocument, 'answer' | 'awaits'> {
  const answer = publicationAnswer.nullable().parse(stored) ?? standInAnswer();
  if (answer === undefined) return lacksApproval ? { awaits: 'answer' } : {};
  return answer === 'needs-approval' && lacksApproval ? { answer, awaits: 'approval' } : { answer };
}
