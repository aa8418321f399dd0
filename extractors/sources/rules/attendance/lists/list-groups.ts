// Detects arbitrary group headings in a list, such as parties or faculties.
//
//   Anwesend:              Tilstede:
//   SPD                    HF: Ane Holm, Bo Ek
//   Ann Holm               Fraværende: Ida Dam
//   FDP                    LUI: Carla Lund        ← present, like HF
//   Bo Ek

import { type Label, labelOf } from '../../../../parse/people/labels.ts';
import { attendanceThresholds as t } from '../../../../parse/people/thresholds.ts';
import type { Segmented } from '../../../../segment/model.ts';
import { partCount } from '../../../../text/characters.ts';
import { type ListPart, listParts } from '../../../../text/names/names.ts';
import { type Span, sliceOf, trimmed } from '../../../../text/span.ts';
import type { Chunk } from '../chunks/chunks.ts';
import { endsEntry, isBulleted } from './entries.ts';
import { isSameRow } from './list-geometry.ts';

type ListLabel = Extract<Label, { kind: 'list' }>;

/** The list context for the next group. */
interface Around {
  /** The enclosing list, or null. */
  list: ListLabel | null;
  /** A label without names, which owns the groups directly after it. */
  bare: ListLabel | null;
  /** A group was read; an absence label inside it applies only to that group. */
  grouped: boolean;
}

/** Given chunks in reading order, gives the group headings inside a list the label of that list. */
export function groupsOfLists(chunks: readonly Chunk[], segmented: Segmented): readonly Chunk[] {
  const around: Around = { list: null, bare: null, grouped: false };
  return chunks.map((chunk, i) => {
    const before = chunks[i - 1];
    const near = before !== undefined && isNear(chunk, before);
    const isGroup = near && !chunk.zone.heading && isHead(chunk, before, chunks[i + 1], segmented);
    const list = around.bare ?? around.list;
    if (!isGroup || !list || (list.of === 'roster' && isOffice(chunk, segmented))) {
      passBy(around, chunk, near, segmented);
      return chunk;
    }
    Object.assign(around, { list, bare: null, grouped: true });
    const { labelSpan, value } = chunk;
    const alone = labelSpan === null ? { start: value.end, end: value.end } : value;
    return { ...chunk, label: list, labelSpan: labelSpan ?? trimmed(segmented.layout.text, value), value: alone };
  });
}

function passBy(around: Around, { label, value }: Chunk, near: boolean, { layout, lexicon }: Segmented): void {
  const isBare = value.end <= value.start + 1;
  if (label?.kind === 'list' && label.status !== 'same') {
    if (!around.grouped || !near) around.list = label;
    around.bare = isBare ? label : null;
    return;
  }
  around.bare = null;
  if (around.list === null && !around.grouped) return;
  const printed = sliceOf(layout.text, value);
  const isSentence = () =>
    !(around.grouped && isRemark(printed)) &&
    /\p{Ll}\.$/u.test(printed) &&
    !listParts(layout.text, value, lexicon).some(isPerson);
  const continues = near && label?.kind !== 'stop' && partCount(printed) <= t.listWords && !isSentence();
  if (!continues) Object.assign(around, { list: null, grouped: false });
}

/** In the next line, the next column or the same row, and in the same part of the minutes. */
function isNear(chunk: Chunk, before: Chunk): boolean {
  if (chunk.zone.item !== before.zone.item) return false;
  const lastLine = before.zone.block.lines.at(-1);
  const down = chunk.baseline - (lastLine?.baseline ?? before.baseline);
  return chunk.page !== before.page || down < t.entryGapEm * chunk.size;
}

function isHead(chunk: Chunk, before: Chunk, next: Chunk | undefined, segmented: Segmented): boolean {
  const { label, labelSpan, value } = chunk;
  const { layout, folded, lexicon } = segmented;
  const isKnown = label?.kind === 'list' && label.status === 'same';
  if (label !== null && label.kind !== 'stop' && !isKnown) return false;
  const head = labelSpan ?? trimmed(layout.text, value);
  if (partCount(sliceOf(layout.text, head)) > t.groupHeadWords) return false;
  if (labelSpan && !isKnown && labelOf(folded.slice(head.start, head.end), lexicon, false) !== null) return false;
  if (labelSpan && value.end > value.start + 1) return areOnlyPeople(listParts(layout.text, value, lexicon));
  return next !== undefined && isAbove(chunk, head, before, next, segmented);
}

const isRemark = (printed: string): boolean => isBulleted(printed) && partCount(printed) <= t.groupHeadWords;

/** "Executive Secretary:" in a roster: the office of the person below. */
function isOffice({ labelSpan, value }: Chunk, { layout, lexicon }: Segmented): boolean {
  return listParts(layout.text, labelSpan ?? value, lexicon)[0]?.kind === 'title';
}

/** "SPD", "BÜNDNIS 90/DIE GRÜNEN", "Parents:": a line by itself that is not a person, above one that is. */
function isAbove(chunk: Chunk, head: Span, before: Chunk, next: Chunk, { layout, lexicon }: Segmented): boolean {
  const { text } = layout;
  const printed = sliceOf(text, head);
  if (!/^\p{Lu}/u.test(printed) || /[,;]/u.test(printed) || isSameRow(chunk, before.baseline)) return false;
  const isBeside = isSameRow(next, chunk.baseline);
  if (next.label !== null || (isBeside ? !printed.endsWith(':') : next.baseline < chunk.baseline)) return false;
  const isSeat = isPerson(listParts(text, next.value, lexicon)[0]) || (printed.endsWith(':') && isOneWord(text, next));
  if (!endsEntry(text, trimmed(text, before.value)) || !isSeat) return false;
  const isSetApart = (chunk.bold && !next.bold) || (isUppercase(printed) && !isUppercase(sliceOf(text, next.value)));
  return printed.endsWith(':') || isSetApart || !isPerson(listParts(text, head, lexicon)[0]);
}

/** "Vacant": an unfilled seat. */
const isOneWord = (text: string, { value }: Chunk): boolean => /^\p{Lu}\p{Ll}{3,12}\.?$/u.test(sliceOf(text, value));

const isUppercase = (printed: string): boolean => !/\p{Ll}/u.test(printed);

/** A name of several words or with a form of address: a word by itself may be a party. */
function isPerson(part: ListPart | undefined): boolean {
  return part?.kind === 'person' && (part.person.name.includes(' ') || part.person.titles.length > 0);
}

function areOnlyPeople(parts: readonly ListPart[]): boolean {
  return parts.length > 0 && parts.every(({ kind }) => kind === 'person') && (parts.length > 1 || isPerson(parts[0]));
}
