// Makes a sub-item of each entry of a consent list.
//
//   5. CONSENT AGENDA
//   Public Works                       a group heading
//   a) Paving of Mill Lane             an entry
//      Attachments: 1. Map             no entry
//   b) Grants: None                    no entry
import { barredBy } from '#extractors/annotations/regions.ts';
import { byStart, hull, overlap, sharedLength, spansIn } from '#extractors/annotations/spans.ts';
import { meetingMatchers } from '#extractors/languages/matchers/meeting.ts';
import { firstLine } from '#extractors/layout/model.ts';
import { sectionLabel } from '#extractors/outline/sections/labels.ts';
import { decisionMatchers } from '#extractors/parse/decisions/matchers.ts';
import { resultMatchers } from '#extractors/parse/decisions/rulings.ts';
import { headsConsentList, listsNothing } from '#extractors/parse/items/consent.ts';
import { namesSponsor } from '#extractors/parse/items/sponsors.ts';
import { voteMatchers } from '#extractors/parse/votes/matchers.ts';
import { accepted } from '#extractors/tagger/decode/choice.ts';
import { wordCount } from '#extractors/text/characters.ts';
import { findPhrases, hasPhrase } from '#extractors/text/phrases/matcher.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { verdictsIn } from './matters.ts';
import type { Heading, Outline } from './outline.ts';
import { headingOf, type Member, membersIn } from './series.ts';

/** Words of a heading that only groups entries. */
const maxGroupWords = 6;
/** Points from which a paragraph is indented below another. */
const minIndent = 8;

export function consentEntriesAreItems(headings: readonly Heading[], outline: Outline): readonly Heading[] {
  let [all, reached] = [headings, 0];
  for (const head of headings) {
    if (head.start < reached || !headsConsentList(sliceOf(outline.folded, head), outline.lexicon)) continue;
    const section = sectionOf(head, headings, outline);
    reached = section.end;
    const members = spansIn(membersIn(outline.rules.segmented), section).filter(({ start }) => start >= head.end);
    const entries = withBodiesJoined(entriesAmong(members, section.end, headings, outline), members, outline);
    if (entries.length === 0) continue;
    const isSibling = (each: Heading): boolean =>
      each.start === head.start || outline.entryOf(each)?.list === (outline.entryOf(head)?.list ?? head);
    const others = all.flatMap((each) => {
      if (overlap(each, section) === 0) return isSibling(each) && each.level > 1 ? { ...each, level: 1 } : each;
      // "Approval of the consent agenda" only labels the motion.
      const isLabel = !each.number && headsConsentList(sliceOf(outline.folded, each), outline.lexicon);
      const isReplaced = entries.some(({ from, end }) => overlap(each, { start: from, end }) > 0);
      return isLabel || isReplaced ? [] : { ...each, level: 2 };
    });
    all = [...others, ...entries].sort(byStart);
  }
  return all;
}

