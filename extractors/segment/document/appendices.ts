// Finds where appendices begin, usually at a page that opens with a numbered attachment label.
//
//   The meeting closed at 9 pm.
//   ───────────────────────────── next page
//   Annex I                              ← the appendix starts here
//   BUDGET FOR 2005
import { type Lexicon, perLexicon } from '../../languages/lexicon.ts';
import { type Block, firstLine, type Layout } from '../../layout/model.ts';
import { hasPhrase, phraseBook, startsWithPhrase } from '../../text/phrase.ts';
import type { Span } from '../../text/span.ts';
import type { Candidate } from '../headings/heading.ts';
import type { SourceText } from '../model.ts';
import { similarity } from '../numbering/chain.ts';
import { sectionLabel } from '../sections/labels.ts';
import { segmentThresholds as t } from '../thresholds.ts';

interface Headings {
  /** All item heading candidates. */
  readonly open: readonly Candidate[];
  /** Titles of further meetings. */
  readonly furtherHeads: readonly Block[];
  /** Indices of the blocks that are labels of decisions. */
  readonly decisive: readonly number[];
}

const nouns = perLexicon(({ language }: Lexicon) => phraseBook([[true, language.attachments.nouns]]));
const endings = perLexicon(({ language }: Lexicon) => phraseBook([[true, language.meeting.closed]]));

/** The block index of the first appendix; Infinity if there is none. */
export function appendedFrom(layout: Layout, folded: string, lexicon: Lexicon, headings: Headings): number {
  const { open, decisive } = headings;
  const at = layout.blocks.findIndex((block, i) => {
    if (i < (decisive.at(-1) ?? 0) || !opensAppendix({ layout, folded, lexicon }, i)) return false;
    if (!isAppendixLabel(folded, lexicon, block) && numberingContinues(open, i)) return false;
    return !hasPhrase(endings(lexicon), folded.slice(block.end, layout.bodyEnd));
  });
  return at < 0 ? afterMeetingEnd(layout, folded, lexicon, headings) : at;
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
    open.some((one) => one.at < at && numberOf(one) === (numberOf(next) ?? 0) - 1 && similarity(one, next) === 0)
  );
}

/**
 * The page after the meeting closed, if it opens with a title and does not continue the item numbering:
 *
 *   9 Close      The meeting closed at 9 pm.
 *   ───────────────────────────── next page
 *   Notes of the harbour committee
 *   1 The mole
 */
function afterMeetingEnd(layout: Layout, folded: string, lexicon: Lexicon, { open, furtherHeads, decisive }: Headings) {
  const { blocks } = layout;
  const isTitle = ({ at, mark, runIn, standardTitle }: Candidate) =>
    !mark && !runIn && !standardTitle && opensPage(layout, at);
  if (!open.some(isTitle)) return Infinity;
  const end = blocks.findLastIndex((block) => hasPhrase(endings(lexicon), folded.slice(block.start, block.end)));
  const at = end < 0 ? -1 : blocks.findIndex((_, i) => i > end && opensPage(layout, i));
  const title = open.find((candidate) => candidate.at === at);
  if (!title || !isTitle(title)) return Infinity;
  if ((decisive.at(-1) ?? 0) > at || furtherHeads.some((block) => blocks.indexOf(block) >= at)) return Infinity;
  const numbers = open.filter(({ mark }) => mark?.value.length === 1);
  const last = numbers.findLast((one) => one.at <= end);
  const next = (numberOf(last) ?? 0) + 1;
  const continues = numbers.some((one) => one.at > at && numberOf(one) === next && last && similarity(last, one) === 0);
  return next <= t.minHeadings || continues ? Infinity : at;
}

function numberOf(candidate: Candidate | undefined): number | undefined {
  return candidate?.mark?.value[0];
}

/** Whether the block is the first on its page, other than on the first page. */
export function opensPage({ blocks }: Layout, at: number): boolean {
  const [before, block] = [blocks[at - 1], blocks[at]];
  return before !== undefined && block !== undefined && firstLine(before).page < firstLine(block).page;
}

/** `Annex I`, `BILAG 2`, `Anlage A`: nothing else. */
export function isAppendixLabel(folded: string, lexicon: Lexicon, { start, end, cell }: Block): boolean {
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
