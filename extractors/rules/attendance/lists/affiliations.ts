// Detects lists with one person and an affiliation per line.
//
//   Ann Holm, Harbour Club        Ann Holm, Bo Ek,       ← a list over wrapped lines is none of these
//   Bo Ek, Mikado                 Carla Dam
import { sameSpan } from '#extractors/annotations/spans.ts';
import { attendanceThresholds as t } from '#extractors/languages/attendance/thresholds.ts';
import type { Lexicon } from '#extractors/languages/lexicon.ts';
import { type ListPart, listParts, type NameSpan } from '#extractors/languages/names/names.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { Chunk } from '../chunks/chunks.ts';
import { endsEntry, linesOf } from './entries.ts';

/** Given chunks in reading order, returns those in which each line names a person and an affiliation. */
export function affiliatedChunks(chunks: readonly Chunk[], segmented: Segmented): ReadonlySet<Chunk> {
  const runs: Chunk[][] = [];
  let known: ReadonlySet<string> | null = null;
  const isPlace = (name: string) => {
    known ??= repeatedAffiliations(chunks, segmented);
    return known.has(name);
  };
  let before: Chunk | undefined;
  for (const chunk of chunks) {
    const isLine = isAffiliated(chunk, isPlace, segmented);
    if (isLine && before && chunk.label === null) runs.at(-1)?.push(chunk);
    else if (isLine) runs.push([chunk]);
    if (isLine || !(isNote(chunk, segmented) || isBareLabel(chunk))) before = isLine ? chunk : undefined;
  }
  return new Set(runs.filter((run) => isRow(run, isPlace, segmented)).flat());
}

/** Whether a name is a place or organisation. Evaluated lazily, because it parses all lists. */
type PlaceTest = (name: string) => boolean;

/** A group heading between two such lines. */
const isBareLabel = ({ label, value }: Chunk): boolean => label?.kind === 'list' && value.end <= value.start + 1;

/** `- Chair -`, `(from item 5)`: about the person above. */
function isNote({ labelSpan, value }: Chunk, { layout: { text } }: Segmented): boolean {
  return /^(?:[-–—]\s|\()/u.test(sliceOf(text, { start: labelSpan?.start ?? value.start, end: value.end }));
}

/**
 * Text that follows several different names is a place or organisation, even if it resembles a name: `Ann
 * Holm, Port Ellis`. So is text without a title after a name with one, if its last word recurs: `Cr Ek, North Ward`.
 */
function repeatedAffiliations(chunks: readonly Chunk[], { layout, lexicon }: Segmented): ReadonlySet<string> {
  const seen = new Map<string, { name: string; after: string }>();
  const repeated = new Set<string>();
  for (const { value, zone } of chunks) {
    if (zone.block.lines.length > 1) continue;
    const [first, second, third] = listParts(layout.text, value, lexicon);
    if (first?.kind !== 'person' || second?.kind !== 'person' || third) continue;
    const [name, after] = [first.person.name, second.person.name];
    const isUnlike = first.person.titles.length > 0 && second.person.titles.length === 0;
    for (const key of isUnlike ? [after, after.slice(after.lastIndexOf(' ') + 1)] : [after]) {
      const other = seen.get(key);
      if (other && other.name !== name) repeated.add(after).add(other.after);
      seen.set(key, { name, after });
    }
  }
  return repeated;
}

/** Either enough lines, most with an affiliation, or a known place on every line. */
function isRow(run: readonly Chunk[], isPlace: PlaceTest, segmented: Segmented): boolean {
  const lines = run.flatMap((chunk) => partsByLine(chunk, segmented));
  if (lines.every(([, second]) => second?.kind === 'person' && isPlace(second.person.name))) return true;
  const isTwoNames = ([, second]: readonly ListPart[]): boolean =>
    second?.kind === 'person' && isFullName(second) && !isPlace(second.person.name);
  const isTitled = ([first]: readonly ListPart[]): boolean =>
    first?.kind === 'person' && first.person.nameSpan.end < first.person.span.end;
  const plain = lines.filter(
    (line) => !isTwoNames(line) && (line.length > 1 || (isTitled(line) && lines.some(isTwoNames))),
  );
  return lines.length >= t.minAffiliated && plain.length > lines.length / 2;
}

function partsByLine({ zone, value }: Chunk, { layout, lexicon }: Segmented): (readonly ListPart[])[] {
  return linesOf(zone.block.lines, value).map((line) => listParts(layout.text, line, lexicon));
}

/** Each line has a full name and at most one further part, which is no name with a title or party. */
function isAffiliated(chunk: Chunk, isPlace: PlaceTest, segmented: Segmented): boolean {
  const { text } = segmented.layout;
  const lines = linesOf(chunk.zone.block.lines, chunk.value);
  if (lines.length === 0 || !lines.every((line) => endsEntry(text, line))) return false;
  return lines.every((line) => {
    const [first, second, ...more] = listParts(text, line, segmented.lexicon);
    const third = more.length === 1 && isBody(text, second, more[0]) ? undefined : more[0];
    if (!isFullName(first) || third !== undefined || second?.kind === 'none') return false;
    return (
      second?.kind !== 'person' ||
      !isFullName(second) ||
      isPlace(second.person.name) ||
      (text[second.person.span.start - 2] === ',' && sameSpan(second.person.span, second.person.nameSpan))
    );
  });
}

/** `Ann Holm, Roads and Parks`: single words with nothing but "and" between them, after a full name. */
function isBody(text: string, one: ListPart | undefined, other: ListPart | undefined): boolean {
  if (one?.kind !== 'person' || other?.kind !== 'person' || isFullName(one) || isFullName(other)) return false;
  return /^\s\p{Ll}{1,3}\s$/u.test(text.slice(one.person.span.end, other.person.span.start));
}

function isFullName(part: ListPart | undefined): boolean {
  return part?.kind === 'person' && part.person.name.includes(' ');
}

/** The people of such a chunk's value. */
export function affiliatedIn(text: string, chunk: Chunk, lexicon: Lexicon): ListPart[] {
  return linesOf(chunk.zone.block.lines, chunk.value).flatMap((line) =>
    affiliated(text, listParts(text, line, lexicon)),
  );
}

function affiliated(text: string, [first, second, third]: readonly ListPart[]): ListPart[] {
  if (first?.kind !== 'person') return [];
  if (!second) return [first];
  const { person } = first;
  const after = second.kind === 'person' ? second.person : { span: second.span, nameSpan: second.span, remarks: [] };
  const last = third?.kind === 'person' ? third.person.span.end : after.span.end;
  const { start, end }: Span = third ? { start: after.nameSpan.start, end: last } : after.nameSpan;
  const whole = { start: person.span.start, end: last };
  const organization = person.organization ?? text.slice(start, end);
  const remarks = [...person.remarks, ...after.remarks];
  return [{ kind: 'person', person: { ...person, span: whole, organization, remarks } }];
}

/** "AP", "FRP" in another cell of the row of a person: the party. */
export function isParty(people: readonly NameSpan[]): boolean {
  return people.length === 1 && people.every(({ name, titles }) => titles.length === 0 && /^\p{Lu}{1,5}$/u.test(name));
}
