// Links the names that OCR has misread to the one person of the body who fits them.
//
//   Mre Ao Te Lindblooh → Anna T. Lindbloch
import { looksAlike, mayBeMisread } from '../misreadings.ts';
import { liesWithin, type NameForm, wordsOf } from '../name-forms.ts';
import { rules } from '../rules.ts';
import { add, type Draft, type Entry, formsOf } from './drafts.ts';
import { areNear } from './variants.ts';

export const misreadReason = 'misread in a scan, and only this person fits';

/** A name without the misread title before it and the specks after it. */
interface Parts {
  readonly given: readonly string[];
  readonly surname: string;
}

/** Letters of a word. Anything shorter is an initial, whose full stop may have been read as a letter. */
const minWord = 3;

const entriesOf = ({ entries }: Draft): Entry[] => entries.map(({ entry }) => entry);

/** The best attested people form the roster first. Each of the others joins one of them, or becomes a person too. */
export function mergeMisread(drafts: readonly Draft[]): readonly Draft[] {
  const isScanned = (draft: Draft): boolean => entriesOf(draft).every((entry) => entry.isScanned);
  const scanned = drafts.filter(isScanned);
  if (scanned.length === 0) return drafts;
  const names = new Map(drafts.map((draft) => [draft, formsOf(draft).flatMap(partsOf)]));
  const roster = new Set(drafts.filter((draft) => !isScanned(draft)));
  for (const draft of scanned.toSorted(byAttestation)) {
    const fitting = [...roster].filter(
      (known) =>
        names.get(draft)?.some((name) => names.get(known)?.some((other) => fits(name, other, draft, known))) &&
        !haveMet(draft, known) &&
        areNear(draft, known),
    );
    // A name that is printed once is no rival to a regular's, as it may be misread too.
    const hasRegular = fitting.some(({ meetings }) => meetings.size >= rules.series);
    const [only, second] = fitting.filter(({ meetings }) => !hasRegular || meetings.size > 1);
    if (only && !second) for (const entry of entriesOf(draft)) add(only, entry, misreadReason);
    else roster.add(draft);
  }
  return drafts.filter((draft) => roster.has(draft));
}

function byAttestation(one: Draft, other: Draft): number {
  const confidenceOf = (draft: Draft): number =>
    entriesOf(draft).reduce((best, { confidence = 0 }) => Math.max(best, confidence), 0);
  return other.meetings.size - one.meetings.size || confidenceOf(other) - confidenceOf(one);
}

/** A name in a vote may be that of an attendee, but two attendees or two voters of a meeting are two people. */
function haveMet(one: Draft, other: Draft): boolean {
  const placeOf = ({ meeting, mention }: Entry): string => `${meeting} ${mention ?? ''}`;
  const places = new Set(entriesOf(one).map(placeOf));
  return entriesOf(other).some((entry) => places.has(placeOf(entry)));
}

function partsOf(form: NameForm): Parts[] {
  const words = wordsOf(form).filter((word, at) => at > 0 || form.given.length === 0 || !isMisreadTitle(word));
  const last = words.findLastIndex((word) => !isInitial(word));
  // The word of "Ann H." is a given name.
  if (last < 0 || (last === 0 && words.length > 1)) return [];
  return [{ given: words.slice(0, last), surname: words[last] ?? '' }];
}

function fits(name: Parts, other: Parts, lesser: Draft, known: Draft): boolean {
  if (lesser.parties.size > 0 && known.parties.size > 0 && lesser.parties.isDisjointFrom(known.parties)) return false;
  // OCR repeats its look-alikes, but seldom another error.
  const isRare = lesser.meetings.size <= Math.max(1, rules.maxMisspellingRate * known.meetings.size);
  const haveGiven = name.given.length > 0 && other.given.length > 0;
  // Whom a correctly read surname stands for is decided with the other short names.
  if (!haveGiven) return name.surname !== other.surname && mayBeMisread(name.surname, other.surname, false);
  const isSupported = isRare && [name, other].every(({ given }) => given.join('').length > 1);
  return mayBeMisread(name.surname, other.surname, isSupported) && givenNamesFit(name.given, other.given, isRare);
}

const isInitial = ({ length }: string): boolean => length < minWord;

/** Either may have lost a name or an initial. Of two initials, one may be misread. */
function givenNamesFit(one: readonly string[], other: readonly string[], isRare: boolean): boolean {
  const [few = [], many = []] = [one, other].sort((left, right) => left.length - right.length);
  const isSame = (word: string, part: string): boolean => {
    if (isInitial(word) || isInitial(part)) return word[0] === part[0];
    return word === part || (isRare && !differInEnding(word, part) && mayBeMisread(word, part, true));
  };
  const [first = ''] = few;
  const at = many.findIndex((part) => isSame(first, part));
  // "A. Holm" may be "B. A. Holm", but "Ann Holm" is not.
  const mayFollow = many.slice(0, at).every(isInitial) && isInitial(first) === isInitial(many[at] ?? '');
  if (at >= 0 && (at === 0 || mayFollow) && liesWithin(few, many, isSame)) return true;
  if (!isRare || few.length < 2 || few.length !== many.length) return false;
  const [[word = '', part = ''] = [], second] = few
    .map((each, i) => [each, many[i] ?? ''] as const)
    .filter((pair) => !isSame(...pair));
  return !second && (isInitial(word) || isInitial(part)) && looksAlike(word.charAt(0), part.charAt(0));
}

/** "Maria" and "Mario", or "Daniel" and "Daniela", are two people more often than a misreading. */
function differInEnding(one: string, other: string): boolean {
  return one.replace(/[aeio]$/u, '') === other.replace(/[aeio]$/u, '');
}

/** "Mre", "Ire", "Dro": an abbreviation such as "Mr." or "Hr.", whose full stop was read as a letter. */
const isMisreadTitle = (word: string): boolean => /^[^aeou]{1,2}rs?[eos]?$/u.test(word);
