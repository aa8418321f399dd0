// Finds the names that a passage gives as those of recipients.
//
//   Moved by Ek to accept the bid from Holm Paving, and to pay £90 to the Friends of the Park.
//                             └ link ┘ ^^^^^^^^^^^         └ link ──┘     ^^^^^^^^^^^^^^^^^^^
import { byStart, disjoint } from '#extractors/annotations/spans.ts';
import type { Scope } from '#extractors/parse/context.ts';
import { fold } from '#extractors/text/folding.ts';
import { longestAt, type PhraseMatcher, wholeIn } from '#extractors/text/phrases/matcher.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { sentencesOf } from '../place.ts';
import { cuesIn, detailWords, hasCue } from '../words.ts';
import { type Name, nameAt, namesIn } from './names.ts';
import { payeeWords } from './words.ts';

export interface Mention extends Name {
  /** Where the words that lead to it begin. Undefined if only its legal form or the words after it mark it. */
  readonly link?: number;
}

/** Characters at the top of the minutes in which the organisation names itself. */
const letterheadLength = 160;

export const wordsOfName = (folded: string): string[] => folded.match(/[\p{L}\p{N}]{1,60}/gu) ?? [];

/** In printed order. */
export function mentionsIn(span: Span, place: Scope): Mention[] {
  const names = sentencesOf(place, [span]).flatMap((sentence) => {
    const all = [...linkedNames(sentence, span, place), ...markedNames(sentence, place)];
    return all.filter(
      (name) => mayBePayee(name, place) && !isReference(name, place) && !isRefused(name, sentence, place),
    );
  });
  return disjoint(names).sort(byStart);
}

/** A name may run past the end of its sentence, since that is often one of its full stops. */
function linkedNames(sentence: Span, passage: Span, { segmented }: Scope): Mention[] {
  const { folded, layout, lexicon } = segmented;
  const words = payeeWords(lexicon);
  const excepted = new Set(cuesIn(words.notLinks, folded, sentence).map(({ end }) => end));
  const links = words.links.flatMap(({ words: link, after }) => {
    const [first] = cuesIn(after, folded, sentence);
    return first
      ? cuesIn(link, folded, sentence).filter(({ start, end }) => start >= first.end && !excepted.has(end))
      : [];
  });
  const purposes = cuesIn(words.purposeLinks, folded, sentence).filter(({ end }) => !excepted.has(end));
  return [...cuesIn(words.leads, folded, sentence), ...links, ...purposes].flatMap((cue) => {
    const name = nameAt({ start: cue.end, end: passage.end }, segmented);
    if (!name) return [];
    if (name.hasForm) return { ...name, link: cue.start };
    // In "AWARD A CONTRACT TO REPLACE THE ROOF", capitals show no name.
    const isInCapitals = /^\p{Lu}{2}/u.test(sliceOf(layout.text, cue));
    const mayBeVerb = lexicon.language.details.substance[0] === sliceOf(folded, cue) || !links.includes(cue);
    const isOneWord = !sliceOf(folded, name).includes(' ');
    const mayBeNoun = isOneWord && lexicon.language.payees.nounsHaveCapitals && links.includes(cue);
    const isOrganisation = endsOrBeginsWith(words.organisations, name, folded) || hasTask(name, segmented);
    const isPurpose = purposes.includes(cue) && (isOneWord || !isOrganisation);
    // "the Elm Street project"
    const isAttribute =
      folded[name.end] === ' ' && longestAt(words.subjects, folded, name.end + 1, passage.end) > name.end + 1;
    return (isInCapitals && mayBeVerb) || mayBeNoun || isPurpose || isAttribute ? [] : { ...name, link: cue.start };
  });
}

/** "for Holm Paving to mend the road". A committee that is given a task is not paid for it. */
function hasTask(name: Span, { layout, folded, lexicon }: Scope['segmented']): boolean {
  const [, marker, verb = ''] =
    /^ (\p{Ll}{1,5}) (\p{Ll}{2,20})/u.exec(layout.text.slice(name.end, name.end + 30)) ?? [];
  if (marker !== lexicon.language.details.substance[0] || payeeWords(lexicon).functionWords.has(verb)) return false;
  return !hasCue(detailWords(lexicon).bodies, folded, name);
}

