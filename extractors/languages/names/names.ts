// Parses a list of people into one entry per person: the name and what is printed with it.
//
//   Mr B C Holm, OBE (Chairman); HANSEN, Peter (A); Lori Dam – representing Acme, alternate for Bo Ek

import { fold } from '#extractors/text/folding.ts';
import { nameSuffixes } from '#extractors/text/international.ts';
import { isInvertedInitials, isSuffix } from '#extractors/text/name-suffixes.ts';
import { type Span, spanKey } from '#extractors/text/span.ts';
import { type Lexicon, perLexicon } from '../lexicon.ts';
import { type Draft, draftsOf } from './name-drafts.ts';
import { withWholeNames } from './name-joins.ts';
import { piecesIn } from './name-pieces.ts';
import { readingOf } from './name-readings.ts';
import { initialsAfter } from './name-shape.ts';
import { nameWordsOf } from './name-words.ts';
import type { Reading } from './reading.ts';

/** One person as printed. */
export interface NameSpan {
  /** Without titles, honours, party, contact data; surname first is turned round. */
  readonly name: string;
  /** The name as printed. */
  readonly nameSpan: Span;
  /** All that is printed of the person here. */
  readonly span: Span;
  /** Offices, titles and forms of address before and after the name. */
  readonly titles: readonly Span[];
  /** Brackets and clauses that are neither title nor party. */
  readonly remarks: readonly Span[];
  readonly party: string | null;
  /** The person's affiliation. */
  readonly organization: string | null;
  /** `AQD`, where printed with the name. */
  readonly initials: string | null;
  /** Set for the first of a couple, whose name is completed by words that are printed with the second. */
  readonly sharesName?: true;
}

/** A stretch of a list: a person, a word for "none", a group or number of people (`aside`), a title without a name, other text. */
export type ListPart =
  | { readonly kind: 'person'; readonly person: NameSpan }
  | { readonly kind: 'none' | 'aside' | 'title'; readonly span: Span }
  /** `glued`: it follows a name without a separator. */
  | { readonly kind: 'other'; readonly span: Span; readonly glued: boolean };

/** Given a span that holds a list of people, returns the people, in printed order. */
export function namesIn(text: string, span: Span, lexicon: Lexicon): NameSpan[] {
  return peopleOf(listParts(text, span, lexicon));
}

export function peopleOf(parts: readonly ListPart[]): NameSpan[] {
  return parts.flatMap((part) => (part.kind === 'person' ? [part.person] : []));
}

/** Caches the lists of the last document by lexicon, because several rules read them. */
const latest = perLexicon(() => ({ text: '', lists: new Map<number, readonly ListPart[]>() }));

/** Includes the text between the people, so that a caller can distinguish a list from prose. */
export function listParts(text: string, span: Span, lexicon: Lexicon): readonly ListPart[] {
  const kept = latest(lexicon);
  if (kept.text !== text) {
    kept.text = text;
    kept.lists.clear();
  }
  const place = spanKey(span);
  const before = kept.lists.get(place);
  if (before) return before;
  const parts = partsAt(text.slice(span.start, span.end), span.start, lexicon);
  kept.lists.set(place, parts);
  return parts;
}

/** The parts of a text that is a list, or may be one, and that begins at `offset` of its document. */
export function partsAt(text: string, offset: number, lexicon: Lexicon): ListPart[] {
  const folded = fold(text);
  const words = nameWordsOf(lexicon);
  const pieces = piecesIn(text, folded, { start: 0, end: text.length }, words);
  const readings = pieces.map((piece) => readingOf(text, folded, piece, words));
  return draftsOf(text, withWholeNames(text, parted(text, readings)), words).map((part) =>
    movedPart(part.kind === 'person' ? { kind: 'person', person: finished(part.person) } : part, offset),
  );
}

function movedPart(part: ListPart, by: number): ListPart {
  if (part.kind === 'person') return { kind: 'person', person: movedPerson(part.person, by) };
  return { ...part, span: moved(part.span, by) };
}

const movedPerson = (person: NameSpan, by: number): NameSpan => ({
  ...person,
  nameSpan: moved(person.nameSpan, by),
  span: moved(person.span, by),
  titles: person.titles.map((title) => moved(title, by)),
  remarks: person.remarks.map((remark) => moved(remark, by)),
});

const moved = ({ start, end }: Span, by: number): Span => ({ start: start + by, end: end + by });

