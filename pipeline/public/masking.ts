// Masks identity numbers, and the names of withheld items and attachments, in the texts of a record.
import { namePatterns } from '#extractors/privacy/closures/closed-names.ts';
import { labelledNumbersIn } from '#extractors/privacy/personal-numbers/labelled-numbers.ts';
import { personalNumbersIn } from '#extractors/privacy/personal-numbers/personal-number-forms.ts';
import type { Item, MinutesRecord } from '#schemas/record.ts';

/** Numbers that are labelled in `otherTexts` are masked too. */
export function maskerFor(
  record: MinutesRecord,
  withheld: readonly Item[],
  otherTexts: readonly string[] = [],
): (text: string) => string {
  const patterns = [...namePatterns(record, withheld), ...numberPatterns(record, otherTexts)];
  return (text) => {
    const numbers = /\d/u.test(text) ? [...personalNumbersIn(text, record.language), ...labelledNumbersIn(text)] : [];
    const names = patterns.flatMap((pattern) =>
      Array.from(text.matchAll(pattern), (match) => ({ start: match.index, end: match.index + match[0].length })),
    );
    return [...numbers, ...names].reduce(
      (masked, { start, end }) => masked.slice(0, start) + '█'.repeat(end - start) + masked.slice(end),
      text,
    );
  };
}

/** A number that is labelled once is masked everywhere, because a field may quote it without its label. */
function numberPatterns({ items, attendance }: MinutesRecord, otherTexts: readonly string[]): RegExp[] {
  const texts = [
    ...otherTexts,
    ...attendance.map(({ verbatim }) => verbatim),
    ...items.map(({ title, sections }) =>
      [title, ...sections.flatMap(({ heading, text }) => [heading, text])].join('\n'),
    ),
  ];
  const numbers = texts.flatMap((text) =>
    labelledNumbersIn(text).map(({ start, end }) => text.slice(start, end).replaceAll(/[^\p{L}\d]/gu, '')),
  );
  if (numbers.length === 0) return [];
  const spellings = [...new Set(numbers)].map((number) => [...number].join(String.raw`[\s\p{Pd}./+]{0,3}`));
  return [new RegExp(String.raw`(?<!\d)(?:${spellings.join('|')})(?!\d)`, 'gu')];
}
