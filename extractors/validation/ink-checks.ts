// Warns about the decisions, votes and dates that have unread ink or covered words in or beside them.
// It may be a "not" or a digit.
import type { Issue } from '#schemas/codes.ts';
import { isConfirmed, mainFields } from '#schemas/confirmation.ts';
import type { Evidence } from '#schemas/evidence.ts';
import type { Box } from '#schemas/pages.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import type { MinutesFacts } from '../assemble/facts.ts';
import { issueOf } from '../assemble/issues.ts';
import { exactFields, isSupplied } from '../confidence/ocr.ts';
import { isReadByOcr } from './scan-checks.ts';

/** Points between a fact and ink beside it: a few spaces along its line, and for a whole line, the gap to the next. */
const reach = {
  across: 24,
  word: 1,
  line: 12,
  /** The box of a covered word can reach into the next line. */
  covered: -3,
  /** After a date, the ink may be the missing time. */
  time: 100,
} as const;

/** Facts that a person supplied or confirmed get no warning. Messages never quote: the item may be closed. */
export function unreadFactIssues(record: MinutesRecord, { segmented: { layout }, amountsRead }: MinutesFacts): Issue[] {
  const pages = new Map(layout.pdfPages.filter(isReadByOcr).map((page) => [page.number, page]));
  const hasUnreadInk = ({ page, box }: Evidence, across: number): boolean => {
    const { unreadWords = [], unreadInk = [] } = pages.get(page) ?? {};
    return (
      unreadWords.some((ink) => isNear(ink, box, across, reach.word)) ||
      unreadInk.some((ink) => isNear(ink, box, across, reach.line))
    );
  };
  const covered = new Map([...pages].map(([page, { words }]) => [page, words.filter((word) => word.underMarker)]));
  const hasCoveredWord = ({ page, box }: Evidence): boolean =>
    covered.get(page)?.some((word) => isNear(word.box, box, reach.across, reach.covered)) ?? false;
  const check = (path: string, what: string, evidence: Evidence[], across: number = reach.across): Issue[] => {
    const isUnread = evidence.some((each) => hasUnreadInk(each, across));
    if (!isUnread && !evidence.some(hasCoveredWord)) return [];
    const cause = isUnread ? 'OCR could not read or place some ink' : 'A word is very faint or covered';
    const message = `${cause} in or beside this ${what}. Check it against the page.`;
    return [issueOf('TEXT_LOST', 'warning', path, message, evidence)];
  };
  const { meeting, items } = record;
  return [
    ...exactFields
      .filter((field) => !isSupplied(record, field) && !isConfirmed(meeting, [field]))
      .flatMap((field) =>
        check(
          `/meeting/${field}`,
          field.endsWith('Time') ? 'time' : 'date',
          meeting.evidence[field] ?? [],
          field === 'date' && !meeting.startTime ? reach.time : reach.across,
        ),
      ),
    ...items.flatMap(({ decisions, votes }, i) => [
      // The ink may be a "not", so a retyped text does not settle the outcome.
      ...decisions.flatMap((decision, k) =>
        isConfirmed(decision, ['outcome'])
          ? []
          : check(`/items/${i}/decisions/${k}`, 'decision', [
              ...decision.evidence,
              ...(amountsRead.get(decision.id) ?? []),
            ]),
      ),
      ...votes.flatMap((vote, k) =>
        isConfirmed(vote, mainFields.vote) ? [] : check(`/items/${i}/votes/${k}`, 'vote', vote.evidence),
      ),
    ]),
  ];
}

function isNear([x, y, width, height]: Box, [left, top, wide, high]: Box, across: number, down: number): boolean {
  return Math.max(x - left - wide, left - x - width) < across && Math.max(y - top - high, top - y - height) < down;
}
