// Links the names that OCR has misread to the one person of the body who fits them.
//
//   Mre Ao Te Lindblooh → Anna T. Lindbloch
import { mayBeMisreadName } from '#extractors/text/misread-names.ts';
import { wordsOf } from '../name-forms.ts';
import { rules } from '../rules.ts';
import { add, type Draft, type Entry, entriesOf, formsOf } from './drafts.ts';
import { areNear } from './variants.ts';

export const misreadReason = 'misread in a scan, and only this person fits';

/** The best attested people form the roster first. Each of the others joins one of them, or becomes a person too. */
export function mergeMisread(drafts: readonly Draft[]): readonly Draft[] {
  const isScanned = (draft: Draft): boolean => entriesOf(draft).every((entry) => entry.isScanned);
  const scanned = drafts.filter(isScanned);
  if (scanned.length === 0) return drafts;
  const names = new Map(drafts.map((draft) => [draft, formsOf(draft).map(wordsOf)]));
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

function fits(name: readonly string[], other: readonly string[], lesser: Draft, known: Draft): boolean {
  if (lesser.parties.size > 0 && known.parties.size > 0 && lesser.parties.isDisjointFrom(known.parties)) return false;
  const isRare = lesser.meetings.size <= Math.max(1, rules.maxMisspellingRate * known.meetings.size);
  return mayBeMisreadName(name, other, isRare);
}
