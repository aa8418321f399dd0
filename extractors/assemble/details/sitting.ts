// Finds the lists of an item that say who sits on a body, and elect nobody.
//
//   Bo Ek was re-elected.
//   ~The board is now: Ann Holm, Bo Ek and Ida Lund.~
import { attendeeKey } from '#extractors/parse/context.ts';
import { runsOf } from '#extractors/text/runs.ts';
import { overlaps, type Span } from '#extractors/text/span.ts';
import { bracketsIn, candidatesAt } from './candidates.ts';
import type { Place } from './place.ts';
import { cuesIn, detailWords, hasCue } from './words.ts';

/**
 * Such a list has no words that elect. It says what it is, or repeats someone whom the item has already elected.
 * `rows` are the item's sentences and table rows, and `isEntry` tells those of a list.
 */
export function sittingLists(rows: readonly Span[], isEntry: (row: Span) => boolean, place: Place): Span[] {
  const { folded, lexicon } = place.segmented;
  const { electing, nominating, sitting } = detailWords(lexicon);
  const elects = (row: Span): boolean =>
    cuesIn(electing, folded, row).some((cue) => !bracketsIn(row, folded).some((each) => overlaps(each, cue)));
  const keysIn = (row: Span): string[] =>
    candidatesAt(row, place).map(({ name }) => attendeeKey(place.context, name.text) ?? name.text);
  const elected = new Set<string>();
  const lists: Span[] = [];
  for (const [first, ...rest] of runsOf(rows, (_, row) => !elects(row))) {
    if (!first) continue;
    const isStated = elects(first);
    const own = isStated && !hasCue(nominating, folded, first) ? keysIn(first) : [];
    // "Elects Bo Ek, which makes the board:" has both.
    const leadsList = isStated && own.length === 0;
    for (const key of own) elected.add(key);
    const below = isStated ? rest : [first, ...rest];
    const listed = below.filter(isEntry).flatMap(keysIn);
    const repeats = !leadsList && listed.some((key) => elected.has(key)) && listed.some((key) => !elected.has(key));
    let isOpen = false;
    for (const row of below) {
      isOpen =
        !hasCue(nominating, folded, row) && (hasCue(sitting, folded, row) || ((isOpen || repeats) && isEntry(row)));
      if (isOpen) lists.push(row);
    }
  }
  return lists;
}
