// Finds where a paper without a label begins that is bound after the close of the meeting.
//
//   9 Close      The meeting closed at 9 pm.
//   ───────────────────────────── next page
//   Report of the harbour master      ← the appendix starts here
//   1 The mole
import { perLexicon } from '#extractors/languages/lexicon.ts';
import { regionMatchers } from '#extractors/languages/matchers/regions.ts';
import { type Block, firstLine } from '#extractors/layout/model.ts';
import { wordCount } from '#extractors/text/characters.ts';
import { hasPhrase, listMatcher } from '#extractors/text/phrases/matcher.ts';
import { sliceOf } from '#extractors/text/span.ts';
import type { Candidate } from '../headings/heading.ts';
import type { SourceText } from '../model.ts';
import { segmentThresholds as t } from '../thresholds.ts';
import { type Headings, nextItems, numberOf, opensPage } from './appendices.ts';
import { isSignature } from './tail.ts';

/** Words of a title. */
const maxTitleWords = 14;
/** Blocks between the close and the paper: signatures, and the date of the next meeting. */
const maxClosingBlocks = 12;
/** Words of a sentence that closes the meeting. Fewer may be an entry of the agenda. */
const minClosingWords = 3;

const matchers = perLexicon(({ language: { meeting, access, presence } }) => ({
  endings: listMatcher(meeting.closed),
  pauses: listMatcher(meeting.pauses),
  furtherBusiness: listMatcher([...access.closedParts, ...presence.resumed]),
}));

/** The block index of its title, searched up to the first labelled appendix; Infinity if there is none. */
export function boundFrom(source: SourceText, headings: Headings, labelled: number): number {
  const { layout, folded, lexicon } = source;
  const ends = layout.blocks
    .slice(0, labelled)
    .flatMap((block, at) => (hasPhrase(matchers(lexicon).endings, folded.slice(block.start, block.end)) ? at : []));
  for (const end of ends) {
    const isLast = end === ends.at(-1);
    const titles = [
      reportAfter(end, isLast, source),
      isLast && labelled === Infinity ? paperAfter(end, source, headings) : -1,
    ];
    const at = titles.find((each) => each >= 0 && !meetingGoesOn(end, each, source, headings));
    if (at !== undefined) return at;
  }
  return Infinity;
}

/**
 * A title that names a report, on a new page or below the signatures, or any bold title on the page after them. The
 * report may tell of decisions and meetings of others.
 */
function reportAfter(end: number, isLast: boolean, source: SourceText): number {
  const { layout, folded, lexicon } = source;
  const textOf = (block?: Block): string => (block ? sliceOf(folded, block) : '');
  const closing = textOf(layout.blocks[end]);
  if (wordCount(closing) < minClosingWords || hasPhrase(matchers(lexicon).pauses, closing)) return -1;
  let isSigned = false;
  for (const [i, block] of layout.blocks.slice(end + 1, end + maxClosingBlocks).entries()) {
    const [at, text] = [end + 1 + i, textOf(block)];
    const isTitle = wordCount(text) <= maxTitleWords && !/^\d|\.$/u.test(text) && !block.cell;
    // The name of the organisation may stand above the title.
    const top = [at, at - 1].find((each) => each > end && opensPage(layout, each));
    const isApart = isSigned || (isLast && top !== undefined);
    if (isTitle && isApart && hasPhrase(regionMatchers(lexicon).reports, text)) return top ?? at;
    if (isTitle && isSigned && isLast && top === at && firstLine(block).bold) return at;
    isSigned ||= isSignature(source, block);
  }
  return -1;
}

/** Any other title on the next page, after numbered items, if nothing below it has the label of a decision. */
function paperAfter(end: number, { layout }: SourceText, { open, decisive }: Headings): number {
  const at = layout.blocks.findIndex((_, i) => i > end && opensPage(layout, i));
  const title = open.find((candidate) => candidate.at === at);
  const isTitle = title && !title.mark && !title.runIn && !title.standardTitle;
  const count = numberOf(numbered(open).findLast((one) => one.at <= end)) ?? 0;
  return isTitle && count >= t.minHeadings && (decisive.at(-1) ?? 0) <= at ? at : -1;
}

const numbered = (open: readonly Candidate[]): Candidate[] => open.filter(({ mark }) => mark?.value.length === 1);

/** A closed or resumed session, another meeting, or the next item number, unless the paper's own numbers lead up to that. */
function meetingGoesOn(end: number, at: number, source: SourceText, { open, furtherHeads }: Headings): boolean {
  const { layout, folded, lexicon } = source;
  const [closing, title] = [layout.blocks[end], layout.blocks[at]];
  if (!closing || !title || furtherHeads.some(({ start }) => start >= title.start)) return true;
  if (hasPhrase(matchers(lexicon).furtherBusiness, folded.slice(closing.end, title.end))) return true;
  return nextItems(numbered(open), end).some(({ mayBeClause }) => !mayBeClause);
}