/** "EC 2031-21", "Contract EC 14": the letters of a number. */
export function isReference(name: Name, { segmented: { layout, folded, lexicon } }: Scope): boolean {
  const [printed, rest] = [sliceOf(layout.text, name), folded.slice(name.end, name.end + 12)];
  if (name.hasForm) return false;
  if (/^\p{Lu}{1,4}(?: \p{Lu}{1,4})?$/u.test(printed)) return /^[ -](?:no\. |# ?)?\d{2,8}[-/]/u.test(rest);
  const isDocument = longestAt(payeeWords(lexicon).notPayees, folded, name.start, name.end) > name.start;
  return isDocument && /^[ -](?:no\. |# ?)?\d/u.test(rest);
}

function endsOrBeginsWith(matcher: PhraseMatcher<unknown>, name: Span, folded: string): boolean {
  return cuesIn(matcher, folded, name).some(({ start, end }) => start === name.start || end === name.end);
}

/** "Holm Paving's bid", "the Holm & Ek agreement". Other names before such a word may be its subject. */
function owners(names: readonly Name[], sentence: Span, { segmented: { folded, lexicon } }: Scope): Name[] {
  const { offers, agreements } = payeeWords(lexicon);
  return names.flatMap((name) => {
    const precedes = (words: PhraseMatcher<unknown>): boolean =>
      folded[name.end] === ' ' && longestAt(words, folded, name.end + 1, sentence.end) > name.end + 1;
    const text = sliceOf(folded, name);
    if (text.endsWith("'s") && precedes(offers)) return { ...name, end: name.end - "'s".length };
    return text.includes(' & ') && precedes(agreements) ? name : [];
  });
}

function markedNames(sentence: Span, place: Scope): Name[] {
  const { segmented } = place;
  const { folded, lexicon } = segmented;
  const isFollowed = ({ end }: Span): boolean => {
    // Finnish adds its endings after a colon: "Oy:n".
    const at = end + (/^(?::\p{L}{1,4})?,? /u.exec(folded.slice(end, end + 7))?.[0].length ?? 0);
    return at > end && longestAt(payeeWords(lexicon).follows, folded, at, sentence.end) > at;
  };
  const payers = new Set(cuesIn(payeeWords(lexicon).payers, folded, sentence).map(({ end }) => end + 1));
  const names = namesIn(sentence, segmented);
  const marked = names
    .filter((name) => (name.hasForm && !payers.has(name.start)) || isFollowed(name))
    .flatMap(({ start }) => nameAt({ ...sentence, start }, segmented) ?? []);
  return [...marked, ...owners(names, sentence, place)];
}

/** "to reject the bid from Holm Paving", unless another offer is accepted between the two. */
export function isRefused(name: Span, sentence: Span, { segmented: { folded, lexicon } }: Scope): boolean {
  const refusal = cuesIn(payeeWords(lexicon).refusing, folded, { start: sentence.start, end: name.start }).at(-1);
  if (!refusal) return false;
  const between = folded.slice(refusal.end, name.start);
  return !lexicon.language.general.and.some((word) => between.includes(` ${word} `));
}

/** False for a place, a fund, a date, the mover and the body itself. */
export function mayBePayee(name: Name, place: Scope): boolean {
  const { folded, lexicon } = place.segmented;
  const { notPayees, connectors, organisations } = payeeWords(lexicon);
  const isMainWord = (word: Span): boolean =>
    connectors.has(wordsOfName(folded.slice(word.end, name.end))[0] ?? '&') &&
    !name.hasForm &&
    !wholeIn(organisations, sliceOf(folded, word));
  const text = sliceOf(folded, name);
  return (
    /\p{L}.{0,3}\p{L}/u.test(text) &&
    !wordsOfName(text)
      .slice(0, 1)
      .some((word) => !name.hasForm && word in lexicon.language.general.numberWords) &&
    !lexicon.calendar.months.has(text) &&
    !cuesIn(notPayees, folded, name).some(isMainWord) &&
    !isOwnName(name, place)
  );
}

function isOwnName(name: Name, { segmented: { folded, lexicon }, context }: Scope): boolean {
  const { ownNames, forms } = payeeWords(lexicon);
  const words = wordsOfName(sliceOf(folded, name));
  const proper = words.filter((word) => !ownNames.has(word) && !forms.has(word));
  const own = [folded.slice(0, letterheadLength), ...context.bodies.map(fold)].flatMap(wordsOfName);
  // In the minutes of the City of Derby, "Derby City Council" is the body, and "Derby County Council" is not.
  return proper.length === 0 || words.every((word) => own.includes(word) || forms.has(word));
}

export function namesGrants(span: Span, { segmented: { folded, lexicon } }: Scope): boolean {
  return hasCue(payeeWords(lexicon).grants, folded, span);
}
