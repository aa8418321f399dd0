// The sections of an item, or the tail → the spans of the entries of its attachment list.
//
//   Bilag                        ← label, bold
//   Indstilling                  ← an entry, though it reads like a label: it is not set like one
//   Bilag 1: Notat.pdf
//   Attachments:  Memo.doc       ← label and first entry on one line
//                 Plan.pdf
//   Mr. Holm presented the plan. ← text again

import { attachmentMatchers } from '#extractors/languages/matchers/attachments.ts';
import { linesIn } from '#extractors/layout/evidence.ts';
import type { Line } from '#extractors/layout/model.ts';
import type { ItemSegment, SectionSegment, Segmented } from '#extractors/outline/model.ts';
import { attachmentEntry, isCount } from '#extractors/parse/attachments/entry.ts';
import { cellsOf, type List, type Row, rowOf, textOf } from '#extractors/parse/attachments/rows.ts';
import { attachmentThresholds as t } from '#extractors/parse/attachments/thresholds.ts';
import { fileNameOf, isSizedFile } from '#extractors/text/file-names.ts';
import { startsWithPhrase, wholeIn } from '#extractors/text/phrases/matcher.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { partsOf } from './inline-entries.ts';
import { isNextEntry, leavesList, rowsIn } from './list-rows.ts';

/** The lists of an item: one for each label of attachments in it. */
export function listsOfItem(segmented: Segmented, item: ItemSegment): List[] {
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
export function listsWithin(segmented: Segmented, part: Span): List[] {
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

/** `Bilag  –`: a dash alone beside the label, or a full stop alone, says that there are none, whatever stands below. */
function isNone({ layout: { text } }: Segmented, label: Span, region: Span): boolean {
  const after = text.slice(region.start, region.end);
  return label.start < label.end && /^(?:[ \t:]{0,4}[-–—]{1,3}|:?\n\.)[ \t]{0,3}(?:\n|$)/u.test(after);
}

function listOf(segmented: Segmented, label: Span, region: Span): List {
  const { text } = segmented.layout;
  const entries: Row[] = [];
  let head: Row | undefined;
  let isCounted = false;
  for (const row of isNone(segmented, label, region) ? [] : rowsIn(segmented, region)) {
    const [first, before] = [entries[0], entries.at(-1)];
    if (!first && isCount(sliceOf(segmented.folded, row.cells[0]?.[0] ?? row), segmented.lexicon)) {
      isCounted = true;
      continue;
    }
    // A count mostly stands for the list, so a row below it needs a number or a file name.
    if (isCounted && !attachmentEntry(segmented, row)?.marked) break;
    const isNumbered = before && isNextEntry(segmented, before, row);
    if (entries.length >= t.entries || (!isNumbered && isText(segmented, row))) break;
    if (standsOut(segmented, leadLine(segmented, label, first), row)) break;
    if (first && leavesList(segmented, first, row)) break;
    if (!before && isHead(segmented, row)) head = row;
    if (head && sliceOf(text, head) === sliceOf(text, row)) continue;
    // The numbers of a column that is printed after the names.
    if (before && !/\p{L}/u.test(sliceOf(text, row))) break;
    const isBolder = before && lineAt(segmented, row)?.bold && !lineAt(segmented, before)?.bold;
    if (isBolder && !attachmentEntry(segmented, row)?.marked) break;
    if (before && !isNumbered && isRestOfEnclosure(segmented, label, row))
      entries[entries.length - 1] = rowOf(text, { start: before.start, end: row.end });
    else if (before && isBelowLabel(segmented, label, first, row)) break;
    // The heads count as part of the first entry, so that nothing else takes them for names.
    else entries.push(head && !before ? { ...row, start: head.start } : row);
  }
  const rows = entries.flatMap((entry) => {
    const parts = partsOf(segmented, label, entry);
    return parts.length > 1 ? parts.map((part) => rowOf(text, part)) : [entry];
  });
  const { titleHeads } = attachmentMatchers(segmented.lexicon);
  const heads = rows.every(({ cells }) => cells.length === head?.cells.length) ? head?.cells : [];
  const titleColumn = heads?.findIndex((cell) => wholeIn(titleHeads, textOf(segmented.folded, cell)));
  return { rows, titleColumn, isUnlabelled: label.start === label.end };
}

/** `No.  Title`: a row of several cells without a field, above one that has fields or is set plainer. */
function isHead(segmented: Segmented, row: Row): boolean {
  const { text } = segmented.layout;
  if (row.cells.length < 2 || /\d/u.test(text.slice(row.start, row.end))) return false;
  const cells = cellsOf(segmented, row);
  if (cells.some((cell) => cell.fields?.length || cell.text.length > t.headChars)) return false;
  const next = rowOf(text, { start: row.end + 1, end: text.indexOf('\n', row.end + 1) });
  const isBolder = lineAt(segmented, row)?.bold && !lineAt(segmented, next)?.bold;
  return (
    isBolder ||
    (next.cells.length > 1 && /^\d/u.test(text.charAt(next.start))) ||
    cellsOf(segmented, next).some(({ fields }) => fields)
  );
}

/** Where no label opens the list, each entry begins with the word for an attachment, or is a file. */
function isRestOfEnclosure({ folded, layout, lexicon }: Segmented, label: Span, row: Span): boolean {
  if (label.start < label.end || isSizedFile(layout.text.slice(row.start, row.end))) return false;
  return startsWithPhrase(attachmentMatchers(lexicon).nouns, folded.slice(row.start, row.end)) === null;
}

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
