// Finds the groups of a roster, and gives each the status of the heading that governs it.
//
//   Absent              a status heading
//   Members             a group label, which says nothing of presence
//   Ann Holm
//   Youth delegates     a group label that is in no word list
//   Bo Ek
import { type Label, labelOf, statesPresence } from '#extractors/languages/attendance/labels.ts';
import { attendanceThresholds as t } from '#extractors/languages/attendance/thresholds.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { sliceOf } from '#extractors/text/span.ts';
import { isNameRow } from '../chunks/chunk-parts.ts';
import { type Chunk, isBareLabel } from '../chunks/chunks.ts';
import { isSameRow } from './list-geometry.ts';

interface Heading {
  readonly chunk: Chunk;
  readonly status: NonNullable<Chunk['governed']>;
  /** The first label that it governs. */
  group?: Chunk;
}

export function withGroups(chunks: readonly Chunk[], segmented: Segmented): Chunk[] {
  const seen = new Set<string>();
  let heading: Heading | undefined;
  let before: Chunk | undefined;
  const read = (printed: Chunk, at: number): Chunk => {
    const isInRow = before?.page === printed.page && isSameRow(printed, before.baseline);
    if (printed.inColumn === 'head' || printed.zone.item !== heading?.chunk.zone.item) heading = undefined;
    // An office after a name, or the next head of a table.
    if (
      isInRow &&
      !printed.inColumn &&
      isBareLabel(printed) &&
      !sliceOf(segmented.folded, printed.zone).includes(':')
    ) {
      if (before === heading?.chunk) heading = undefined;
      return printed;
    }
    const chunk = heading && !isInRow ? asLabel(printed, chunks[at + 1], segmented) : printed;
    const { label, labelSpan } = chunk;
    if (!label || !labelSpan) return printed;
    const words = sliceOf(segmented.folded, labelSpan).replace(/[\s:()\d]{1,9}$/u, '');
    const isRepeated = seen.has(words);
    seen.add(words);
    if (
      label.kind === 'list' &&
      label.status !== 'same' &&
      (label.status !== 'present' || statesPresence(words, segmented.lexicon))
    ) {
      heading = { chunk, status: label.status };
      return chunk;
    }
    // A roster may begin with its first group, and rows of one pattern go on below any label.
    if (!heading && label.kind === 'list' && label.of === 'roster' && isBareLabel(chunk))
      heading = { chunk, status: 'present' };
    if (heading?.status === 'present' && chunks[at + 1]?.parts) heading.group ??= chunk;
    const isFirst = before !== undefined && before === heading?.chunk && isBareLabel(before);
    if (!heading || !governs(heading, chunk, { isFirst, isRepeated }, segmented)) {
      if (printed.label) heading = undefined;
      return printed;
    }
    if (isFirst) heading.group = chunk;
    return { ...chunk, governed: heading.status };
  };
  return chunks.map((chunk, at) => {
    before = read(chunk, at);
    return before;
  });
}

const unknownGroup: Label = { kind: 'list', status: 'same', of: 'people' };

/** A few words above a name or a label, which are not set as the names are. */
function asLabel(chunk: Chunk, next: Chunk | undefined, segmented: Segmented): Chunk {
  const { label, zone, value, parts } = chunk;
  if (!next || zone.heading || parts) return chunk;
  const isAboveName = !next.label && isNameRow(next, segmented);
  if (label) {
    const hasNames = isBareLabel(chunk)
      ? isAboveName
      : isNameRow(chunk, segmented) && !sliceOf(segmented.folded, value).includes(':');
    return label.kind === 'stop' && label.isUnknown && hasNames ? { ...chunk, label: unknownGroup } : chunk;
  }
  if (!/^\p{Lu}[\p{L}/'’-]{3,40}(?: [\p{L}/&'’-]{1,30}){0,4}:?$/u.test(sliceOf(segmented.layout.text, value)))
    return chunk;
  const words = sliceOf(segmented.folded, value);
  const isUnlike = words.endsWith(':') || (isAboveName && (next.parts !== undefined || (chunk.bold && !next.bold)));
  if (isSameRow(next, chunk.baseline) || (!isUnlike && isNameRow(chunk, segmented))) return chunk;
  const known = isAboveName || isBareLabel(next) ? labelOf(words, segmented.lexicon, true) : null;
  const found = known ?? (isAboveName ? unknownGroup : null);
  return found ? { ...chunk, label: found, labelSpan: value, value: { start: value.end, end: value.end } } : chunk;
}

/** "Apologies:" may be an empty field above "Guests:", so an absence needs a sign that the label belongs under it. */
function governs(
  { chunk: heading, status, group }: Heading,
  chunk: Chunk,
  { isFirst, isRepeated }: { readonly isFirst: boolean; readonly isRepeated: boolean },
  segmented: Segmented,
): boolean {
  const { label } = chunk;
  if (!label || label.kind === 'stop') return false;
  if (label !== unknownGroup && status === 'present') return true;
  const isOffice = label.kind === 'office';
  if (!isFirst && !group)
    return isRepeated && !isOffice && isBareLabel(heading) && chunk.left < heading.left + t.otherColumnPt;
  if (isRepeated) return true;
  if (outranks(chunk, group ?? heading, segmented)) return false;
  if (status === 'present') return true;
  // Guests and the meeting's own officers are seldom listed as absent.
  const isThere = isOffice
    ? !['vice-chair', 'presiding'].includes(label.office)
    : ['guests', 'substitutes'].includes(label.of);
  if (isThere) return isIndented(chunk, heading);
  const isMembers = !isOffice && (label.of === 'roster' || label.of === 'members');
  return (
    isMembers ||
    outranks(heading, chunk, segmented) ||
    (isBareLabel(chunk) && label !== unknownGroup && (isOffice || !isFirst))
  );
}

function isIndented(chunk: Chunk, heading: Chunk): boolean {
  return chunk.left > heading.left + t.sameLeftPt && chunk.left < heading.left + t.otherColumnPt;
}

/** Whether a label is set more prominently than another: bold, capitals, size, underline or indent. */
function outranks(one: Chunk, other: Chunk, { layout }: Segmented): boolean {
  const weight = (chunk: Chunk, than: Chunk): number => {
    const [line] = chunk.zone.block.lines;
    const isUppercase = !/\p{Ll}/u.test(sliceOf(layout.text, chunk.labelSpan ?? chunk.value));
    const isUnderlined = line?.underlined || line?.underlinedLead;
    return [
      chunk.bold || line?.boldLead,
      isUppercase,
      chunk.size >= than.size + 1,
      isUnderlined,
      isIndented(than, chunk),
    ].filter(Boolean).length;
  };
  return weight(one, other) > weight(other, one);
}
