// Lists the doubtful matches of masks that matter for publication. The review app uses this module too.
import { closedTextTest } from '#extractors/privacy/closures/closed-text.ts';
import { withheldItems } from '#extractors/privacy/closures/withheld.ts';
import type { DoubtfulMatch } from '#schemas/edits/masks.ts';
import type { MinutesRecord } from '#schemas/record.ts';

/** Without those in closed text. */
export function undecidedMatches(record: MinutesRecord): DoubtfulMatch[] {
  const { closures = [], review } = record;
  if (!review?.doubtfulMatches) return [];
  const isClosed = closedTextTest(record, closures, withheldItems(record, closures));
  return review.doubtfulMatches.filter(({ evidence }) => evidence.length === 0 || !evidence.every(isClosed));
}

/** The distinct words of those that the public can read. */
export function publicMatches(record: MinutesRecord): string[] {
  const shown = undecidedMatches(record).filter(({ hidden }) => !hidden);
  return [...new Set(shown.map(({ text }) => text.replaceAll(/\s+/gu, ' ')))];
}
