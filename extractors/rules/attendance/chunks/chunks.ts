// Splits attendance paragraphs into positioned chunks: a label with its value, or unlabelled text.
//
//   Til stede:  Christian, Jeppe.  Gæst: Kristian.
//   └─ chunk ───────────────────┘  └─ chunk ─────┘

import { type Label, labelOf, partyLabel, statesPresence } from '#extractors/languages/attendance/labels.ts';
import { attendanceThresholds as t } from '#extractors/languages/attendance/thresholds.ts';
import type { Lexicon } from '#extractors/languages/lexicon.ts';
import type { ListPart } from '#extractors/languages/names/names.ts';
import type { ListStatus } from '#extractors/languages/word-lists/attendance-words.ts';
import { firstLine, type Line, right } from '#extractors/layout/model.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { remarksIn } from '#extractors/parse/people/remarks.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { type Span, sliceOf, trimmed } from '#extractors/text/span.ts';
import type { ZoneBlock } from './zone.ts';

export interface Chunk {
  readonly zone: ZoneBlock;
  /** Null: no label known; the text may continue a list. */
  readonly label: Label | null;
  readonly labelSpan: Span | null;
  /** What follows the label, or the whole text. */
  readonly value: Span;
  /** The reading that the pattern of its list or column gives it. */
  readonly parts?: readonly ListPart[] | undefined;
  /** The party or office in a cell before it. */
  readonly lead?: Span | undefined;
  /** The label that heads its column. */
  readonly head?: Chunk | undefined;
  /** Its place in a column that is read as a list of its own. An entry belongs to the last label. */
  readonly inColumn?: 'head' | 'entry' | 'other';
  /** The status of the heading above this group label. */
  readonly governed?: Exclude<ListStatus, 'same'>;
  readonly page: number;
  /** Points: left and right edge and baseline of the chunk's first line. */
  readonly left: number;
  /** Left edge of its paragraph. */
  readonly blockLeft: number;
  readonly right: number;
  readonly baseline: number;
  readonly size: number;
  readonly bold: boolean;
}

export const isBareLabel = ({ label, value }: Chunk): boolean => label !== null && value.end <= value.start + 1;

interface Cut {
  readonly start: number;
  readonly labelEnd: number;
  readonly valueStart: number;
  readonly label: Label | null;
}

/** Given a paragraph, returns its chunks in reading order. */
export function chunksOf(zone: ZoneBlock, segmented: Segmented): Chunk[] {
  const { layout } = segmented;
  const cuts = cutsOf(zone, segmented);
  const starts =
    cuts[0]?.start === zone.start
      ? []
      : [{ start: zone.start, labelEnd: zone.start, valueStart: zone.start, label: null }];
  const all = [...starts, ...cuts];
  const blockLeft = Math.min(...zone.block.lines.map(({ box }) => box[0]));
  return all.flatMap((cut, i) => {
    const end = all[i + 1]?.start ?? zone.end;
    const line = lineAt(zone, cut.start);
    const labelled = cut.labelEnd > cut.start;
    if (!labelled && sliceOf(layout.text, { start: cut.start, end }) === '') return [];
    return [
      {
        zone,
        label: cut.label,
        labelSpan: labelled ? { start: cut.start, end: cut.labelEnd } : null,
        value: { start: cut.valueStart, end },
        page: line.page,
        left: leftOf(line, cut.start),
        blockLeft,
        right: right(line.box),
        baseline: line.baseline,
        size: line.size,
        bold: line.bold,
      },
    ];
  });
}

/** Label positions: at the start, or after a sentence, semicolon, bracket or count. */
function cutsOf(zone: ZoneBlock, segmented: Segmented): Cut[] {
  const { layout, lexicon } = segmented;
  const sentences = sentencesIn(layout.text, zone, lexicon).flatMap((sentence) => [
    sentence.start,
    ...innerStarts(layout.text, sentence),
  ]);
  const lines = zone.block.lines.flatMap((line) => line.words[0]?.start ?? []).filter((start) => start > zone.start);
  const free = new Set([zone.start, ...sentences]);
  const starts = [...new Set([...free, ...lines])].sort((a, b) => a - b);
  return starts.flatMap((start) =>
    nestedCuts(start, zone, segmented).filter(({ label }) => free.has(start) || label !== null),
  );
}

/** `ROLL CALL: Present: …`: a label may be followed by another. */
function nestedCuts(start: number, zone: ZoneBlock, segmented: Segmented): Cut[] {
  const first = cutAt(start, zone, segmented);
  if (!first || first.valueStart >= zone.end) return first ? [first] : [];
  const after = trimmed(segmented.layout.text, { start: first.valueStart, end: zone.end });
  const second = after.start < zone.end ? cutAt(after.start, zone, segmented) : null;
  const isOnLine = second !== null && lineAt(zone, second.start) === lineAt(zone, second.labelEnd - 1);
  return isOnLine && second.label && second.label.kind !== 'stop' ? [first, second] : [first];
}

function innerStarts(text: string, sentence: Span): number[] {
  const inside = text.slice(sentence.start, sentence.end);
  return Array.from(
    inside.matchAll(/(?:[;)\]]|\(\d{1,3}\)[;,]?|\d\.?)\s{1,3}\[?(?=\p{Lu})/gu),
    (match) => sentence.start + match.index + match[0].length,
  );
}

