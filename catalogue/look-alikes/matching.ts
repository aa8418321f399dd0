// Finds the places that resemble an example, and decides which of them are sure to need the same correction.

import type { Reading } from '#schemas/edits/look-alikes.ts';
import { attendeeTest, lineAround } from './attendees.ts';
import type { Example } from './examples.ts';
import { isInDoubt, type Place } from './facts.ts';
import { sameResultTest, subjectOf } from './motions.ts';
import type { Places } from './places.ts';
import { besideBlanks, fixedWords, similarityTo, wordsOf } from './wording.ts';

export interface Match extends Omit<Place, 'fact' | 'wording' | 'confidence' | 'isConfirmed' | 'setting'> {
  readonly subject?: string | undefined;
  readonly sure: boolean;
}

/** From this similarity, a place with another wording is listed, unticked. */
const minSimilarity = 0.6;
/** The most such places for one example, because each must be read. */
const maxSimilar = 50;
/** With fewer words, the meaning depends on the item: "Approved." may be the decision of another authority. */
const minWords = 4;
/** In these sections, the wording of a decision is only a proposal or a quotation. */
const undecidedSections: readonly unknown[] = ['proposal', 'recommendation', 'history'];
/** So many words open a decision, and say what its list of amounts is. */
const openingWords = 9;

/** With `isExact`, places that are merely similar are left out. Facts that a person has confirmed or corrected never match. */
export function matchesOf(example: Example, places: Places, isExact: boolean): Match[] {
  const { op, role, document } = example;
  const wording = places.wordingOf(example.text, document, role);
  if (fixedWords(wording).length === 0) return [];
  const same = places.withWording(role, wording);
  const facts = (isExact && role !== 'amount') || op === 'accept' ? same : places.facts(role);
  const candidates =
    op === 'add'
      ? places.unread(role, { ...example, wording }, isExact)
      : facts.filter((place) => !place.isConfirmed && needsChange(example, place));
  const titleOf = (place: Example | Place): string => places.wordingOf(place.title ?? '', place.document, 'heading');
  const openingOf = (place: Example | Place): string =>
    places
      .wordingOf(place.setting ?? '', place.document, role)
      .split(' ', openingWords)
      .join();
  // "Accepts these gifts: £60 from …" lists other givers each time, under the same title.
  const isInSameList = (place: Place): boolean =>
    besideBlanks(place.wording)[0] === besideBlanks(wording)[0] &&
    titleOf(place) === titleOf(example) &&
    openingOf(place) === openingOf(example);
  const isSame = (place: Place): boolean => place.wording === wording || (role === 'amount' && isInSameList(place));
  const isContradicted = (role === 'amount' ? facts : same).some(
    (place) => place.isConfirmed && isSame(place) && (op === 'delete' || !has(place, example.values)),
  );
  // A fact that was added without its result or outcome must not spread before it is complete.
  const isIncomplete =
    op === 'add' &&
    same.some(
      (place) =>
        place.document === document &&
        place.isConfirmed &&
        (place.before.result === null || place.before.outcome === 'unknown'),
    );
  const needsTitle = fixedWords(wording).length < minWords && op !== 'accept' && role !== 'heading';
  const hasSameResult = role === 'decision' && op !== 'delete' ? sameResultTest(example, same, places) : () => true;
  const fits =
    role === 'attendee'
      ? attendeeTest(example, places)
      : (place: Place) => (!needsTitle || titleOf(place) === titleOf(example)) && hasSameResult(place);
  const similarity = similarityTo(wording);
  const similar = (isExact ? [] : candidates)
    .map((place) => ({ place, score: similarity(place.wording) }))
    .filter(({ place, score }) => score >= minSimilarity && !isSame(place))
    .sort((a, b) => b.score - a.score);
  return [...candidates.filter(isSame), ...similar.slice(0, maxSimilar).map(({ place }) => place)].map((place) => ({
    ...place,
    title: role === 'attendee' || role === 'vote' ? lineAround(place, places) : place.title,
    subject: role === 'decision' ? subjectOf(place, places) : undefined,
    sure: !isContradicted && !isIncomplete && isSame(place) && isSameCase(example, place) && fits(place),
  }));
}

const fieldsOf = (values: Reading): (keyof Reading)[] => Object.keys(values) as (keyof Reading)[];

const has = ({ before }: Place, values: Reading, fields = fieldsOf(values)): boolean =>
  fields.every((field) => before[field] === values[field]);

function needsChange({ op, role, before, values }: Example, place: Place): boolean {
  if (op === 'accept') return isInDoubt(place) && has(place, before);
  return op === 'delete' || !has(place, values) || (role === 'amount' && isInDoubt(place));
}

/** Whether the same wording is enough. It is not if the right reading depends on something else in each meeting. */
function isSameCase({ op, role, text, before, values, setting = null }: Example, place: Place): boolean {
  if (op === 'delete') return true;
  // "5–2" and "2–5" have one wording.
  if (op !== 'accept' && values.result && wordsOf(text).join() !== wordsOf(place.text).join()) return false;
  if (op === 'add') return !undecidedSections.includes(place.setting);
  if (role === 'amount') return true;
  return has(place, before, fieldsOf(values)) && place.setting === setting;
}
