// Finds where appendices begin, usually at a page that opens with a numbered attachment label.
//
//   The meeting closed at 9 pm.
//   ───────────────────────────── next page
//   Annex I                              ← the appendix starts here
//   BUDGET FOR 2005
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { regionMatchers } from '#extractors/languages/matchers/regions.ts';
import { type Block, firstLine, type Layout } from '#extractors/layout/model.ts';
import { wordCount } from '#extractors/text/characters.ts';
import { findPhrases, hasPhrase, listMatcher, startsWithPhrase } from '#extractors/text/phrases/matcher.ts';
import type { Span } from '#extractors/text/span.ts';
import type { Candidate } from '../headings/heading.ts';
import type { SourceText } from '../model.ts';
import { isStyled, styleSimilarity } from '../numbering/chain.ts';
import { type Continuation, continuations } from '../numbering/continuation.ts';
import { withPeers } from '../numbering/numbering.ts';
import { hasDecisionCue } from '../outline/decision-cues.ts';
import { sectionLabel } from '../sections/labels.ts';
import { segmentThresholds as t } from '../thresholds.ts';

export interface Headings {
  /** All item heading candidates. */
  readonly open: readonly Candidate[];
  /** Titles of further meetings. */
  readonly furtherHeads: readonly Block[];
  /** Indices of the blocks that are labels of decisions. */
  readonly decisive: readonly number[];
}

const nouns = perLexicon(({ language }: Lexicon) => listMatcher(language.attachments.nouns));
const itemWords = perLexicon(({ language }: Lexicon) => listMatcher(language.items.words));
const endings = perLexicon(({ language }: Lexicon) => listMatcher(language.meeting.closed));

/** The block index of the first appendix that has a label or clauses of its own; Infinity if there is none. */
export function appendedFrom(layout: Layout, folded: string, lexicon: Lexicon, headings: Headings): number {
  const { open, decisive } = headings;
  const source = { layout, folded, lexicon };
  const at = layout.blocks.findIndex((block, i) => {
    const opens = opensAppendix(source, i);
    if (!opens && !isAppendixLabel(folded, lexicon, block)) return false;
    if (followsClosing(source, headings, i)) return true;
    if (!opens) return false;
    if (i < (decisive.at(-1) ?? 0) && !followsLastItem(source, open, i)) return false;
    if (!isBareLabel(folded, lexicon, block) && numberingContinues(open, i)) return false;
    if (businessResumes(source, open, i)) return false;
    return !hasPhrase(endings(lexicon), folded.slice(block.end, layout.bodyEnd));
  });
  return Math.min(at < 0 ? Infinity : at, clausesFrom(source, headings));
}

/** After the closing of the meeting, an appendix may have decisions and a closing of its own: it is other minutes. */
function followsClosing(
  { layout, folded, lexicon }: SourceText,
  { open, furtherHeads }: Headings,
  at: number,
): boolean {
  const last = open.findLast((one) => one.at < at && one.mark);
  if (!last || numberingContinues(open, at) || furtherHeads.length > 0) return false;
  return hasPhrase(endings(lexicon), folded.slice(layout.blocks[last.at]?.start, layout.blocks[at]?.start));
}

/** The next item follows the appendix, and decides something. The regions map such an appendix. */
function businessResumes(source: SourceText, open: readonly Candidate[], at: number): boolean {
  const { layout } = source;
  const next = nextItems(open, at).find(({ heading, mayBeClause }) => !mayBeClause || opensPage(layout, heading.at));
  return next !== undefined && layout.blocks.slice(next.heading.at).some((block) => hasDecisionCue(source, block));
}

/** The candidates below a block that have the style and the next number of an item above it. */
export function nextItems(open: readonly Candidate[], at: number): Continuation<Candidate>[] {
  const numbered = open.filter(({ mark }) => mark);
  const last = numbered.findLast((one) => one.at <= at);
  // An earlier number in plain type is more often that of a list than that of an item.
  const above = numbered.filter((one) => one === last || (one.at <= at && isStyled(one)));
  const below = numbered.filter((one) => one.at > at);
  return continuations(above, below, (a, b) => styleSimilarity(a, b) === 0).filter(({ isNext }) => isNext);
}

