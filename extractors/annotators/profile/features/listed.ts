// Finds the names and phrases of a profile's lists in the text.

import type { MeetingField } from '#extractors/annotations/annotation.ts';
import { findQuote, textKey, tokensOf } from '#extractors/annotations/quotes.ts';
import { byStart, disjoint, spansIn } from '#extractors/annotations/spans.ts';
import type { Layout } from '#extractors/layout/model.ts';
import type { Span } from '#extractors/text/span.ts';
import type { Profile } from '#schemas/learning/profile.ts';

type KnownNames = Pick<Profile, 'organizations' | 'bodies' | 'locations'>;

/** Characters at the start of the text that may hold header fields. */
const headerLength = 1500;
/** Similarity from which a known name counts as printed, despite OCR errors. */
const minNameSimilarity = 0.8;

/** Every place where one of the phrases is printed, ignoring case, accents and punctuation. */
export function occurrences(layout: Layout, phrases: readonly string[] = []): Span[] {
  if (phrases.length === 0) return [];
  const tokens = tokensOf(layout);
  const byFirst = Map.groupBy(
    [...new Set(phrases.map(textKey))].map((key) => key.split(' ')),
    ([first]) => first,
  );
  return tokens.flatMap(({ key, start }, at) =>
    (byFirst.get(key) ?? [])
      .filter((words) => words.every((word, i) => word === tokens[at + i]?.key))
      .map((words) => ({ start, end: tokens[at + words.length - 1]?.end ?? start })),
  );
}

export function namesFor(field: MeetingField, { organizations, bodies, locations }: KnownNames): readonly string[] {
  const lists: Partial<Record<MeetingField, readonly string[] | undefined>> = {
    organization: organizations,
    body: bodies,
    location: locations,
  };
  return lists[field] ?? [];
}

/** The first place of each name, allowing for OCR errors in the header. The longest of overlapping names wins. */
export function printedNames(layout: Layout, names: readonly string[]): Span[] {
  const header = spansIn(tokensOf(layout), { start: 0, end: headerLength });
  const places = names.flatMap((name) => {
    const [near] = findQuote(header, name, minNameSimilarity).sort((a, b) => b.similarity - a.similarity);
    return near ?? occurrences(layout, [name])[0] ?? [];
  });
  return disjoint(places.sort((a, b) => b.end - b.start - (a.end - a.start))).sort(byStart);
}