function cutAt(start: number, zone: ZoneBlock, segmented: Segmented): Cut | null {
  const { layout, folded, lexicon } = segmented;
  const reach = Math.min(zone.end, start + t.labelCharacters + 2);
  const ahead = folded.slice(start, reach);
  const colon = ahead.includes(':') ? ahead.search(/(?<!§):(?!\d)/u) : -1;
  // "Deputy for: Ann Holm" in a later column is a remark on the person of its row.
  const isRemark =
    colon > 0 &&
    zone.block.cell?.column &&
    lexicon.language.general.functionWords.includes(ahead.slice(0, colon).split(' ').at(-1) ?? '') &&
    remarksIn(layout.text, zone, lexicon).some(({ named }) => named);
  if (isRemark) return null;
  if (colon > 0) {
    const label = labelOf(ahead.slice(0, colon), lexicon, zone.expected) ?? partyLabel(ahead.slice(0, colon), lexicon);
    const known =
      label ??
      (start === zone.start &&
      /^:(?:\s|$)/u.test(ahead.slice(colon)) &&
      isHeadLike(layout.text.slice(start, start + colon))
        ? { kind: 'stop' as const, isUnknown: true }
        : null);
    if (known) return { start, labelEnd: start + colon + 1, valueStart: start + colon + 1, label: known };
  }
  return dashLabel(start, ahead, segmented) ?? wholeLabel(start, zone, segmented) ?? leadLabel(start, zone, segmented);
}

/** A few capitalised words before a colon are an unknown label. Names are left to the list parser. */
function isHeadLike(printed: string): boolean {
  return (
    printed.length <= 40 &&
    /^[\s•●▪■◦○‣–-]{0,4}\p{Lu}/u.test(printed) &&
    !/[,;.]\s/u.test(printed) &&
    !isFullName(printed)
  );
}

function isFullName(printed: string): boolean {
  return /^[\s•●▪■◦○‣–-]{0,4}(?:\p{Lu}[\p{L}.'’-]{0,30}\s){1,3}\p{Lu}[\p{L}'’-]{1,30}$/u.test(printed.trim());
}

/** `Absent - Board Member Holm`, `Excused 2 - Ek and Holm`, `Apologies- Bo Ek` */
function dashLabel(start: number, ahead: string, { layout, lexicon }: Segmented): Cut | null {
  const [lead] = ahead.includes('-') ? (/^.{2,40}?\s-\s/u.exec(ahead) ?? []) : [];
  const [tight = ''] = ahead.includes('-') ? (/^[\p{L} ]{4,40}-\s?/u.exec(ahead) ?? []) : [];
  for (const printed of [lead, /\p{Lu}/u.test(layout.text.charAt(start + tight.length)) && tight]) {
    if (!printed) continue;
    const label = labelOf(printed.replace(/ \d{1,3} - $/u, ''), lexicon, false);
    // Without spaces, the dash may join a compound: "Board-appointed".
    if (label?.kind !== 'list' || (printed !== lead && !givesStatus(label, printed, lexicon))) continue;
    return { start, labelEnd: start + printed.length, valueStart: start + printed.length, label };
  }
  return null;
}

const givesStatus = ({ status }: { status: ListStatus }, words: string, lexicon: Lexicon): boolean =>
  status === 'absent' || status === 'excused' || statesPresence(words, lexicon);

/** A label alone in its paragraph or cell, without a colon. */
function wholeLabel(start: number, zone: ZoneBlock, segmented: Segmented): Cut | null {
  if (start !== zone.start || zone.end - start > t.labelCharacters) return null;
  const folded = segmented.folded.slice(start, zone.end);
  // Some parties are surnames too, so one word must be set as a heading.
  const isGroup =
    !zone.block.cell &&
    folded.length > 1 &&
    (firstLine(zone.block).bold || /\p{Lu}{2}| /u.test(sliceOf(segmented.layout.text, zone)));
  // Bold type marks a label as a colon does, so other words may surround the known ones.
  const loose =
    zone.expected && firstLine(zone.block).bold && !/[\d(:-]/u.test(folded) && labelOf(folded, segmented.lexicon, true);
  const absence = loose && loose.kind === 'list' && ['absent', 'excused'].includes(loose.status) ? loose : null;
  const label =
    labelOf(folded, segmented.lexicon, false) ?? absence ?? (isGroup ? partyLabel(folded, segmented.lexicon) : null);
  return label ? { start, labelEnd: zone.end, valueStart: zone.end, label } : null;
}

/** Words in bold, or alone on the first line of a paragraph, before text that is not. */
function leadLabel(start: number, zone: ZoneBlock, segmented: Segmented): Cut | null {
  const line = zone.block.lines[0];
  if (start !== zone.start || !line) return null;
  const lastBold = line.words[line.boldLead - 1];
  const end = line.boldLead > 0 ? lastBold?.end : zone.block.lines.length > 1 ? line.words.at(-1)?.end : undefined;
  if (end === undefined || end <= start || end >= zone.end) return null;
  const label = labelOf(segmented.folded.slice(start, end), segmented.lexicon, false);
  return label?.kind === 'list' ? { start, labelEnd: end, valueStart: end, label } : null;
}

function lineAt(zone: ZoneBlock, at: number): Line {
  const { lines } = zone.block;
  const found = lines.findLast((line) => (line.words[0]?.start ?? Infinity) <= at) ?? lines[0];
  if (!found) throw new Error('a block without lines');
  return found;
}

/** Left edge of the word at an offset; bullets do not count. */
function leftOf(line: Line, at: number): number {
  const word = line.words.find((placed) => placed.end > at && /[\p{L}\p{N}]/u.test(placed.word.text));
  return word?.word.box[0] ?? line.box[0];
}
