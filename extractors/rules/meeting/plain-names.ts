// The name of a body or organisation as the head prints it → as the rest of the paper prints it, in the nominative.
//
//   Sitzung des Gemeinderates        Der Gemeinderat beschließt …            → Gemeinderat

import type { Lexicon } from '#extractors/languages/lexicon.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { meetingThresholds as t } from '#extractors/parse/meeting/thresholds.ts';
import { isWordAt } from '#extractors/text/characters.ts';
import type { Span } from '#extractors/text/span.ts';
import { sliceOf } from '#extractors/text/span.ts';
import type { ClaimedValue } from './claims.ts';

type Name = ClaimedValue<string> | null;

/** "des Gemeinderates" → "Gemeinderat", where the paper prints it so; else the name as it is. */
export function inNominative(name: Name, segmented: Segmented): Name {
  if (!name) return name;
  for (const bare of nominativesOf(name.value.toLowerCase(), segmented.lexicon)) {
    const [place] = placesOf(bare, segmented);
    if (place) return printedAt(name, place, segmented);
  }
  return name;
}

/** The forms that a lowercase name would have if one of its words were a genitive. */
export function nominativesOf(name: string, { language }: Lexicon): string[] {
  return language.meeting.genitives.flatMap(([ending, plain]) => {
    const at = name.search(new RegExp(`${ending}(?![\\p{L}\\p{N}])`, 'u'));
    return at < 1 ? [] : `${name.slice(0, at)}${plain}${name.slice(at + ending.length)}`;
  });
}

/** Where a folded text stands as whole words, with a capital. */
function placesOf(wanted: string, { layout: { text }, folded }: Segmented): Span[] {
  const places: Span[] = [];
  for (let at = folded.indexOf(wanted); at >= 0 && places.length < t.namePlaces; at = folded.indexOf(wanted, at + 1)) {
    const end = at + wanted.length;
    if (!isWordAt(text, at - 1) && !isWordAt(text, end) && /^\p{Lu}/u.test(text.slice(at, at + 2)))
      places.push({ start: at, end });
  }
  return places;
}

function printedAt(name: ClaimedValue<string>, place: Span, { layout: { text } }: Segmented): ClaimedValue<string> {
  const [first, ...more] = name.claims;
  const value = sliceOf(text, place);
  return first ? { ...name, value, claims: [{ ...first, value, spans: [place] }, first, ...more] } : name;
}
