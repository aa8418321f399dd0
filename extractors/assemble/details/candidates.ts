// Finds the candidates that a sentence names, each with an office.
import { isOldText } from '#extractors/languages/old-spelling.ts';
import { overlaps, type Span, sliceOf } from '#extractors/text/span.ts';
import { areListed, endWithSuffix, followsArticle, type Name, namesIn, wordBefore } from './names.ts';
import { labelOf, officeCues, officeFor } from './offices.ts';
import { isParty } from './parties.ts';
import type { Place } from './place.ts';
import { cuesIn, detailWords, hasCue } from './words.ts';

export interface Candidate {
  readonly name: Name;
  /** Null if it is not printed, and is not that of the item's title either. */
  readonly office: Span | null | undefined;
}

/** Between a single unknown word and the words that elect or nominate it: at most two other words. */
const nearCue = /^[,:]? (?:\p{L}{1,14} ){0,2}$/u;
/** Characters between a name and the words that give its part: ": ". */
const maxGap = 3;

export function bracketsIn({ start, end }: Span, folded: string): Span[] {
  return Array.from(folded.slice(start, end).matchAll(/\([^()]{1,200}(?:\)|$)/gu), ({ 0: all, index }) => ({
    start: start + index,
    end: start + index + all.length,
  }));
}

export function candidatesAt(sentence: Span, place: Place): Candidate[] {
  const { folded, lexicon } = place.segmented;
  const { electing, nominating, othersAfter } = detailWords(lexicon);
  const label = labelOf(sentence, place);
  const cues = [electing, nominating, othersAfter].flatMap((matcher) => cuesIn(matcher, folded, sentence));
  const skipped = [...officeCues(sentence, place), ...(label ? [label] : []), ...bracketsIn(sentence, folded), ...cues];
  const printed = namesIn(sentence, skipped, place);
  const all = personal(
    printed.filter((name, i) => !isResidence(name, printed[i - 1], printed[i + 1], place)),
    sentence,
    place,
  );
  const names = withoutOthers(all, sentence, place);
  return clausesOf(sentence, names, place).flatMap(({ isAdded, ...clause }, i) => {
    const own = names.filter((name) => overlaps(name, clause));
    const officeOf = officeFor(clause, own, all, place);
    return own.map((name) => ({ name, office: (i === 0 && label) || officeOf(name) || (isAdded ? null : label) }));
  });
}

/**
 * An office belongs to the names of its own clause. Another begins at "with", or after the verb of the one before.
 *
 *   Bo Ek was re-elected | with Ida Lund as deputy.      Bo Ek was re-elected, | and Ida Lund became secretary.
 */
function clausesOf(sentence: Span, names: readonly Name[], place: Place): (Span & { readonly isAdded?: boolean })[] {
  const { folded, lexicon } = place.segmented;
  const { electing, accompanying } = detailWords(lexicon);
  const { general, presence } = lexicon.language;
  const cuts = names.slice(1).flatMap((name, i) => {
    const between = { start: names[i]?.end ?? sentence.start, end: name.from };
    const word = wordBefore(name, folded);
    const isAdded = cuesIn(accompanying, folded, between).some(({ end }) => end === name.from - 1);
    const isJoined = presence.alongWith.some((words) => sliceOf(folded, between).endsWith(words));
    const isLinked =
      [...general.and, ...presence.but].includes(word) || /[,;] $/u.test(folded.slice(between.start, name.from));
    const verbs = cuesIn(electing, folded, between).filter(
      (cue) => !bracketsIn(between, folded).some((each) => overlaps(each, cue)),
    );
    const hasOffice = officeCues({ start: name.end, end: sentence.end }, place).length > 0;
    return (isAdded && !isJoined) || (isLinked && verbs.length > 0 && hasOffice) ? { start: name.from, isAdded } : [];
  });
  return [{ start: sentence.start }, ...cuts].map((clause, i) => ({ ...clause, end: cuts[i]?.start ?? sentence.end }));
}

/** "Gdr. Ole Holm, Ringby og Bo Ek, Øster Ringby": old minutes give each person's village. */
function isResidence(name: Name, previous: Name | undefined, next: Name | undefined, place: Place): boolean {
  const { layout, folded, lexicon } = place.segmented;
  if (!previous || name.isPerson || !/^,\s?$/u.test(layout.text.slice(previous.end, name.start))) return false;
  const hasOccupation = hasCue(detailWords(lexicon).occupations, folded, { start: previous.from, end: previous.start });
  if (!hasOccupation && !(previous.text.includes(' ') && isOldText(layout.text, lexicon))) return false;
  const listed = next && areListed(name, next, place) ? next : undefined;
  // Several single words in a row are surnames.
  if (!name.text.includes(' ')) return !listed || listed.isPerson || listed.text.includes(' ');
  // A list of people ends with "and", not with a comma.
  return hasOccupation && !listed && !name.text.includes('.');
}

