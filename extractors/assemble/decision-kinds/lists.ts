// Finds the motion on a list whose entries have decisions of their own, which would otherwise count twice.

import type { Lexicon } from '#extractors/languages/lexicon.ts';
import { headsConsentList, namesConsentList } from '#extractors/parse/items/consent.ts';
import { hasPhrase } from '#extractors/text/phrases/matcher.ts';
import type { Decision, Item } from '#schemas/record.ts';
import { kindMatchers } from './matchers.ts';
import { openingOf } from './wording.ts';

/** Commas that separate no entries: "That the consent agenda, as amended, be approved". */
const spareCommas = 2;

export function isOnList(decision: Decision, item: Item, items: readonly Item[], lexicon: Lexicon): boolean {
  const covered = item.votes.flatMap(({ id, appliesTo }) => (decision.votes.includes(id) ? appliesTo : []));
  const entries = items.filter(
    ({ id, parent, decisions }) => decisions.length > 0 && (parent === item.id || covered.includes(id)),
  );
  // A motion that lists more matters than have rows is all that is known of the others.
  const colon = decision.text.indexOf(':');
  const listed = colon < 0 ? 0 : decision.text.slice(colon).split(/[,;]/u).length;
  if (entries.length === 0 || listed > entries.length + spareCommas) return false;
  const words = openingOf(decision.text);
  const namesList = namesConsentList(words, lexicon) || hasPhrase(kindMatchers(lexicon).lists, words);
  const isAbove = entries.some(({ parent }) => parent === item.id);
  const coversSeveral = entries.filter(({ id }) => covered.includes(id)).length > 1;
  if (!isAbove && !headsConsentList(openingOf(item.title), lexicon)) return false;
  return coversSeveral || (namesList && (covered.length !== 1 || entries.length === 1));
}