/** A label that names its item heads no part of the meeting, so the decisions below it count only if more items follow. */
function followsLastItem({ layout, folded, lexicon }: SourceText, open: readonly Candidate[], at: number): boolean {
  const [block, last] = [layout.blocks[at], open.findLast((one) => one.at < at && one.mark)];
  if (!block || !last || !isAppendixLabel(folded, lexicon, block) || isBareLabel(folded, lexicon, block)) return false;
  return !open.some((one) => one.at > at && one.mark && styleSimilarity(last, one) === 0);
}

/** The title above a numbering that starts again at 1 after the last item, and below which nothing is decided. */
function clausesFrom(source: SourceText, { open, furtherHeads }: Headings): number {
  const { layout, folded, lexicon } = source;
  const numbered = open.filter(({ mark }) => mark?.value.length === 1);
  const decides = (blocks: readonly Block[]) => blocks.some((block) => hasDecisionCue(source, block));
  for (const [i, clause] of numbered.entries()) {
    const last = numbered[i - 1];
    if (!last || (numberOf(clause) ?? 0) > Math.min(2, numberOf(last) ?? 0)) continue;
    const from = Math.max(last.at + last.blocks, clause.at - t.headDistance);
    const above = layout.blocks.slice(from, clause.at).map((_, k) => from + k);
    const at = above.find(
      (k) =>
        isAppendixHeading(source, k) || (isDocumentTitle(layout, open, k, last) && decides(layout.blocks.slice(0, k))),
    );
    if (at === undefined) continue;
    const rest = layout.blocks.slice(at);
    const resumes = numbered
      .slice(i + 1)
      .some(
        (one, k) =>
          numberOf(one) !== (numberOf(numbered[i + k]) ?? 0) + 1 &&
          numberingContinues([...numbered.slice(0, i), one], at),
      );
    const isMinutes = resumes || furtherHeads.some((block) => rest.includes(block)) || decides(rest);
    if (!isMinutes && !hasPhrase(endings(lexicon), folded.slice(rest[0]?.start, layout.bodyEnd))) return at;
  }
  return Infinity;
}

/** Opens a page in type that outranks the last item's heading, and that heads no earlier part of the agenda. */
function isDocumentTitle(layout: Layout, open: readonly Candidate[], at: number, { style: item }: Candidate): boolean {
  const title = open.find((one) => one.at === at);
  if (!title || title.mark || title.runIn || title.standardTitle || !opensPage(layout, at)) return false;
  const isPart = withPeers([title], open).some((one) => one.at < at && !one.mark);
  return !isPart && (title.style.size > item.size + t.partSizePt || (title.style.caps && !item.caps));
}

/** `APPENDIX`, `Attachment 1 Lease`: a bold line that opens with the word and has prose below it, not a list. */
export function isAppendixHeading({ layout, folded, lexicon }: SourceText, at: number): boolean {
  const block = layout.blocks[at];
  if (!block || block.cell || !firstLine(block).bold) return false;
  const noun = startsWithPhrase(nouns(lexicon), folded.slice(block.start, block.end));
  const after = layout.text.slice(block.start + (noun?.end ?? 0), block.end);
  if (
    !noun ||
    !(after === '' ? opensPage(layout, at) : /^(?:\s?[:–-]\s|\s(?:\d{1,2}|[A-Z]|[IVX]{2,4})(?![\p{L}\d]))/u.test(after))
  )
    return false;
  return layout.blocks.slice(at + 1, at + 1 + t.minParts).some(({ end }) => layout.text[end - 1] === '.');
}

/** `Annex I` or `Annex I: Lease` at the top of a page, but not an entry of an attachment list that runs over. */
export function opensAppendix({ layout, folded, lexicon }: SourceText, at: number): boolean {
  const [above, block, below] = [at - 1, at, at + 1].map((i) => layout.blocks[i]);
  if (!above || !block || !opensPage(layout, at)) return false;
  if (isAppendixLabel(folded, lexicon, block)) return true;
  if (!below || !isAppendixTitle(folded, lexicon, block) || isAppendixTitle(folded, lexicon, below)) return false;
  const [line, last] = [firstLine(block), firstLine(above)];
  if (sectionLabel(layout, folded, lexicon, above)?.bodyStart === above.end) return false;
  return !isAppendixTitle(folded, lexicon, above) || line.bold !== last.bold || line.size > last.size;
}