/** Leaves out the unknown capitals that more likely name a place, an institution or a thing. */
function personal(names: readonly Name[], sentence: Span, place: Place): Name[] {
  const { layout, folded, lexicon } = place.segmented;
  const { electing, nominating } = detailWords(lexicon);
  const cues = [electing, nominating].flatMap((matcher) => cuesIn(matcher, folded, sentence));
  const offices = officeCues(sentence, place);
  const isFull = (name: Name): boolean => name.isPerson || /[ .]/u.test(name.text);
  const isObject = (name: Name): boolean =>
    !name.isPerson && lexicon.language.details.prepositions.includes(wordBefore(name, folded));
  return names.filter((name, i) => {
    if (name.isPerson) return name.text.length > 1;
    if (followsArticle(name, place) || isParty(name.text, place) || (isObject(name) && (i > 0 || !isFull(name))))
      return false;
    if (isFull(name)) return true;
    // "Valg af dirigent: Alma"
    if (place.decision.outcome === 'elected' && place.decision.text.replace(/\.$/u, '') === name.text)
      return officeCues(place.segment.title, place).length > 0;
    const [previous, next] = [names[i - 1], names[i + 1]];
    const isListed =
      (previous && !isObject(previous) && areListed(previous, name, place)) || (next && areListed(name, next, place));
    if (name.text.length < 2 || /^(?:\s?[:\d]| \p{Lu})/u.test(layout.text.slice(name.end, name.end + 2))) return false;
    // "46 Ja-Stimmen"
    if (/\d $/u.test(folded.slice(name.start - 2, name.start))) return false;
    const isNear = cues.some(
      ({ start, end }) => nearCue.test(folded.slice(name.end, start)) || /^:? $/u.test(folded.slice(end, name.start)),
    );
    const hasOffice = offices.some(
      ({ start, end }) =>
        /^(?::|\s[-–])\s$/u.test(folded.slice(end, name.start)) || folded.slice(name.end, start) === ' (',
    );
    const isAlone = name.start === sentence.start && sentence.end - name.end <= 1;
    return isListed || hasOffice || isAlone || (isNear && !names.some(isFull));
  });
}

/** Leaves out movers, seconders, predecessors and the like. */
function withoutOthers(names: readonly Name[], sentence: Span, place: Place): Name[] {
  const { folded, lexicon } = place.segmented;
  const words = detailWords(lexicon);
  const leads = new Set(cuesIn(words.othersAfter, folded, sentence));
  const offices = officeCues(sentence, place);
  // In "Ek appointed clerk", Ek is the clerk.
  const isPassive = (verb: Span): boolean =>
    hasCue(words.electing, folded, verb) &&
    offices.some(
      ({ start, end }) => start === verb.end + 1 && !names.some((name) => name.from <= end + 2 && name.end > end),
    );
  const verbs = cuesIn(words.othersBefore, folded, sentence).filter((verb) => !isPassive(verb));
  const others = new Set<Name>();
  for (const [i, name] of names.entries()) {
    const previous = names[i - 1];
    const isLed = [...leads].some(({ end }) => end <= name.start && name.from - end <= maxGap);
    const follows = previous && others.has(previous) && areListed(previous, name, place);
    const verb = verbs.find(
      ({ start }) =>
        start >= name.end && /^(?:\s?\([^()]{0,40}\))?\s{1,2}$/u.test(folded.slice(endWithSuffix(name, folded), start)),
    );
    const lead = verb && [...leads].find(({ start }) => start === verb.start);
    // "Ek proposed Lund" names a mover and a candidate; "Lund, proposed by Ek" and "proposed Ek seconded Holm" do not.
    const acts = !isLed && verb && (!lead || lead.end <= verb.end + 1);
    const startsClause = /^ \p{L}/u.test(folded.slice(name.end, Math.min(name.end + 2, sentence.end)));
    if (acts && lead) leads.delete(lead);
    if (isLed || acts || (follows && !(startsClause && folded.slice(previous.end, name.from).includes(','))))
      others.add(name);
  }
  return names.filter((name) => !others.has(name));
}
