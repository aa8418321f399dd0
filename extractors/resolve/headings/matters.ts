// Makes an item of each matter that the rules do not know, but the network or its series shows.
import { barredBy } from '#extractors/annotations/regions.ts';
import { byStart, hull, indexAfter, overlap, spansIn, united } from '#extractors/annotations/spans.ts';
import { isResultLine } from '#extractors/parse/decisions/result-lines.ts';
import { namesSponsor } from '#extractors/parse/items/sponsors.ts';
import { accepted, isAccepted } from '#extractors/tagger/decode/choice.ts';
import { wordCount } from '#extractors/text/characters.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { type Heading, type Outline, proposedHeadings } from './outline.ts';
import { headingOf, type Member, membersIn, sureHeading } from './series.ts';

/** Words that name a matter in front of its verdict. */
const minMatterWords = 2;

/** The network's probability from which a row is more likely an attachment than not. */
const likelyAttachment = 0.5;

/** The rules miss whole templates, so their silence is no evidence against a heading of which the network is sure. */
export function sureHeadingStands(headings: readonly Heading[], outline: Outline): readonly Heading[] {
  const { candidates, layout, appendedFrom = layout.bodyEnd } = outline;
  const sure = candidates.filter(
    (each) => each.role === 'heading' && each.network >= sureHeading && !isAccepted(each) && each.end <= appendedFrom,
  );
  const isFree = ({ from, end }: Heading): boolean => spansIn(headings, { start: from, end }).length === 0;
  return [...headings, ...proposedHeadings(outline, sure).filter(isFree)];
}

/** The decisions, votes and result lines, as sorted and disjoint spans. */
export function verdictsIn(outline: Outline): Span[] {
  const lines = outline.layout.blocks.filter((block) => isResultLine(block, outline.rules.segmented));
  return united([...accepted(outline, 'decision'), ...accepted(outline, 'vote'), ...lines]);
}

/** A member of a series, with what would be its item. */
interface Matter {
  readonly member: Member;
  readonly heading: Heading;
  /** The heading that it has already. */
  readonly found: Heading | undefined;
  readonly isDecided: boolean;
}

/** Paragraphs that open alike are all items, if most of them name a matter and then have a verdict of their own. */
export function seriesIsWhole(headings: readonly Heading[], outline: Outline): readonly Heading[] {
  const verdicts = verdictsIn(outline);
  const members = membersIn(outline.rules.segmented).filter(
    (each) =>
      each.opening !== 'plain' && each.opening !== 'bullet' && !barredBy(outline.regions ?? [], 'heading', each),
  );
  let all = headings;
  for (const series of Map.groupBy(members, (each) => each.series).values()) {
    if (series.length < 2) continue;
    const matters = series.flatMap((member, i) => matterAt(member, series[i + 1], all, verdicts, outline) ?? []);
    const decided = matters.filter(({ isDecided }) => isDecided);
    if (decided.length < 2 || 2 * decided.length <= series.length) continue;
    // "Motion 12" and "Item 3:" within items, and the options of one vote, show nothing of a heading.
    const isKeyed = series.some(({ start, number }) =>
      /\p{L}/u.test(outline.folded.slice(start, number?.start ?? start)),
    );
    const isOptions = decided.every(({ member }) => /: \d/u.test(sliceOf(outline.folded, member)));
    if ((isKeyed || isOptions) && !matters.some(({ found }) => found)) continue;
    // A number that opens a paragraph by chance, and a run-in label, have no verdict of their own.
    const items =
      series[0]?.opening === 'number' ? matters : matters.filter((each) => isMatter(each, matters, outline));
    all = withMatters(all, items, outline);
  }
  return all;
}

function isMatter({ member, heading, isDecided }: Matter, series: readonly Matter[], { folded }: Outline): boolean {
  if (member.number) return isDecided || member.number.end === member.end;
  const twins = series.filter((other) => sliceOf(folded, other.heading) === sliceOf(folded, heading));
  return isDecided && twins.length === 1 && series.some(({ found }) => found);
}

