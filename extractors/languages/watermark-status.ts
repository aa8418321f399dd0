// Reads the approval status that a watermark states, in any language: word processors stamp `DRAFT` on Danish minutes.
import type { ApprovalStatus } from '#schemas/record.ts';
import { fold } from '../text/folding.ts';
import { firstPhrase, type PhraseMatcher, phraseMatcher, wholeIn } from '../text/phrases/matcher.ts';
import { lexicons } from './languages.ts';

/** `not approved` contains `approved`, so that comes last. */
const precedence: readonly ApprovalStatus[] = ['draft', 'provisional', 'corrected', 'approved'];

let matcher: PhraseMatcher<ApprovalStatus> | undefined;

/** Null for a watermark such as `COPY`. With `whole`, the text must be one word, unlike the title `Draft minutes`. */
export function watermarkStatus(text: string, match: 'whole' | 'anywhere' = 'anywhere'): ApprovalStatus | null {
  matcher ??= phraseMatcher<ApprovalStatus>(
    lexicons
      .flatMap(({ language: { meeting } }) => [...meeting.status, ...meeting.stamps])
      .sort(([a], [b]) => precedence.indexOf(a) - precedence.indexOf(b)),
  );
  // `D R A F T`
  const folded = fold(text).replaceAll(/(?<=(?:^| )\p{L}) (?=\p{L}(?: |$))/gu, '');
  if (match === 'anywhere') return firstPhrase(matcher, folded)?.meaning ?? null;
  return folded.includes(' ') ? null : (wholeIn(matcher, folded)?.meaning ?? null);
}