/** "Tree Board⏎Ann Holm – three-year term": a line that only names a body heads the entry below it. */
function withBodiesJoined(entries: readonly Heading[], members: readonly Member[], outline: Outline): Heading[] {
  const { layout, folded, lexicon } = outline;
  const namesBody = (line: Span): boolean =>
    /^(?:\p{Lu}[\p{L}'’-]{1,24} ){1,5}\p{Lu}\p{L}{1,24}$/u.test(sliceOf(layout.text, line)) &&
    findPhrases(meetingMatchers(lexicon).names, sliceOf(folded, line)).some(({ end }) => line.start + end === line.end);
  const bodies = members.filter((each) => each.opening === 'plain' && namesBody(each));
  const above = (entry: Heading): Member | undefined =>
    entry.number || namesBody(entry) ? undefined : bodies.find(({ end }) => end + 1 === entry.from);
  const heads = entries.flatMap((entry) => above(entry) ?? []);
  // One such line may be an entry that lacks its verb.
  if (heads.length < 2) return [...entries];
  return entries.flatMap((entry) => {
    const { start = entry.start } = above(entry) ?? {};
    return heads.some((each) => each.start === entry.from)
      ? []
      : { ...entry, start, from: Math.min(start, entry.from) };
  });
}

/** Up to the next heading of the same list or style, or to the one above the pulled entries. */
function sectionOf(head: Heading, headings: readonly Heading[], outline: Outline): Span {
  const { layout, folded, lexicon, entryOf, compare, lineOf } = outline;
  const { pulled } = resultMatchers(lexicon);
  const own = entryOf(head);
  const isCapitals = (span: Span): boolean => !/\p{Ll}/u.test(sliceOf(layout.text, span).split(/[(:]/u)[0] ?? '');
  const next = own?.list[own.rank + 1];
  const last = headings.find((each) => {
    if (each.start <= head.start) return false;
    const title = sliceOf(folded, each);
    if (hasPhrase(pulled, title) && wordCount(title) <= 2 * maxGroupWords) return true;
    if (next || headsConsentList(title, lexicon)) return false;
    if (compare(each, head) !== 0) return compare(each, head) > 0;
    if (each.number) return head.number !== null && each.level <= head.level;
    const shift = (lineOf(each)?.box[0] ?? 0) - (lineOf(head)?.box[0] ?? 0);
    return isCapitals(each) >= isCapitals(head) && (shift < minIndent || each.level === 1);
  });
  // The network may have missed the heading of the next part.
  const twin = layout.blocks.find((block) => {
    const [line, model] = [firstLine(block), lineOf(head)];
    if (own || !model || block.start < head.end || block.lines.length > 1 || block.cell) return false;
    const isAlike = compare(block, head) === 0 && Math.abs(line.box[0] - model.box[0]) < minIndent;
    const isPart = /^[\p{Lu} /&]{8,60}:?$/u.test(line.text) && !headsConsentList(sliceOf(folded, block), lexicon);
    return isAlike && isPart && isCapitals(head) && spansIn(accepted(outline, 'vote'), block).length === 0;
  });
  const ends = [last?.from, next?.start, twin?.start].map((each) => each ?? layout.bodyEnd);
  return { start: head.end, end: Math.min(...ends) };
}

/** The members of the outermost series. One that only heads a further list gives the entries of that list. */
function entriesAmong(
  members: readonly Member[],
  end: number,
  headings: readonly Heading[],
  outline: Outline,
): Heading[] {
  const { layout, folded, lexicon } = outline;
  const verdicts = verdictsIn(outline);
  const outer = outermost(members, headings, outline);
  return outer.flatMap((member, i) => {
    const own = { start: member.start, end: outer[i + 1]?.start ?? end };
    const made = headingOf(member, own.end, verdicts, outline);
    if (!made || barredBy(outline.regions ?? [], 'heading', made)) return [];
    const [found] = spansIn(headings, made);
    const heading = found?.from === made.from && found.end <= own.end ? { ...found, level: 2 } : made;
    const inner = spansIn(members, own).filter(({ start }) => start >= heading.end);
    const title = folded.slice(heading.start, inner[0]?.start ?? own.end);
    const isEmpty =
      listsNothing(title, lexicon) ||
      (inner[0] && /^.{1,16}$/u.test(sliceOf(folded, inner[0])) && listsNothing(sliceOf(folded, inner[0]), lexicon));
    if (isEmpty) return found ? heading : [];
    const isGroup =
      inner[0]?.opening === 'number' && wordCount(title) <= maxGroupWords && !/\d/u.test(sliceOf(layout.text, heading));
    const grouped = isGroup ? entriesAmong(inner, own.end, headings, outline) : [];
    return grouped.length > 0 ? [heading, ...grouped] : { ...heading, isConsentEntry: true };
  });
}

function outermost(members: readonly Member[], headings: readonly Heading[], outline: Outline): Member[] {
  const { layout, folded, lexicon } = outline;
  const votes = accepted(outline, 'vote');
  const { moving, seconderAfter, consent } = voteMatchers(lexicon);
  const isAbout = (member: Member): boolean =>
    [moving, seconderAfter].some((each) => hasPhrase(each, sliceOf(folded, member))) ||
    2 * sharedLength(spansIn(votes, member), [member]) > member.end - member.start;
  const marked = members.filter(({ start, textStart }) => start < textStart);
  const first = marked.find((each) => !isAbout(each) && !isUnderLabel(each, members, outline));
  if (first) {
    const indent = ({ block }: Member): number => firstLine(block).box[0];
    // Each group may number its entries anew.
    const isAlike = (each: Member): boolean =>
      each.opening === first.opening &&
      indent(each) < indent(first) + minIndent &&
      shapeOf(each, outline) === shapeOf(first, outline) &&
      !isUnderLabel(each, members, outline);
    return marked.filter((each) => each.start >= first.start && (each.series === first.series || isAlike(each)));
  }
  const { past, pulled } = resultMatchers(lexicon);
  const prose = [past, pulled, consent, decisionMatchers(lexicon).reported];
  const isListed = (each: Member): boolean =>
    !isAbout(each) &&
    !each.block.cell &&
    !namesSponsor(each, outline) &&
    !sectionLabel(layout, folded, lexicon, each.block) &&
    !prose.some((words) => hasPhrase(words, sliceOf(folded, each)));
  // The lines around several tables of figures are their captions.
  const figures = members.filter(({ block }) => block.cell && /^[\d.,()\p{Sc} -]{4,20}$/u.test(firstLine(block).text));
  if (new Set(figures.map(({ block }) => block.cell?.table)).size > 1) return [];
  const listed = members.filter(isListed);
  const headed = listed.filter((each) => spansIn(headings, each).length > 0);
  const isTitle = (each: Member): boolean => wordCount(sliceOf(folded, each)) > maxGroupWords / 2;
  if (headed.length > 1 && headed.filter(isTitle).length * 2 > headed.length)
    return listed.filter(
      (each) =>
        headed.includes(each) ||
        (each.series === headed[0]?.series && isTitle(each) && !/[.:]/u.test(folded.charAt(each.end - 1))),
    );
  // Plain paragraphs are only a list if nothing but group headings stands between them.
  const [list = []] = [...Map.groupBy(listed, ({ series }) => series).values()].sort((a, b) => b.length - a.length);
  const between = spansIn(members, hull(list)).filter((each) => !listed.includes(each));
  return list.length > 2 && 2 * between.length < list.length ? list.filter(isTitle) : [];
}

function shapeOf({ start, textStart }: Member, { layout }: Outline): string {
  return layout.text
    .slice(start, textStart)
    .trim()
    .replaceAll(/\d{1,9}/gu, '1')
    .replaceAll(/\p{Lu}/gu, 'A')
    .replaceAll(/\p{Ll}/gu, 'a');
}

/** Whether its series starts below a label such as "Attachments:" or "Recommendation:". */
function isUnderLabel(member: Member, members: readonly Member[], { layout, folded, lexicon }: Outline): boolean {
  const above = members.findLast(({ start, series }) => start < member.start && series !== member.series);
  const role = above && sectionLabel(layout, folded, lexicon, above.block)?.role;
  return (
    role === 'attachments' ||
    (role === 'recommendation' && members.some((each) => each.number && each.start < (above?.start ?? 0)))
  );
}
