// Groups the paragraphs that open alike into series, and finds the words that name the matter of each.
//
//   A. Lease of the pier          310412   Sponsor: Ada Quill          • Minutes of 3 May
//   B. Sale of the ferry                   Selling the ferry.          • Bills for May
import { hull, indexAfter, spansIn } from '#extractors/annotations/spans.ts';
import { type Block, firstLine } from '#extractors/layout/model.ts';
import { isNever } from '#extractors/outline/headings/heading-score.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { sectionLabel } from '#extractors/outline/sections/labels.ts';
import { namesSponsor } from '#extractors/parse/items/sponsors.ts';
import { listEntries } from '#extractors/tagger/features/lists.ts';
import { memoised } from '#extractors/text/memoised.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { type Span, sliceOf, trimmed } from '#extractors/text/span.ts';
import { type Heading, numberOf, type Outline, withoutColon } from './outline.ts';

/** The span is the paragraph. */
export interface Member extends Span {
  readonly block: Block;
  readonly opening: 'number' | 'file number' | 'bullet' | 'run-in heading' | 'plain';
  /** Equal for the members of one series. */
  readonly series: unknown;
  readonly number: Span | null;
  /** Where the text starts after a number or bullet. */
  readonly textStart: number;
}

/** "310412", "R2031-035", "ID 31-0412", "31/00412/FUL", alone or before a capital letter. */
const fileNumber =
  /^(?:\p{Lu}{1,5}[-. #]{0,2})?(?:\d{6,7}|\d{5}$|\d{2,4} ?[-/]\d{3,5}|\d{4}[-/]\d{1,2})(?:[-/]?\p{Lu}{1,4})?(?=$|[.:]? (?:[-–] )?\p{Lu})/u;
/** "CATEGORY: Contracts" */
const shortField = /^\p{Lu}{4,20}: \S{1,20}(?: \S{1,20})?$/u;
const bullet = /^[•●▪■◦*–-] ?(?=\p{L})/u;
/** Points by which the indents within a series may differ. */
const indentStep = 12;
/** The same for file numbers, which also open the names of attachments in another column. */
const maxColumnShift = 80;
/** Characters of a title beyond which only its first sentence is taken. */
const maxTitleLength = 300;
/** The network's own probability from which a heading needs no other support. */
export const sureHeading = 0.9;
/** Paragraphs of a member among which its matter stands. */
const maxLeadParagraphs = 5;
/** The confidence of a heading that only its series shows. */
const structural = 0.7;

/** One for each paragraph of the minutes, in printed order. */
export const membersIn = memoised((segmented: Segmented): Member[] => {
  const { layout, appendedFrom = layout.bodyEnd } = segmented;
  const entries = new Map(listEntries(segmented).map((entry) => [entry.block, entry]));
  return layout.blocks.flatMap((block, at): Member | [] => {
    const { start, end } = block;
    if (block.contents || end > appendedFrom) return [];
    const plain = { start, end, block, number: null, textStart: start };
    const [words, entry, line] = [layout.text.slice(start, end), entries.get(block), firstLine(block)];
    if (entry && hasInitial(at, layout)) return { ...plain, opening: 'plain', series: block };
    const indent = Math.round(line.box[0] / indentStep);
    const opensRow = layout.text[start - 1] !== '\t';
    const [filed] = (opensRow && fileNumber.exec(words)) || [];
    if (filed) {
      const number = { start, end: start + filed.length };
      return {
        ...plain,
        opening: 'file number',
        series: `file ${Math.round(line.box[0] / maxColumnShift)}`,
        number,
        textStart: number.end,
      };
    }
    // "Item 4 was pulled." only refers to an item.
    const isMention = entry && !entry.mark.close && /^\s?[\p{Ll},&]/u.test(words.slice(entry.mark.end));
    if (opensRow && entry && !isMention && (entry.list.length > 1 || entry.mark.close || entry.mark.value.length > 1)) {
      const textStart = start + entry.mark.end;
      return { ...plain, opening: 'number', series: entry.list, number: numberOf(entry), textStart };
    }
    const [sign] = bullet.exec(words) ?? [];
    if (sign) return { ...plain, opening: 'bullet', series: `${sign} ${indent}`, textStart: start + sign.length };
    const opening = runInEnd(block, segmented) ? 'run-in heading' : 'plain';
    return { ...plain, opening, series: `${opening} ${indent} ${line.bold}` };
  });
});

/** "S. Lund", "D. Quill" and "C. Holm" in three paragraphs: the letter in the middle is out of alphabetical order. */
function hasInitial(at: number, { blocks, text }: Segmented['layout']): boolean {
  const [above, own, below] = [at - 1, at, at + 1].map((i) => {
    const start = blocks[i]?.start;
    return start !== undefined && /^\p{Lu}\. \p{Lu}/u.test(text.slice(start, start + 4)) ? text.charCodeAt(start) : 0;
  });
  if (!above || !own || !below || (above < own && own < below)) return false;
  return above !== own - 1 && below !== own + 1;
}

/** The end of bold or underlined words that punctuation sets off from the rest of their paragraph. */
function runInEnd(block: Block, { layout }: Segmented): number | undefined {
  const { words, boldLead, underlinedLead } = firstLine(block);
  const end = words[Math.max(boldLead, underlinedLead) - 1]?.end;
  return end && end < block.end && /^[.:–-] |^. [–-]/u.test(layout.text.slice(end - 1, end + 2)) ? end : undefined;
}

/** The heading of a member whose text reaches to `end`. `verdicts` are in printed order, and no title runs into one. */
export function headingOf(member: Member, end: number, verdicts: readonly Span[], outline: Outline): Heading | null {
  const { layout, lexicon, candidates } = outline;
  const paragraph = matterOf(member, end, outline);
  if (!paragraph) return null;
  const { start } = paragraph;
  const sentences = sentencesIn(layout.text, paragraph, lexicon);
  // A doubtful title may break off within its sentence.
  const tagged = candidates.find(
    (each) =>
      each.role === 'heading' &&
      each.start === start &&
      each.network >= (layout.text[each.end] === ' ' ? sureHeading : 0.5),
  );
  const decided = sentences.findIndex((each, i) => i > 0 && spansIn(verdicts, each).length > 0);
  const all = hull(sentences.slice(0, decided < 0 ? undefined : decided));
  const own = all.end - start > maxTitleLength ? sentences[0] : all;
  const runIn = runInEnd(member.block, outline) ?? 0;
  const isRunIn = /\p{L}{3}/u.test(layout.text.slice(start, Math.max(start, runIn)));
  const last = Math.min(end, tagged?.end ?? (isRunIn ? runIn : (own ?? paragraph).end));
  return {
    ...withoutColon({ start, end: last }, layout.text),
    role: 'heading',
    source: 'tagger',
    confidence: Math.max(structural, tagged?.network ?? 0),
    from: member.start,
    number: member.number,
    level: 2,
  };
}

/** The member's first paragraph that is neither a file number nor a sponsor. None if a labelled section comes first. */
function matterOf({ start: from, textStart }: Member, end: number, outline: Outline): Span | undefined {
  const { layout, folded, lexicon } = outline;
  const { text, blocks } = layout;
  let [isValue, isSponsored] = [false, false];
  for (const block of blocks
    .slice(indexAfter(blocks, textStart), indexAfter(blocks, end))
    .slice(0, maxLeadParagraphs)) {
    const rest = trimmed(text, { start: Math.max(block.start, textStart), end: block.end });
    const start = rest.start + (fileNumber.exec(sliceOf(text, rest))?.[0].length ?? 0);
    const span = { start: withoutColon({ start, end: rest.end }, text).start, end: rest.end };
    const isSkipped: boolean =
      isValue || namesSponsor(span, outline) || (block.start > from && shortField.test(sliceOf(text, span)));
    isSponsored ||= isSkipped;
    isValue = isSkipped && text[span.end - 1] === ':';
    if (!isSkipped && block.start > from && /^[\d., \p{Sc}]{4,20}$/u.test(sliceOf(text, span))) break;
    if (isSkipped || !/(?:^|\s)\p{L}{4}/u.test(sliceOf(text, span))) continue;
    // "COMMITTEE SUBSTITUTE" between the sponsor and the matter only gives the kind of paper.
    if (isSponsored && /^\P{Ll}{4,30}\n[^:\n]{40}/u.test(text.slice(span.start, end))) continue;
    const label = block.start > from || textStart === from ? sectionLabel(layout, folded, lexicon, block) : null;
    if (!label) return isNever(sliceOf(folded, span), lexicon) ? undefined : span;
    const isProposal = (label.role === 'proposal' || label.role === 'recommendation') && label.bodyStart < span.end;
    return isProposal && textStart > from ? trimmed(text, { start: label.bodyStart, end: span.end }) : undefined;
  }
  return undefined;
}
