// The sections of an item, or the tail → the spans of the entries of its attachment list.
//
//   Bilag                        ← label, bold
//   Indstilling                  ← an entry, though it reads like a label: it is not set like one
//   Bilag 1: Notat.pdf
//   Attachments:  Memo.doc       ← label and first entry on one line
//                 Plan.pdf
//   Mr. Holm presented the plan. ← text again

import { attachmentMatchers } from '../../languages/matchers/attachments.ts';
import { linesIn } from '../../layout/evidence.ts';
import { type Block, type Layout, type Line, sameRow } from '../../layout/model.ts';
import { columnAt, rowAt } from '../../layout/tables/table-view.ts';
import type { ItemSegment, SectionSegment, Segmented } from '../../outline/model.ts';
import { attachmentEntry, running } from '../../parse/attachments/entry.ts';
import { attachmentThresholds as t } from '../../parse/attachments/thresholds.ts';
import { fileNameOf, isSizedFile } from '../../text/file-names.ts';
import { startsWithPhrase } from '../../text/phrases/matcher.ts';
import { type Span, trimmed } from '../../text/span.ts';
import { partsOf } from './inline-entries.ts';

export interface AttachmentList {
  readonly label: Span;
  readonly entries: readonly Span[];
}

/** The lists of an item: one for each label of attachments in it. */
export function listsOfItem(segmented: Segmented, item: ItemSegment): AttachmentList[] {
  return item.sections.flatMap((section, i) => {
    if (section.role !== 'attachments') return [];
    const label = section.heading ?? { start: section.body.start, end: section.body.start };
    return [listOf(segmented, label, { start: label.end, end: listEnd(segmented, item.sections, i) })];
  });
}

/** Sections whose heading is not set like the label of the list are entries of it. */
function listEnd(segmented: Segmented, sections: readonly SectionSegment[], at: number): number {
  const own = sections[at];
  const label = own?.heading ? lineAt(segmented, own.heading) : undefined;
  let end = own?.body.end ?? 0;
  for (const section of sections.slice(at + 1)) {
    const line = section.heading ? lineAt(segmented, section.heading) : undefined;
    if (!label || !line || sameType(label, line) || !plainer(label, line)) break;
    end = Math.max(end, section.body.end, section.heading?.end ?? 0);
  }
  return end;
}

function lineAt({ layout }: Segmented, span: Span): Line | undefined {
  return linesIn(layout, span)[0];
}

function sameType(a: Line, b: Line): boolean {
  return Math.abs(a.size - b.size) < 0.6 && a.bold === b.bold && a.italic === b.italic && a.underlined === b.underlined;
}

/** Labels are set heavier or larger than what they label; a line in capitals or bold below one that is not is a label too. */
function plainer(label: Line, line: Line): boolean {
  if ((isInCapitals(line) && !isInCapitals(label)) || (line.bold && !label.bold)) return false;
  return (label.bold && !line.bold) || label.size > line.size + 0.6 || (label.underlined && !line.underlined);
}

const isInCapitals = ({ text }: Line): boolean => /\p{Lu}{3}/u.test(text) && !/\p{Ll}/u.test(text);

/** A list printed for the whole document: below a label of its own in its tail or head. */
export function listsWithin(segmented: Segmented, part: Span): AttachmentList[] {
  const { layout, folded, lexicon } = segmented;
  const matchers = attachmentMatchers(lexicon);
  const block = layout.blocks.find((candidate) => {
    if (candidate.start < part.start || candidate.end > part.end) return false;
    const label = startsWithPhrase(matchers.labels, folded.slice(candidate.start, candidate.end));
    return (
      label !== null &&
      /^\s?(?::|$)/u.test(
        folded.slice(candidate.start + label.end, Math.min(candidate.end, candidate.start + label.end + 3)),
      )
    );
  });
  if (!block) return [];
  const label = startsWithPhrase(matchers.labels, folded.slice(block.start, block.end));
  const end = block.start + (label?.end ?? 0);
  const colon = /^\s?:/u.exec(layout.text.slice(end, end + 2))?.[0].length ?? 0;
  return [listOf(segmented, { start: block.start, end }, { start: end + colon, end: part.end })];
}

/** `Bilag  –`: a dash alone beside the label says that there are none, whatever stands below. */
function isNone({ layout: { text } }: Segmented, label: Span, region: Span): boolean {
  const beside = text.slice(region.start, region.end).split('\n', 1)[0] ?? '';
  return label.start < label.end && /^[\s:]{0,4}[-–—]{1,3}\s{0,3}$/u.test(beside);
}

