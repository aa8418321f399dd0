// Restores titles that were cut at a colon, dash or full stop, when the headings are on their own lines.
//
//   3. Vote: Annual report 2031 (Ann, 10 mins)      ← the text is below, as it does for the others
//   The report was sent to the board in March.
//   4. Vote: Budget for the new kitchen             ← "Vote" repeats: it is the title of neither
import type { Lexicon } from '../../languages/lexicon.ts';
import { type Block, type Layout, lastLine } from '../../layout/model.ts';
import { startsWithPhrase } from '../../text/phrase.ts';
import { blankParts } from '../../text/signs.ts';
import { type Span, trimmed } from '../../text/span.ts';
import type { Heading } from '../headings/heading.ts';
import { labelRole } from '../sections/labels.ts';
import { segmentThresholds as t } from '../thresholds.ts';
import { resultMatcher } from './results.ts';

/** The rest of a heading's block after its title. */
interface Cut {
  readonly heading: Heading;
  /** Empty where the title is the whole block. */
  readonly rest: Span;
  /** The rest may belong to a title: it is not a sentence, result or time. */
  readonly open: boolean;
  /** Text of the item follows in blocks of its own. */
  readonly withText: boolean;
}

/** Given the headings of the items in reading order, returns them with complete titles. */
export function withWholeTitles(
  layout: Layout,
  folded: string,
  lexicon: Lexicon,
  headings: readonly Heading[],
): Heading[] {
  const cuts = headings.map((heading, i) => cutOf(layout, folded, lexicon, heading, headings[i + 1]));
  const peersOf = ({ heading }: Cut) =>
    cuts.filter((other) => other.heading.level === heading.level && isNumbered(other.heading) === isNumbered(heading));
  return cuts.map((cut) => {
    if (!cut.open || cut.rest.end <= cut.rest.start || !isNumbered(cut.heading)) return cut.heading;
    const peers = peersOf(cut);
    const repeated = peers.some((other) => other !== cut && other.open && sameTitle(folded, cut, other));
    return (repeated || !turnsPlain(layout, cut)) && areOnOwnLines(peers) ? extended(cut) : cut.heading;
  });
}

function isNumbered({ candidate }: Heading): boolean {
  return candidate.mark !== null;
}

function cutOf(layout: Layout, folded: string, lexicon: Lexicon, heading: Heading, next: Heading | undefined): Cut {
  const { at, blocks, title, heading: span } = heading.candidate;
  const last = at + blocks - 1;
  const isAbove = title.end <= span.start;
  const end = isAbove ? title.end : Math.max(title.end, layout.blocks[last]?.end ?? title.end);
  const after = /^[\s:,–—-]{0,4}/u.exec(layout.text.slice(title.end, end))?.[0].length ?? 0;
  const rest = trimmed(layout.text, { start: title.end + after, end });
  const withText = next !== undefined && next.candidate.at > last + 1;
  return { heading, rest, open: isTitleText(layout.text, folded, lexicon, rest), withText };
}

/** `Annual report 2031 (Ann, 10 mins)`, but neither `The chair opened the meeting at 6 p.m.` nor `7:03 p.m.` or `approved`. */
function isTitleText(text: string, folded: string, lexicon: Lexicon, { start, end }: Span): boolean {
  const printed = text.slice(start, end);
  if (printed === '') return true;
  if (!/^["“”„«(]?[\p{Lu}\d]/u.test(printed) || /^\d{1,2}[:.]\d\d/u.test(printed)) return false;
  const words = blankParts(printed);
  if (words > t.headingWords || /\p{Ll}{2}[.!?;]["”)]?(?:\s|$)/u.test(printed)) return false;
  if (words >= t.leadText && printed.endsWith('.')) return false;
  const said = folded.slice(start, end);
  const label = /^[^:\n]{3,60}(?=:)/u.exec(said)?.[0];
  if (label && labelRole(label, lexicon) !== null) return false;
  return !lexicon.language.general.none.includes(said) && startsWithPhrase(resultMatcher(lexicon), said) === null;
}

/** Most headings of the series have their text in separate blocks below. */
function areOnOwnLines(peers: readonly Cut[]): boolean {
  return peers.filter(({ open, withText }) => open && withText).length >= t.aloneShare * peers.length;
}

function sameTitle(folded: string, a: Cut, b: Cut): boolean {
  const [x, y] = [a, b].map(({ heading: { candidate } }) => folded.slice(candidate.title.start, candidate.title.end));
  return x === y;
}

/** The title is bold or underlined and the text after it is not. */
function turnsPlain(layout: Layout, { heading: { candidate } }: Cut): boolean {
  const block: Block | undefined = layout.blocks[candidate.at + candidate.blocks - 1];
  if (!block) return false;
  const line = lastLine(block);
  return (candidate.style.bold && !line.bold) || (candidate.style.underlined && !line.underlined);
}

function extended({ heading, rest }: Cut): Heading {
  const { candidate } = heading;
  const title = { start: candidate.title.start, end: rest.end };
  return {
    ...heading,
    candidate: { ...candidate, title, heading: { start: candidate.heading.start, end: rest.end }, runIn: false },
  };
}
