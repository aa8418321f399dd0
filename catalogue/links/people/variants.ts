// Merges the spellings of one name: another order, an omitted part, a nickname or a wrong letter.
import {
  abbreviates,
  fullness,
  isClipped,
  isMistyped,
  isOneMisread,
  isRespelled,
  isTransposed,
  nameForm,
  omitsPart,
  wordsOf,
} from '../name-forms.ts';
import { rules } from '../rules.ts';
import { add, type Draft, type Entry, entriesOf, indexByWord } from './drafts.ts';
import { daysAround, distance, periodOf } from './periods.ts';

type Rule = (lesser: Draft, known: Draft) => boolean;

/** Takes drafts whose names are equally full, and the entries of each meeting. Returns the drafts that remain. */
export function mergeVariants(drafts: readonly Draft[], byMeeting: ReadonlyMap<string, readonly Entry[]>): Draft[] {
  const sharesColleagues = colleagueTest(byMeeting);
  const steps: [Rule, string][] = [
    [(a, b) => isReordered(a, b) && (shareParty(a, b) || lackParty(a, b)), 'surname first'],
    [(a, b) => isShortened(a, b) && shareParty(a, b), 'middle name left out, same party'],
    [
      (a, b) => isMisspelled(a, b) && isRare(a, b) && shareParty(a, b) && areNear(a, b),
      'one letter misread, same party and term',
    ],
    [
      (a, b) => isSimilar(a, b) && lackParty(a, b) && areNear(a, b) && sharesColleagues(a, b),
      'similar name, same colleagues and term',
    ],
  ];
  const remaining = new Set(drafts);
  // One merge can resolve another ambiguity.
  for (const [rule, reason] of steps) while (mergeOnce(remaining, rule, reason));
  return [...remaining];
}

/** Merges each draft that matches exactly one other. A name that is printed once is no rival to a regular's. */
function mergeOnce(drafts: Set<Draft>, isSame: Rule, reason: string): boolean {
  const near = indexByWord(drafts);
  const byInitial = Map.groupBy(drafts, ({ form }) => (fullness(form) < 2 ? form.family[0] : null));
  const before = drafts.size;
  for (const draft of [...drafts]) {
    // A mistyped short name has no word in common with the right one.
    const others = fullness(draft.form) < 2 ? (byInitial.get(draft.form.family[0]) ?? []) : near(draft.form);
    const fitting = others.filter(
      (other) => other !== draft && drafts.has(other) && isSame(draft, other) && neverMet(draft, other),
    );
    const hasRegular = fitting.some(({ meetings }) => meetings.size >= rules.series);
    const [only, second] = fitting.filter(({ meetings }) => !hasRegular || meetings.size > 1);
    if (only === undefined || second !== undefined) continue;
    for (const { entry } of draft.entries) add(only, entry, reason);
    drafts.delete(draft);
  }
  return drafts.size < before;
}

/** "HOLM Anna" and "Anna Holm". The rarer order is the lesser one. */
function isReordered(lesser: Draft, known: Draft): boolean {
  const [name, other] = [lesser.form.key, known.form.key];
  return (
    name !== other &&
    name.length === other.length &&
    ` ${name} ${name} `.includes(` ${other} `) &&
    lesser.entries.length <= known.entries.length
  );
}

function isShortened({ form: short }: Draft, { form: full }: Draft): boolean {
  if (short.key.length >= full.key.length || fullness(short) === 0) return false;
  return abbreviates(short, full) || (fullness(short) === 2 && (omitsPart(short, full) || isClipped(short, full)));
}

function isMisspelled({ form: one }: Draft, { form: other }: Draft): boolean {
  return (
    isOneMisread(wordsOf(one), wordsOf(other)) ||
    isRespelled(one, other) ||
    isMistyped(one, other) ||
    isTransposed(one, other)
  );
}

function isSimilar(lesser: Draft, known: Draft): boolean {
  if (isShortened(lesser, known)) return true;
  if (lesser.form.key === known.form.key) return false;
  if (isRespelled(lesser.form, known.form) || isTransposed(lesser.form, known.form))
    return lesser.entries.length <= known.entries.length;
  if (isMistyped(lesser.form, known.form) && (isRare(lesser, known) || alternates(lesser, known))) return true;
  return lesser.entries.length < known.entries.length && isOneMisread(wordsOf(lesser.form), wordsOf(known.form));
}

function isRare(lesser: Draft, known: Draft): boolean {
  return (
    known.entries.length >= rules.minCorrectSpellings &&
    lesser.entries.length <= Math.max(1, rules.maxMisspellingRate * known.entries.length)
  );
}

const undated = periodOf([]);

/** The rarer of two full names is printed in the midst of the other's term, so both fill one seat. */
function alternates(lesser: Draft, known: Draft): boolean {
  const [own, other] = [lesser.period ?? undated, known.period ?? undated];
  const isWithin = own.first < other.last && other.first < own.last;
  return isWithin && fullness(lesser.form) === 2 && lesser.entries.length < known.entries.length;
}

/** Two regulars who are listed together only once are taken to be a slip of that list. */
function neverMet(one: Draft, other: Draft): boolean {
  const areRegulars = Math.min(one.meetings.size, other.meetings.size) > rules.series;
  return one.meetings.intersection(other.meetings).size <= Number(areRegulars);
}

const shareParty: Rule = (one, other) => !one.parties.isDisjointFrom(other.parties);
const lackParty: Rule = (one, other) => one.parties.size === 0 || other.parties.size === 0;

export function areNear(one: Draft, other: Draft): boolean {
  return one.period !== null && other.period !== null && distance(one.period, other.period) <= daysAround;
}

/** Where no party is printed, shared colleagues take its place. */
function colleagueTest(byMeeting: ReadonlyMap<string, readonly Entry[]>): Rule {
  const cache = new WeakMap<Draft, Set<string>>();
  const colleaguesOf = (draft: Draft): Set<string> => {
    const known = cache.get(draft);
    if (known) return known;
    const [own, names] = [new Set(entriesOf(draft)), new Set<string>()];
    for (const meeting of draft.meetings)
      for (const entry of byMeeting.get(meeting) ?? [])
        if (!own.has(entry)) names.add(nameForm(entry.name)?.family ?? entry.name);
    cache.set(draft, names);
    return names;
  };
  return (one, other) => colleaguesOf(one).intersection(colleaguesOf(other)).size >= rules.sharedColleagues;
}