function listOf(segmented: Segmented, label: Span, region: Span): AttachmentList {
  if (isNone(segmented, label, region)) return { label, entries: [] };
  const rows = withoutHead(segmented, rowsIn(segmented, region));
  const entries: Span[] = [];
  const lead = leadLine(segmented, label, rows[0]);
  for (const row of rows) {
    const before = entries.at(-1);
    const isNumbered = before && isNextEntry(segmented.layout, before, row);
    if (entries.length >= t.entries || (!isNumbered && isText(segmented, row)) || standsOut(segmented, lead, row))
      break;
    if (
      before &&
      lineAt(segmented, row)?.bold &&
      !lineAt(segmented, before)?.bold &&
      !attachmentEntry(segmented, row)?.marked
    )
      break;
    const wraps = before && !isNumbered && (goesOn(segmented, before, row) || isRestOfEnclosure(segmented, label, row));
    if (before && wraps) entries[entries.length - 1] = { start: before.start, end: row.end };
    else if (before && isBelowLabel(segmented, label, rows[0], row)) break;
    else entries.push(row);
  }
  return { label, entries: entries.flatMap((entry) => partsOf(segmented, label, entry)) };
}

/** Both rows begin with a number or letter, of one kind and in one style: `(a) Lease`, `(b) Map`. */
function isNextEntry({ text }: Layout, before: Span, row: Span): boolean {
  const [one, other] = [before, row].map((span) => {
    const { start, end } = trimmed(text, span);
    const number = running(text, start, end);
    return (
      number &&
      text
        .slice(start, number.end)
        .replace(number.value, /\d/u.test(number.value) ? '0' : 'a')
        .trim()
    );
  });
  return one !== null && one === other && row.end - row.start <= t.entryChars;
}

/** `No.  Title`: a first row of several cells without a digit, above rows that are numbered or set plainer. */
function withoutHead(segmented: Segmented, rows: readonly Span[]): readonly Span[] {
  const [first, ...rest] = rows;
  const [next] = rest;
  if (
    !first ||
    !next ||
    !/^[^\d\t]{2,20}(?:\t[^\d\t]{2,30}){1,5}$/u.test(segmented.layout.text.slice(first.start, first.end).trim())
  )
    return rows;
  const isBolder = lineAt(segmented, first)?.bold && !lineAt(segmented, next)?.bold;
  const isAboveNumbers =
    !attachmentEntry(segmented, first)?.marked && /^\d/u.test(segmented.layout.text.charAt(next.start));
  return isBolder || isAboveNumbers ? rest : rows;
}

/** Where no label opens the list, each entry begins with the word for an attachment, or is a file. */
function isRestOfEnclosure({ folded, layout, lexicon }: Segmented, label: Span, row: Span): boolean {
  if (label.start < label.end || isSizedFile(layout.text.slice(row.start, row.end))) return false;
  return startsWithPhrase(attachmentMatchers(lexicon).nouns, folded.slice(row.start, row.end)) === null;
}

/** Blocks, or whole rows of a table. */
function rowsIn({ layout }: Segmented, region: Span): Span[] {
  const rows: { span: Span; block: Block }[] = [];
  for (const block of layout.blocks) {
    if (block.end <= region.start || block.start >= region.end) continue;
    const span = { start: Math.max(block.start, region.start), end: Math.min(block.end, region.end) };
    if (!/[\p{L}\p{N}]/u.test(layout.text.slice(span.start, span.end))) continue;
    const last = rows.at(-1);
    if (last && sameRow(last.block, block) && last.block.cell?.column !== block.cell?.column)
      last.span = { start: last.span.start, end: span.end };
    else if (block.cell && !isOnlyCell(layout, block, region)) rows.push({ span, block });
    else rows.push(...entryLines(layout, block, span).map((part) => ({ span: part, block })));
  }
  return rows.map((row) => row.span);
}

/** True if no other cell of its row is in the list. The cell then stands beside the label, and holds the whole list. */
function isOnlyCell(layout: Layout, block: Block, region: Span): boolean {
  return rowAt(layout, block).every(
    ({ cell, start, end }) => end <= region.start || start >= region.end || cell?.column === block.cell?.column,
  );
}

/** The lines of a block, a line that is full and the one it runs on to taken together. */
function entryLines(layout: Layout, block: Block, span: Span): Span[] {
  const parts: { start: number; end: number }[] = [];
  let above: Line | undefined;
  for (const line of block.lines) {
    const start = line.words[0]?.start ?? 0;
    const end = line.words.at(-1)?.end ?? 0;
    if (end <= span.start || start >= span.end) continue;
    const last = parts.at(-1);
    if (last && above && !isNextEntry(layout, last, { start, end }) && runsOn(layout, block, above, line))
      last.end = Math.min(end, span.end);
    else parts.push({ start: Math.max(start, span.start), end: Math.min(end, span.end) });
    above = line;
  }
  return parts;
}