/** The first number after a block is the next item, not the first clause of an appendix. */
function numberingContinues(open: readonly Candidate[], at: number): boolean {
  const next = open.find((one) => one.at > at && one.mark);
  return (
    next !== undefined &&
    open.some((one) => one.at < at && numberOf(one) === (numberOf(next) ?? 0) - 1 && styleSimilarity(one, next) === 0)
  );
}

export function numberOf(candidate: Candidate | undefined): number | undefined {
  return candidate?.mark?.value[0];
}

/** Whether the block is the first on its page, other than on the first page. */
export function opensPage({ blocks }: Layout, at: number): boolean {
  const [before, block] = [blocks[at - 1], blocks[at]];
  return before !== undefined && block !== undefined && firstLine(before).page < firstLine(block).page;
}

/** `Annex I`, or a label that names its item or its minutes: `Anlage 1 zu TOP 2`, `Item 2, Appendix A`. */
export function isAppendixLabel(folded: string, lexicon: Lexicon, block: Block): boolean {
  if (block.cell || block.end - block.start > longestReference) return false;
  const text = folded.slice(block.start, block.end);
  const [noun] = findPhrases(nouns(lexicon), text);
  if (!noun) return false;
  if (isBareLabel(folded, lexicon, block)) return true;
  const [before, after] = [text.slice(0, noun.start), text.slice(noun.end)];
  const number = /^\s(?:\p{L}{1,3}[.°]\s?)?(?:\d{1,2}|[a-z]|[ivx]{1,5})(?![\p{L}\d])/u.exec(after)?.[0] ?? '';
  const rest = after.slice(number.length);
  if (before !== '' && (number === '' || rest !== '')) return false;
  const reference = before || rest;
  const leads = (match: Span): boolean => wordCount(reference, 0, match.start) <= maxLinkWords;
  const endsWithNumber = ({ end }: Span): boolean =>
    /^\s?(?:\p{L}{1,3}[.°º]\s?)?\p{L}{0,3}\d[\p{L}\d/.()-]{0,12}(?:\s\p{L}{1,10}\))?[\s,:)-]{0,3}$/u.test(
      reference.slice(end),
    );
  const namesItem = findPhrases(itemWords(lexicon), reference).some((each) => leads(each) && endsWithNumber(each));
  // "Appendix 1: Minutes of the Board" is a title, and may be an entry of a list.
  const namesMinutes =
    /^\s\p{L}/u.test(rest) &&
    findPhrases(regionMatchers(lexicon).minutes, rest).some((each) => each.start > 1 && leads(each));
  return namesItem || (namesMinutes && !/\p{L}\.$/u.test(text));
}

/** `Annex I`, `BILAG 2`, `Anlage A`: nothing else. */
export function isBareLabel(folded: string, lexicon: Lexicon, { start, end, cell }: Block): boolean {
  const text = folded.slice(start, end);
  const noun = text.length > longestLabel || cell ? null : startsWithPhrase(nouns(lexicon), text);
  return (
    noun !== null &&
    noun.start === 0 &&
    /^\s(?:\p{L}{1,3}\.\s)?(?:\d{1,2}|[a-z]|[ivx]{1,5})[\s.:]{0,2}$/u.test(text.slice(noun.end))
  );
}

/** `Appendix A – Map of the harbour`: the title of a numbered appendix, not of an item. */
export function isAppendixTitle(folded: string, lexicon: Lexicon, { start, end }: Span): boolean {
  const text = folded.slice(start, end);
  const noun = startsWithPhrase(nouns(lexicon), text);
  return noun?.start === 0 && /^\s(?:\d{1,2}|[a-z]|[ivx]{1,5})(?:\s?[:–-]|\.)\s\S/u.test(text.slice(noun.end));
}

/** Characters of the longest such label. */
const longestLabel = 24;
/** The same with the item or the minutes that it belongs to, and the words before those: "to the". */
const longestReference = 90;
const maxLinkWords = 2;
