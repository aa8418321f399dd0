// Finds titles of minutes, which are never item headings: a "minutes" title with a date close below.
//
//   MINUTES OF THE SPECIAL CITY COUNCIL MEETING
//   TUESDAY, JUNE 3, 2008 - 7:29 P.M.
import { type Lexicon, perLexicon } from '../../languages/lexicon.ts';
import type { Block, Layout } from '../../layout/model.ts';
import { findDates } from '../../text/dates.ts';
import { phraseBook, startsWithPhrase } from '../../text/phrase.ts';
import { blankParts } from '../../text/signs.ts';
import { segmentThresholds as t } from '../thresholds.ts';

const titles = perLexicon(({ language }: Lexicon) =>
  phraseBook(language.items.kinds.filter(([kind]) => kind === 'minutes')),
);

/** Returns the titles of minutes, excluding the body-and-date lines that introduce decisions. */
export function meetingHeads(layout: Layout, folded: string, lexicon: Lexicon, days: ReadonlySet<Block>): Set<Block> {
  return new Set(layout.blocks.filter((block, at) => !days.has(block) && isHead(layout, folded, lexicon, block, at)));
}

/** A short styled block that begins with a title of minutes and has a date within the next blocks. */
function isHead(layout: Layout, folded: string, lexicon: Lexicon, block: Block, at: number): boolean {
  const line = block.lines[0];
  if (block.end - block.start > t.meetingHeadLength) return false;
  const text = folded.slice(block.start, block.end);
  if (block.contents || block.cell || !line || blankParts(text) > t.titleLineWords) return false;
  const printed = layout.text.slice(block.start, block.end);
  if (printed.endsWith(':')) return false;
  if (!line.bold && printed !== printed.toUpperCase()) return false;
  if (/^\d/u.test(text) || startsWithPhrase(titles(lexicon), text) === null) return false;
  return dateBelow(layout, folded, lexicon, at, /^\S{1,20}\s?$/u.test(text)) !== null;
}

/** `Minutes of the meeting held on 3 June 2008`, `MINUTES`: a title of minutes with a year in it, the word alone without a colon, or the first words of a text. */
export function isMinutesTitle(folded: string, lexicon: Lexicon, at: number, runIn: boolean): boolean {
  const qualifies =
    /(?<!\d)(?:19|20)\d{2}(?!\d)/u.test(folded) || (at === 0 && runIn) || /^\p{L}{5,12}\s?$/u.test(folded);
  return qualifies && startsWithPhrase(titles(lexicon), folded) !== null;
}

/**
 * Below the single word `Minutes`, the date must be in a title line: "Those of 4 February were approved." is
 * body text.
 */
function dateBelow(layout: Layout, folded: string, lexicon: Lexicon, at: number, alone: boolean): string | null {
  const near = layout.blocks
    .slice(at, at + t.meetingHeadDate)
    .filter((block) => block.end - block.start < t.meetingHeadLength)
    .filter(({ start, end }) => !alone || blankParts(folded.slice(start, end)) <= t.titleLineWords);
  for (const block of near) {
    const date = findDates(folded.slice(block.start, block.end), lexicon.calendar).find(({ iso }) => iso !== null);
    if (date?.iso) return date.iso;
  }
  return null;
}
