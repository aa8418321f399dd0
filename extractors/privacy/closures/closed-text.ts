// Decides which text of a record is closed.
import type { Closure } from '#schemas/closure.ts';
import { type Evidence, hasWords } from '#schemas/evidence.ts';
import type { Item, MinutesRecord } from '#schemas/record.ts';
import { uncheckedPages } from './unchecked.ts';
import type { Reason } from './withheld.ts';

/** Ends the `rule` of evidence in the signatures, which belong to the meeting and not to its closed last item. */
export const signatureMark = '+signature';

export function isClosedDocument({ supplied }: MinutesRecord, closures: readonly Closure[]): boolean {
  return supplied?.restricted === true || closures.some(({ scope }) => scope === 'document');
}

/** False for an item that is printed only in the table of contents. */
export const hasText = ({ evidence: [first], sections }: Item): boolean =>
  !first || hasWords(first) || sections.length > 0;

/** Returns a test for evidence that lies in closed text or on an unchecked page. Text belongs to the last heading before it. */
export function closedTextTest(
  record: MinutesRecord,
  closures: readonly Closure[],
  withheld: ReadonlyMap<string, Reason>,
): (place: Pick<Evidence, 'start' | 'end' | 'page'>) => boolean {
  const { items, review } = record;
  const unchecked = uncheckedPages(record);
  const headings = [...Map.groupBy(items.filter(hasText), ({ evidence }) => evidence[0]?.start ?? Infinity)]
    .map(([start, group]) => ({
      start,
      page: group[0]?.pageStart ?? 1,
      closed: group.every(({ id }) => withheld.has(id)),
    }))
    .sort((a, b) => a.start - b.start);
  // A closure without items began after the last one, and covers what is appended.
  const last = items.findLast(hasText)?.sections.at(-1)?.evidence.at(-1);
  if (last !== undefined && closures.some((closure) => closure.items.length + closure.suspectedItems.length === 0))
    headings.push({ start: last.end, page: last.page, closed: true });
  const signatures = [...Object.values(record.meeting.evidence), ...record.attendance.map(({ evidence }) => evidence)]
    .flat()
    .filter(({ rule }) => rule.endsWith(signatureMark));
  // The wording of a closure without items may be a note in the header about another, private meeting.
  const notes = closures
    .flatMap((closure) => (closure.scope === 'part' && closure.items.length === 0 ? closure.evidence : []))
    .filter(({ end }) => end <= (headings[0]?.start ?? Infinity));
  const closedText = [...(review?.closedText ?? []), ...notes];
  // Page furniture follows the body in the canonical text. That of an open page is open.
  return ({ start, end, page }) => {
    if (unchecked.includes(page)) return true;
    if (signatures.some((span) => span.start <= start && end <= span.end)) return false;
    if (closedText.some((span) => span.start < end && start < span.end)) return true;
    const heading = headings.findLast((candidate) => candidate.start <= start);
    return heading?.closed === true && page >= heading.page;
  };
}
