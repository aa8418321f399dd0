// Finds recurring body-and-date lines, each of which introduces that body's decision on that date.
//
//   FINANCE COMMITTEE, 12 FEBRUARY 2014:
//   Recommended.
//   REGIONAL COUNCIL, 25 FEBRUARY 2014:
//   Adopted.
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { bodyNames } from '#extractors/languages/matchers/meeting.ts';
import type { Block, Layout } from '#extractors/layout/model.ts';
import { hasWord } from '#extractors/text/characters.ts';
import { findDates } from '#extractors/text/dates.ts';
import { findPhrases, listMatcher } from '#extractors/text/phrases/matcher.ts';
import type { SourceText } from '../model.ts';
import { segmentThresholds as t } from '../thresholds.ts';

/** Words allowed between the body and the date, and after the date: "i mødet den", "kl." */
const besideDay = perLexicon(({ language: { meeting } }: Lexicon) =>
  listMatcher([...meeting.links, ...meeting.articles, ...meeting.meetings]),
);

/** The paragraphs that start with a body and a date, each with the offset at which that label ends. */
export type BodyDays = ReadonlyMap<Block, number>;

/** None if no such line recurs. */
export function bodyDays(layout: Layout, folded: string, lexicon: Lexicon): BodyDays {
  const short = layout.blocks.filter((block) => mayNameDay(layout, block));
  const textOf = ({ start, end }: Block) => folded.slice(start, end);
  const texts = [...Map.groupBy(short, textOf)];
  const recurs = texts.some(([text, blocks]) => blocks.length > 1 && isBodyDay(text, lexicon));
  const days = recurs ? short.filter((block) => isBodyDay(textOf(block), lexicon)) : [];
  return new Map(days.map((block) => [block, block.end]));
}

/** `Harbour Board, 12 March 2031, item 8:` in item 8. Such a line does not recur, because its number changes. */
export function citesItem(block: Block, number: string | null, { layout, folded, lexicon }: SourceText): boolean {
  if (!mayNameDay(layout, block)) return false;
  const [, day = '', cited] =
    /^(.{1,140}\d),? (?:\p{L}{1,12}\.?|§) ?(\d{1,4}):?$/u.exec(folded.slice(block.start, block.end)) ?? [];
  return cited === number && isBodyDay(day, lexicon);
}

/** A short text with a number that begins with a capital. */
function mayNameDay(layout: Layout, { contents, lines, start, end }: Block): boolean {
  if (contents || lines.length > 2 || end - start > t.bodyDayChars) return false;
  const printed = layout.text.slice(start, end);
  return /^\p{Lu}/u.test(printed) && /\d/u.test(printed);
}

/** Also with the body in the genitive: "Byrådets møde den". */
function isBodyDay(text: string, lexicon: Lexicon): boolean {
  return (
    namesBodyAndDay(text, lexicon) || namesBodyAndDay(text.replace(/(?<=\p{L}{3})'?s(?= \p{L}{3})/gu, ''), lexicon)
  );
}

function namesBodyAndDay(text: string, lexicon: Lexicon): boolean {
  const [date, another] = findDates(text, lexicon.calendar);
  if (!date?.iso || another || !isOnlyLinks(text.slice(date.end), lexicon)) return false;
  const name = findPhrases(bodyNames(lexicon), text).findLast(({ end }) => end <= date.start);
  if (!name || text.slice(0, name.start).split(' ').length > t.bodyDayWords) return false;
  return isOnlyLinks(text.slice(name.end, date.start), lexicon);
}

function isOnlyLinks(text: string, lexicon: Lexicon): boolean {
  if (!hasWord(text)) return true;
  const links = findPhrases(besideDay(lexicon), text);
  const rest = links.toReversed().reduce((left, { start, end }) => left.slice(0, start) + left.slice(end), text);
  return !/[\p{L}\d]/u.test(rest);
}