/** Dashes separate people in a list with this many names, which are most of its pieces, and no other separators. */
const dashedNames = 3;
const dashedSurnames = 5;
const mostOfList = 0.7;

/** `Anna Holm - Bo Ek - Ida-Bo Lund - Ida Dam`: among full names, a single word is the second half of a surname. */
function parted(text: string, readings: readonly Reading[]): readonly Reading[] {
  if (readings.length < dashedNames) return readings;
  const isFull = ({ kind, piece }: Reading) => kind === 'name' && /\S\s+\S/u.test(text.slice(piece.start, piece.end));
  // "Mmes et MM." may open the list, and "and" or a remark may close it.
  const first = readings.findIndex(({ kind }) => kind === 'name');
  const isDashed = readings.every(
    ({ kind, piece: { before } }, i) =>
      i <= first || before === 'dash' || ((before === 'and' || kind !== 'name') && i === readings.length - 1),
  );
  const areMost = ({ length }: readonly Reading[], min: number): boolean =>
    length >= Math.max(min, mostOfList * (readings.length - first));
  const areFull = areMost(readings.filter(isFull), dashedNames);
  const areSurnames =
    !areFull &&
    areMost(
      readings.filter(({ kind }) => kind === 'name'),
      dashedSurnames,
    );
  if (!isDashed || !(areFull || areSurnames)) return readings;
  return readings.map((reading) => {
    const { piece, kind } = reading;
    const isPerson = isFull(reading) || kind === 'other' || (areSurnames && kind === 'name');
    const before = isPerson && piece.before === 'dash' ? 'strong' : piece.before;
    const parted = { ...piece, before } as const;
    return reading.kind === 'other' && nameLike.test(text.slice(piece.start, piece.end))
      ? { kind: 'name', piece: parted, prefixes: [], name: { start: piece.start, end: piece.end }, rest: null }
      : { ...reading, piece: parted };
  });
}

/** Two or three words with capitals: a common word may be a surname. */
const nameLike = /^\p{Lu}[\p{L}'’-]{1,30}(?:\s\p{Lu}[\p{L}'’-]{1,30}){1,2}$/u;

function finished(draft: Draft): NameSpan {
  const { start, end, name, nameSpan, titles, remarks, party, organization, initials } = draft;
  const joined = name.includes('- ') ? name.replaceAll(/(?<=\p{L})- (?=\p{Lu})/gu, '-') : name;
  const bare = joined.replace(/^["“”‘'*]{1,3}|["”*,]{1,3}$/gu, '');
  const last = () => bare.slice(bare.lastIndexOf(' ') + 1).toLowerCase();
  const stopped = bare.endsWith('.') && /\p{Ll}\.$/u.test(bare) && !nameSuffixes.has(last());
  const [surname, given = ''] = bare.split(', ');
  const ordered = isInvertedInitials(given) ? `${given} ${surname}` : bare;
  const clean = stopped ? ordered.slice(0, -1) : ordered;
  const own = initialsAfter(clean);
  const named = own ? { name: clean.slice(0, -own.length - 1), initials: own } : { name: clean, initials };
  return { ...named, nameSpan, span: { start, end }, titles, remarks, party, organization };
}

/** One person from a surname and the given names in the next cell or after a comma; null if they are not so printed. */
export function surnameFirst(text: string, surname: NameSpan, given: NameSpan): NameSpan | null {
  const [first = surname, second = given] = [surname, given].sort((a, b) => a.span.start - b.span.start);
  return /^(?:, ?|\t)$/u.test(text.slice(first.nameSpan.end, second.span.start)) ? wholeName(surname, given) : null;
}

/** Null if the given name is an acronym, such as a party. */
export function wholeName(surname: NameSpan, given: NameSpan): NameSpan | null {
  const [first, second] = surname.span.start < given.span.start ? [surname, given] : [given, surname];
  if (/^\p{Lu}{2,8}$/u.test(given.name) && /\p{Ll}/u.test(surname.name)) return null;
  // "Holm, Per, Jr."
  const [, front = given.name, suffix = ''] = /^(.{1,60}), (\p{L}{2,6}\.?)$/u.exec(given.name) ?? [];
  return {
    ...second,
    name: isSuffix(suffix) ? `${front} ${surname.name}, ${suffix}` : `${given.name} ${surname.name}`,
    nameSpan: { start: first.nameSpan.start, end: second.nameSpan.end },
    span: { start: Math.min(first.span.start, first.nameSpan.start), end: second.span.end },
    titles: [...first.titles, ...second.titles],
  };
}
