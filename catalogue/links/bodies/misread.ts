// Gives the meetings whose organization or body OCR has misread the spelling that the archive prints more often.
//
//   Harbour Beard, Harb0ur Board, HarbourBoard → Harbour Board
import { mayBeMisread } from '#extractors/text/misreadings.ts';
import { nameWords } from '../names.ts';
import { rules } from '../rules.ts';
import type { Signature } from '../signature.ts';
import { evidenceOf, sampleOf } from './evidence.ts';
import { namesBody } from './name-similarity.ts';
import { differBySlip } from './slips.ts';
import type { EditsOf } from './volumes.ts';

type Field = 'organization' | 'body';

interface Spelling {
  readonly printed: string;
  readonly words: readonly string[];
  readonly meetings: readonly Signature[];
}

/** Returns copies of the meetings that change. A spelling to which other edits apply is kept. */
export function respelled(meetings: readonly Signature[], field: Field, editsOf: EditsOf): readonly Signature[] {
  const mayChange = (meeting: Signature): boolean => meeting.hasScannedHeader && !meeting.supplied[field];
  if (!meetings.some(mayChange)) return meetings;
  const right: Spelling[] = [];
  const changes = new Map<Signature, string>();
  for (const spelling of spellingsOf(meetings, field)) {
    const isScanned = spelling.meetings.every(mayChange);
    const [only, second] = isScanned ? right.filter((other) => isMisreadingOf(spelling, other)) : [];
    if (only && !second && editsOf(only.meetings) === editsOf(spelling.meetings))
      for (const meeting of spelling.meetings) changes.set(meeting, only.printed);
    else right.push(spelling);
  }
  return meetings.map((meeting) => (changes.has(meeting) ? { ...meeting, [field]: changes.get(meeting) } : meeting));
}

/** Without a body's name that is printed once, beside a more frequent or likelier one that differs by a slip. */
export function withoutSlips(meetings: readonly Signature[]): readonly Signature[] {
  const spellings = spellingsOf(meetings, 'body');
  const isBetter = (one: Spelling, slip: string): boolean =>
    (Number(namesBody(one.printed)) - Number(namesBody(slip)) ||
      one.meetings.length - 1 ||
      one.printed.length - slip.length) > 0;
  const slips = spellings.flatMap(({ printed, meetings: [only, second] }) =>
    !second && spellings.some((other) => isBetter(other, printed) && differBySlip(other.printed, printed)) ? only : [],
  );
  return meetings.filter((meeting) => meeting.isBodyConfirmed || !slips.includes(meeting));
}

/** Those of text files first, and then the most frequent. */
function spellingsOf(meetings: readonly Signature[], field: Field): Spelling[] {
  const groups = Map.groupBy(meetings, (meeting) => nameWords(meeting[field] ?? '').join(' '));
  groups.delete('');
  const isTyped = (spelling: Spelling): number => Number(spelling.meetings.some((one) => !one.hasScannedHeader));
  return Array.from(groups, ([key, same]) => ({
    printed: same[0]?.[field] ?? '',
    words: key.split(' '),
    meetings: same,
  })).sort((one, other) => isTyped(other) - isTyped(one) || other.meetings.length - one.meetings.length);
}

/** Neighbours may have names that look alike. They print them regularly, have other members, or meet on one day. */
function isMisreadingOf(spelling: Spelling, usual: Spelling): boolean {
  const isRare = spelling.meetings.length <= Math.max(rules.rareName, rules.outvotedPart * usual.meetings.length);
  if (!isRare || !wordsFit(spelling.words, usual.words, true)) return false;
  const dates = new Set(usual.meetings.flatMap(({ date }) => date ?? []));
  if (spelling.meetings.some(({ date }) => dates.has(date ?? ''))) return false;
  const evidence = sampleOf(spelling.meetings).flatMap((one) =>
    sampleOf(usual.meetings).map((other) => evidenceOf(one, other)),
  );
  if (evidence.some(({ sharesMembers }) => sharesMembers)) return true;
  return wordsFit(spelling.words, usual.words, false) && evidence.some(({ sameTemplate }) => sameTemplate);
}

/** "Ward 1" is not "Ward 7", nor "Ward II" "Ward III". */
const isLabel = (word: string): boolean => /^(?:.|\d{1,6}\p{L}{0,2}|[ivx]{1,5})$/u.test(word);

function wordsFit(one: readonly string[], other: readonly string[], isSupported: boolean): boolean {
  if (one.filter(isLabel).join() !== other.filter(isLabel).join()) return false;
  if (one.length !== other.length) return mayBeMisread(one.join(''), other.join(''), false);
  return one.every((word, at) => mayBeMisread(word, other[at] ?? '', isSupported));
}
