// Decides whether a document may be public at all, from its row in the full catalogue.
import type { CheckedDocument } from '#pipeline/public/protected-store.ts';
import { awaitsApproval, standingOf } from '#pipeline/public/standing.ts';
import { publicationAnswer } from '#schemas/edits/publication-answer.ts';

export function withStanding(document: CheckedDocument, stored: unknown, isApproved: boolean): CheckedDocument {
  const answer = publicationAnswer.nullable().parse(stored) ?? undefined;
  const standing = standingOf({ ...document, answer }, { isApproved });
  const awaits = standing.reason === 'unanswered' ? 'answer' : 'approval';
  return { ...document, answer, ...(document.version !== null && awaitsApproval(standing) && { awaits }) };
}
