// Drops the words that remain around a name, as a second title does: "Councillors Mrs A. Holm".

import { isFormOfAddress } from '#extractors/languages/attendance/roles.ts';
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { type NameSpan, namesIn } from '#extractors/languages/names/names.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { fold } from '#extractors/text/folding.ts';
import { nameParticles, nameSuffixes } from '#extractors/text/international.ts';
import { listMatcher, longestAt } from '#extractors/text/phrases/matcher.ts';

const titlesOf = perLexicon(({ language }) => listMatcher(language.presence.titles));

export function withoutTitles(name: string, lexicon: Lexicon): string {
  const [first = '', ...rest] = name.split(' ');
  const folded = fold(first);
  // One letter may be an initial, and a title before a single word may be a given name.
  if (rest.length === 0 || !/^\p{L}{2}/u.test(first)) return name;
  if (rest.length > 1 && longestAt(titlesOf(lexicon), folded, 0, folded.length) === folded.length)
    return rest.join(' ');
  if (!isFormOfAddress(folded, lexicon) || !/^\p{L}{2,3}\.?$/u.test(first)) return name;
  const [person, second] = namesIn(name, { start: 0, end: name.length }, lexicon);
  return person && !second ? person.name : name;
}

/**
 * A lowercase word after a name is no surname if it is a single letter, or if a sentence goes on from it.
 *
 *   Holm ~forming~ the majority        Holm ~f. Mr Ek~
 */
export function withoutFollowingWords({ name, nameSpan }: NameSpan, { layout, lexicon }: Segmented): string {
  const [, own, word = '', rest] =
    /^(\p{Lu}.{1,80}?) (\p{Ll}{1,30})(\. \p{Lu}\p{Ll}{1,2}\. .{1,80})?$/u.exec(name) ?? [];
  if (own === undefined || nameSuffixes.has(word) || (rest && nameParticles.has(word))) return name;
  const next = /^ (\p{Ll}{1,30})/u.exec(layout.text.slice(nameSpan.end, nameSpan.end + 32))?.[1];
  return word.length === 1 || (next && !lexicon.language.general.and.includes(next)) ? own : name;
}
