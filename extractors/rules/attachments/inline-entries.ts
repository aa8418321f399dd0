// Splits a line that lists several attachments into its entries.

import type { Segmented } from '#extractors/outline/model.ts';
import { attachmentThresholds as t } from '#extractors/parse/attachments/thresholds.ts';
import { type Span, trimmed } from '#extractors/text/span.ts';

/**
 * `Bilag: Notat; Kort`, also with a blank cell between: several entries on the label's own line, parted by semicolons.
 * `Motion om en bro; A. Ek` is one: the second part tells who wrote it.
 */
export function partsOf(segmented: Segmented, label: Span, entry: Span): Span[] {
  const { text } = segmented.layout;
  const inLine = !text.slice(label.end, entry.start).includes('\n');
  if (!inLine) return [entry];
  const numbered = betweenNumbers(text, entry);
  if (numbered.length > 1) return numbered;
  const parts: Span[] = [];
  let { start } = entry;
  for (const sign of text
    .slice(entry.start, entry.end)
    .matchAll(/;\s(?!(?:\p{Lu}\.\s?){1,3}\p{Lu}\p{Ll}{1,30}(?:$|;))/gu)) {
    parts.push(trimmed(text, { start, end: entry.start + sign.index }));
    start = entry.start + sign.index + 1;
  }
  const printed = [...parts, trimmed(text, { start, end: entry.end })];
  const fewest = isPlural(segmented, label) ? 2 : t.fewestByCommas;
  return printed.length === 1 ? printed.flatMap((part) => partedByCommas(text, part, fewest)) : printed;
}

/** `1. Lease 2. Map`: the numbers count from one. */
function betweenNumbers(text: string, { start, end }: Span): Span[] {
  const numbers = [...text.slice(start, end).matchAll(/(?<=^|\s)\(?(\d{1,2})[.)]\s(?=\p{Lu})/gu)];
  if (numbers.some(([, number], i) => Number(number) !== i + 1) || (numbers[0]?.index ?? 0) > 1) return [];
  return numbers.map(({ index }, i) =>
    trimmed(text, { start: start + index, end: start + (numbers[i + 1]?.index ?? end - start) }),
  );
}

/** `Beilagen`, `Attachments`: longer than a word for one of the same stem; `Bilag` stands for one and for several. */
function isPlural({ folded, lexicon }: Segmented, label: Span): boolean {
  const word = folded.slice(label.start, label.end);
  return lexicon.language.attachments.nouns.some(
    (noun) => noun.length > t.stemChars && noun.length < word.length && word.startsWith(noun.slice(0, t.stemChars)),
  );
}

/** `Application of 11 March, Survey, Photos`: commas part entries where each begins with a capital and none is a sentence. */
function partedByCommas(text: string, whole: Span, fewest: number): Span[] {
  const printed = text.slice(whole.start, whole.end);
  const starts = [
    0,
    ...Array.from(printed.matchAll(/,\s{1,3}(?![^()]{0,80}\))/gu), ({ index, 0: sign }) => index + sign.length),
  ];
  const parts = starts.map((start, i) => {
    const next = starts[i + 1];
    const end = next === undefined ? printed.length : printed.lastIndexOf(',', next - 1);
    return trimmed(text, { start: whole.start + start, end: whole.start + end });
  });
  const isEach = parts.every(({ start, end }) =>
    /^["”«]?\p{Lu}(?:[^.]|(?<=\d|\s\p{Ll}{2})\.){2,80}$/u.test(text.slice(start, end)),
  );
  const isLowercase = parts.every(({ start, end }) =>
    /^\p{Ll}{3}[\p{L}'’]{0,30}(?: [\p{L}\d'’]{1,30}){0,3}$/u.test(text.slice(start, end)),
  );
  return parts.length >= fewest && (isEach || isLowercase) ? parts : [whole];
}
