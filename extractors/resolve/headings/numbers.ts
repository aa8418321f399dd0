// Completes the sequences of item numbers, and derives the levels from them.
import { indexAfter, overlap, spansIn } from '#extractors/annotations/spans.ts';
import { candidatesOf } from '#extractors/outline/headings/candidates.ts';
import { accepted } from '#extractors/tagger/decode/choice.ts';
import { listEntries } from '#extractors/tagger/features/lists.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { type Heading, maxMarkGap, numberOf, type Outline, textBelow, withoutColon } from './outline.ts';

/** The confidence of a heading that only the sequence of numbers shows. */
const inferred = 0.5;

/** Between items 4 and 6, the one paragraph that is numbered 5 and in no other list is an item too. */
export function missingNumber(headings: readonly Heading[], outline: Outline): readonly Heading[] {
  const { layout, folded, lexicon, entryOf } = outline;
  const entries = listEntries(outline.rules.segmented);
  const found = new Set(headings.map(entryOf));
  const top = headings.flatMap((heading) => (heading.level === 1 && entryOf(heading)) || []);
  const wanted = [...Map.groupBy(top, ({ list }) => list).values()].flatMap((own) =>
    own.flatMap(({ value, list, mark, end }, i) => {
      const next = own[i + 1];
      if (next?.value !== value + 2) return [];
      const between = entries
        .slice(indexAfter(entries, end), indexAfter(entries, next.start))
        .filter((each) => each.value === value + 1 && each.mark.numeral === mark.numeral)
        .filter((each) => each.list === list || each.list.length === 1);
      return between.length === 1 && !found.has(between[0]) ? between : [];
    }),
  );
  if (wanted.length === 0) return headings;
  const titles = new Map(candidatesOf(layout, folded, lexicon).map(({ at, title }) => [at, title]));
  const candidates = outline.candidates.filter(({ role }) => role === 'heading');
  // A book may number its decisions as well, in a column beside the matters.
  const decisions = accepted(outline, 'decision');
  const isDecision = (title: Span | undefined): boolean =>
    title !== undefined && spansIn(decisions, title).some(({ start }) => start <= title.start);
  const added = wanted
    .filter(({ index }) => !isDecision(titles.get(index)))
    .map((entry): Heading => {
      const [number, title] = [numberOf(entry), titles.get(entry.index)];
      const own = {
        role: 'heading',
        source: 'tagger',
        confidence: inferred,
        from: entry.start,
        number,
        level: 1,
      } as const;
      const tagged = title && spansIn(candidates, title).find(({ start }) => start === title.start);
      if (title) return { ...own, ...withoutColon(tagged ?? title, layout.text) };
      // The network may have taken the number for the start of the title.
      const whole = headings.find(({ start, end }) => start === entry.start && end > start + entry.mark.end);
      if (whole)
        return { ...whole, number, ...withoutColon({ ...whole, start: entry.start + entry.mark.end }, layout.text) };
      const message = `Number ${entry.mark.text} is printed between the items, but its heading could not be read.`;
      return { ...own, ...number, isDropped: true, contradiction: { code: 'ITEM_NUMBER_GAP', message } };
    });
  const isReplaced = (heading: Heading): boolean =>
    added.some(({ from, end, isDropped }) => !isDropped && overlap(heading, { start: from, end }) > 0);
  return [...headings.filter((heading) => !isReplaced(heading)), ...added];
}

/** The headings of one list share a level. "7.A" below "7", "a)" between "1." and "2.", and lesser type are sub-items. */
export function levelFollowsNumber(headings: readonly Heading[], outline: Outline): Heading[] {
  const { entryOf, compare } = outline;
  const listOf = (heading: Heading): unknown => entryOf(heading)?.list ?? heading;
  const lists = Map.groupBy(headings, listOf);
  const restarts = [...lists.values()].filter(([first]) => entryOf(first)?.value === 1).length > 1;
  const levels = new Map<unknown, number>();
  const isBelow = (heading: Heading, parent: Heading): boolean => {
    const [inner = [], outer = []] = [heading, parent].map((each) => entryOf(each)?.mark.value);
    const [own = [], rank] = [lists.get(listOf(heading)), compare(parent, heading)];
    // "DC-1" after "CA-9" begins the next part of the agenda.
    if (rank === 0 && [heading, parent].every((each) => entryOf(each)?.mark.numeral === 'compound')) return false;
    // A heading without text names a part of the agenda, whatever its style.
    const hasText = /\p{L}/u.test(textBelow(headings, headings.indexOf(parent), outline));
    if (rank === 0 && hasText && styleOf(heading, outline) === styleOf(parent, outline)) return false;
    const isEnclosed = parent.number
      ? lists.get(listOf(parent))?.at(-1) !== parent
      : restarts && heading.from <= parent.end + maxMarkGap;
    // "a." below the last item, if that has no text of its own or an earlier one has an "a." too.
    const [mark, above] = [entryOf(heading)?.mark, entryOf(parent)?.mark];
    const opensLetters =
      rank === 0 &&
      mark?.text === 'a' &&
      above !== undefined &&
      above.numeral !== mark.numeral &&
      (!hasText || headings.some((each) => levels.get(listOf(each)) === 2 && entryOf(each)?.mark.text === mark.text));
    return (
      rank > 0 ||
      opensLetters ||
      (inner.length > outer.length && inner[0] === outer[0]) ||
      (rank === 0 && inner[0] === 1 && isEnclosed) ||
      2 * own.filter(({ level }) => level > 1).length > own.length
    );
  };
  let parent: Heading | undefined;
  return headings.map((heading) => {
    const level = levels.get(listOf(heading)) ?? (parent && isBelow(heading, parent) ? 2 : 1);
    levels.set(listOf(heading), level);
    if (level === 1) parent = heading;
    return level === heading.level ? heading : { ...heading, level };
  });
}

/** What tells headings of equal prominence apart. Numbered ones are told by their numbers, and so differ here. */
function styleOf(heading: Heading, { layout, lineOf }: Outline): string {
  const line = lineOf(heading);
  const word = line?.words.find(({ end }) => end > heading.start)?.word;
  if (heading.number || !line || !word || line.source === 'ocr') return `at ${heading.start}`;
  const hasLowercase = /\p{Ll}/u.test(sliceOf(layout.text, heading));
  const isRunIn = /\p{L}/u.test(line.text.slice(Math.max(0, heading.end - (line.words[0]?.start ?? 0))));
  const style = layout.pages[line.page - 1]?.styles[word.style];
  return JSON.stringify([
    style,
    Math.round(word.box[0]),
    hasLowercase,
    isRunIn,
    line.underlined || line.underlinedLead > 0,
  ]);
}
