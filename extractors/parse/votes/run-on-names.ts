// Separates voters whose names are printed without a comma between them.
//
//   Ayes: Holm, Lund Berg, Ek        Ayes: Holm/Lund/Berg        Councillor Holm Councillor Lund
import type { NamedVote } from '#extractors/annotations/annotation.ts';
import type { Layout } from '#extractors/layout/model.ts';
import { fold } from '#extractors/text/folding.ts';
import { memoised } from '#extractors/text/memoised.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { attendeeKey, type Scope } from '../context.ts';
import { isTitle } from './names.ts';

/** "Peter Lund Ida Berg" also fits one attendee, as a name with two middle names. */
const twoFullNames = /^(?:\p{Lu}\p{Ll}+ ){3}\p{Lu}\p{Ll}+$/u;

const fullName = /^\p{Lu}\p{Ll}{1,30}(?: \p{Ll}{2,3}){0,2} \p{Lu}[\p{L}'’-]{1,40}$/u;

/** Two full names, each of which the minutes also print by itself, while they print the whole only here. */
function halvesOf(entry: Span, { segmented: { layout, lexicon } }: Scope): Span[] | undefined {
  const printed = sliceOf(layout.text, entry);
  const recurs = (name: string): boolean => layout.text.indexOf(name) < layout.text.lastIndexOf(name);
  if (lexicon.language.attendance.twoSurnames) return undefined;
  const cut = Array.from(printed.matchAll(/ /gu), ({ index }) => index).find((at) => {
    const names = [printed.slice(0, at), printed.slice(at + 1)];
    const isPerson = (name: string): boolean => !name.split(' ').some((word) => isTitle(fold(word), lexicon));
    return names.every((name) => fullName.test(name)) && names.every((name) => isPerson(name) && recurs(name));
  });
  if (cut === undefined || recurs(printed)) return undefined;
  return [
    { start: entry.start, end: entry.start + cut },
    { start: entry.start + cut + 1, end: entry.end },
  ];
}

/** An entry is several voters if each part is another attendee, who has no other ballot. */
export function withSeparatedNames(ballots: readonly NamedVote[], scope: Scope): NamedVote[] {
  const printed = (name: Span): string => sliceOf(scope.segmented.layout.text, name);
  const personAt = (name: Span): string | null => attendeeKey(scope.context, printed(name));
  const wordsIn = (name: Span): number => printed(name).split(/[\s/]/u).length;
  const voters = ballots.map(({ name }) => personAt(name));
  // Among full names, "Bo Holm" is one person, even if a Bo and a Holm attend.
  const hasSurnames = ballots.some(({ name }, i) => voters[i] && wordsIn(name) === 1);
  return ballots.flatMap((ballot, i) => {
    const words = wordsIn(ballot.name);
    const minWords = hasSurnames || (words === 2 && opensWithSurname(ballot.name, scope)) ? 2 : 3;
    const mayBeSeveral = voters[i] === null ? words >= minWords : twoFullNames.test(printed(ballot.name));
    const names = mayBeSeveral && ballot.heads !== 'unknown' ? namesWithin(ballot.name, personAt, scope) : [];
    const people = [...new Set(voters.filter((person, k) => person !== null && k !== i)), ...names.map(personAt)];
    const areOthers = people.every((person, k) => person && people.indexOf(person) === k);
    if (names.length > 1 && areOthers) return names.map((name) => ({ ...ballot, name }));
    const halves = words > 3 && ballot.heads !== 'unknown' ? halvesOf(ballot.name, scope) : undefined;
    const [one, other] = halves?.map(personAt) ?? [];
    const areTwo = one ? one !== other && other !== null : !voters[i];
    return halves && areTwo ? halves.map((name) => ({ ...ballot, name })) : ballot;
  });
}

/** By their last word, the distinct names of two words in the text. The same few are looked up for every vote. */
const fullNamesIn = memoised<Layout, Map<string, string[]>>(() => new Map());

/** The minutes print the first word elsewhere as the end of an attendee's full name. */
function opensWithSurname(entry: Span, { segmented: { layout }, context }: Scope): boolean {
  const [word = ''] = sliceOf(layout.text, entry).split(/[\s/]/u);
  const person = attendeeKey(context, word);
  if (person === null) return false;
  const names = fullNamesIn(layout).getOrInsertComputed(word, () => {
    const pattern = new RegExp(String.raw`\p{Lu}[\p{L}.]{1,20} ${RegExp.escape(word)}(?!\p{L}| \p{Lu})`, 'gu');
    return [...new Set(layout.text.match(pattern))];
  });
  return names.some((name) => attendeeKey(context, name) === person);
}

/** A new name starts after a title, and where the words so far name an attendee but no longer do with the next. */
function namesWithin(entry: Span, personAt: (name: Span) => string | null, { segmented }: Scope): Span[] {
  const names: Span[] = [];
  let isOpen = false;
  for (const { 0: word, index } of segmented.layout.text.slice(entry.start, entry.end).matchAll(/[^\s/]{1,60}/gu)) {
    const [start, end, last] = [entry.start + index, entry.start + index + word.length, names.at(-1)];
    const isName = !isTitle(fold(word), segmented.lexicon);
    const person = last && personAt(last);
    const goesOn =
      last && personAt({ start: last.start, end }) === person && (personAt({ start, end }) ?? person) === person;
    if (isName && isOpen && last && (!person || goesOn)) names.splice(-1, 1, { start: last.start, end });
    else if (isName) names.push({ start, end });
    isOpen = isName;
  }
  return names;
}