/** An entry wraps only at a line about as wide as the page's text, or goes on in lower case. */
function runsOn(layout: Layout, block: Block, above: Line, line: Line): boolean {
  if (line.text.startsWith('(')) return true;
  if (isSizedFile(above.text) || fileNameOf(above.text) !== null || compoundNumber.test(line.text)) return false;
  if (/^\p{Ll}/u.test(line.text)) return true;
  // A page that holds only the rest of the list does not show the width of the text.
  const beside = block.cell
    ? columnAt(layout, block).flatMap(({ lines }) => lines)
    : layout.blocks.flatMap(({ lines }) => lines.filter(({ page }) => page === above.page || page === above.page - 1));
  const widest = beside.reduce((right, other) => Math.max(right, other.box[0] + other.box[2]), 0);
  return above.box[0] + above.box[2] >= t.fullLine * widest;
}

/** `10.2.1B Map of the pits`: the number of an entry. */
const compoundNumber = /^\d{1,3}(?:\.\d{1,3}){1,3}\.?\p{L}?\s{1,3}\p{Lu}/u;

/** The first entry where it stands beside the label: the others stand below it. */
function leadLine(segmented: Segmented, label: Span, first: Span | undefined): Line | undefined {
  const head = lineAt(segmented, label);
  const entry = first ? lineAt(segmented, first) : undefined;
  if (!head || !entry || head.page !== entry.page || Math.abs(head.baseline - entry.baseline) > 2) return undefined;
  return head === entry ? undefined : entry;
}

function standsOut(segmented: Segmented, lead: Line | undefined, row: Span): boolean {
  const line = lineAt(segmented, row);
  return lead !== undefined && line !== undefined && line.box[0] < lead.box[0] - t.indentPt;
}

/** `Bilag: Kort` is closed by its line: a line that begins below the label goes on with the list only where it is marked. */
function isBelowLabel(segmented: Segmented, label: Span, first: Span | undefined, row: Span): boolean {
  const head = lineAt(segmented, label);
  const line = lineAt(segmented, row);
  if (label.start === label.end || !head || !line || !first || lineAt(segmented, first) !== head) return false;
  return line.box[0] < head.box[0] + t.indentPt && !attachmentEntry(segmented, row)?.marked;
}

/** A sentence, or more text than an entry has. */
function isText({ layout }: Segmented, row: Span): boolean {
  const text = layout.text.slice(row.start, row.end).trim();
  if (text.length > t.entryChars) return true;
  // A bullet marks an entry, and the full stop of an abbreviation such as `m.v.` ends no sentence.
  if (/^[•●▪]|\s\p{Ll}\.\p{Ll}{1,2}\.$/u.test(text)) return false;
  const words = text.split(/\s+/u).length;
  return (
    /[.!?:]$/u.test(text) &&
    words >= t.sentenceWords &&
    fileNameOf(text) === null &&
    /^[^\d]/u.test(text) &&
    /\s\p{Ll}/u.test(text)
  );
}

/** The parts of `1 - 3366958 Åben Plan.pdf (132893/22) (H)`, which narrow cells put on separate lines. */
const onlyNumbers = /^\d{1,3}\s?[-–](?:\s\d{5,12})?$/u;
const registered = /^\d{1,3}\s?[-–]\s\d{5,12}\s/u;
const onlyBrackets = /^(?:\([^()]{0,20}\)\s?){1,3}$/u;

/** A wrapped line: goes on in lower case or with brackets, where the line before had not come to its file name. */
function goesOn({ layout }: Segmented, before: Span, row: Span): boolean {
  const text = layout.text.slice(row.start, row.end).trim();
  const above = layout.text.slice(before.start, before.end).trim();
  if (onlyNumbers.test(above) || onlyBrackets.test(text)) return true;
  const lacksFileName = registered.test(above) && !/\.\p{L}{3,4}(?:\s|$)|\)$/u.test(above);
  if (lacksFileName && /^\D.{0,200}\)$/u.test(text)) return true;
  if (!/^(?:\p{Ll}|\()/u.test(text) || fileNameOf(above) !== null) return false;
  const block = layout.blocks.find((candidate) => candidate.start <= row.start && candidate.end > row.start);
  return block !== undefined && block.cell === null;
}
