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
import { similarity } from '../numbering/chain.ts';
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
  const at = layout.blocks.findIndex((block, i) => opensPage(layout, i) && isAppendixLabel(folded, lexicon, block));
  const label = layout.blocks[at];
  if (!label) return afterMeetingEnd(layout, folded, lexicon, headings);
  if ((headings.decisive.at(-1) ?? 0) > at) return Infinity;
  return hasPhrase(endings(lexicon), folded.slice(label.end, layout.bodyEnd)) ? Infinity : at;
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
  return noun?.start === 0 && /^\s(?:\d{1,2}|[a-z]|[ivx]{1,5})\s?[:–-]\s\S/u.test(text.slice(noun.end));
}

/** Characters of the longest such label. */
const longestLabel = 24;