function matterAt(
  member: Member,
  next: Member | undefined,
  headings: readonly Heading[],
  verdicts: readonly Span[],
  outline: Outline,
): Matter | null {
  const { layout, folded } = outline;
  const heading = headingOf(member, next?.start ?? layout.bodyEnd, verdicts, outline);
  if (!heading) return null;
  const found = headings.find(({ from, end }) => from < heading.end && end > member.start);
  const below = headings.slice(indexAfter(headings, heading.end)).find(({ from }) => from >= heading.end);
  const end = Math.min(next?.start ?? layout.bodyEnd, below?.from ?? Infinity);
  const [verdict] = spansIn(verdicts, { start: member.start, end });
  // The numbered points of one decision have no matter in front of them.
  const hasMatter = verdict && wordCount(folded.slice(heading.start, verdict.start)) >= minMatterWords;
  if (!found && member.number && isInAttachment(member.number, outline)) return null;
  if (!found && verdict && verdict.start < member.start) return null;
  // Numbered prose is only a series of matters if it is voted on.
  const isApart = (span: Span): boolean =>
    span.start > heading.end && (span.start > member.end || isResultLine(span, outline.rules.segmented));
  const isVoted = spansIn(accepted(outline, 'vote'), { start: member.start, end }).length > 0;
  return { member, heading, found, isDecided: Boolean(hasMatter && (isVoted || isApart(verdict))) };
}

/** Attachments are resolved after the headings, and their list may then accept a row that only the network proposes. */
function isInAttachment(number: Span, { candidates }: Outline): boolean {
  return candidates.some(
    (each) =>
      each.role === 'attachment' && overlap(each, number) > 0 && (isAccepted(each) || each.network >= likelyAttachment),
  );
}

function withMatters(headings: readonly Heading[], matters: readonly Matter[], outline: Outline): Heading[] {
  const others = headings.filter((each) => !matters.some(({ found }) => found === each));
  const isKnown = 2 * matters.filter(({ found }) => found).length > matters.length;
  const added = matters.flatMap(({ member, heading, found }) => {
    if (found && (found.number || !member.number || isKnown) && !namesSponsor(found, outline)) return [];
    const above = others.findLast(({ end }) => end <= member.start);
    const numberOf = ({ number }: Heading): string | null => number && sliceOf(outline.folded, number);
    if (
      !found &&
      above?.number &&
      numberOf(above) === numberOf(heading) &&
      above.level === 1 &&
      numberOf(above) !== '1'
    )
      return [];
    // "4. Roof⏎2031-17 Moved by Ek …" numbers the resolution of an item that is already there.
    const isOnlyOne = matters.every(
      (other) => other.member === member || others.findLast(({ end }) => end <= other.member.start) !== above,
    );
    if (!found && above?.number && isOnlyOne && member.opening === 'file number' && member.textStart < member.end)
      return [];
    return { ...heading, level: levelOf(matters, others, outline) };
  });
  const isReplaced = (old: Heading): boolean => added.some(({ from, end }) => overlap(old, { start: from, end }) > 0);
  return [...headings.filter((each) => !isReplaced(each)), ...added].sort(byStart);
}

/** A series that only follows the text of an unnumbered item is no part of that item. */
function levelOf(matters: readonly Matter[], others: readonly Heading[], { layout }: Outline): number {
  const levels = matters.flatMap(({ found }) => (found?.number ? found.level : []));
  if (2 * levels.length > matters.length) return levels.sort()[levels.length >> 1] ?? 1;
  const { start } = hull(matters.map(({ member }) => member));
  const isHeaded = matters.some(({ member }) => {
    const above = others[indexAfter(others, member.start) - 1];
    return above && !/\p{L}/u.test(layout.text.slice(above.end, member.start));
  });
  return isHeaded || others.findLast(({ end }) => end <= start)?.number ? 2 : (levels[0] ?? 1);
}
