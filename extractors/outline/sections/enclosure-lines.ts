// The sections of items → the same, with lines that list a paper by its number apart, as sections of attachments.
//
//   Decision: Approved.
//   Appendix 1: Inspection report      ← lists a paper, and ends the decision
//   Appendix 2: Map

import { attachmentMatchers } from '#extractors/languages/matchers/attachments.ts';
import type { Block } from '#extractors/layout/model.ts';
import { rowAt } from '#extractors/layout/tables/table-view.ts';
import { isSizedFile } from '#extractors/text/file-names.ts';
import { startsWithPhrase } from '#extractors/text/phrases/matcher.ts';
import { type Span, trimmed } from '#extractors/text/span.ts';
import type { ItemSegment, SectionSegment, Segmented } from '../model.ts';

/** A block with more characters than this is running text, not an entry of a list of attachments. */
export const maxEntryCharacters = 300;

/** A line, or more where it wraps, that lists a paper; `file` where it is a file with its size. */
interface EnclosureLine extends Span {
  readonly file: boolean;
}

/** Given the document, returns it with such lines in sections of their own, without a heading. */
export function withEnclosureLines(segmented: Segmented): Segmented {
  const lines = segmented.layout.blocks.flatMap((block) => enclosureLines(segmented, block));
  if (lines.length === 0) return segmented;
  return { ...segmented, items: segmented.items.map((item) => withLinesApart(segmented, item, lines)) };
}

/** `Bilag 1: Takstblad 2023` below the signatures: the first line of what is appended to the minutes. */
export function enclosuresIn(segmented: Segmented, part: Span): Span[] {
  return segmented.layout.blocks
    .filter(({ start, end }) => start >= part.start && end <= part.end)
    .flatMap((block) => enclosureLines(segmented, block).map(({ start, end }) => ({ start, end })));
}

/** Such lines of a block: all of it, or the lines from the first one on where text stands above them. */
function enclosureLines(segmented: Segmented, block: Block): EnclosureLine[] {
  const { text } = segmented.layout;
  const { start, end, contents, lines } = block;
  if (contents) return [];
  // `Liite 1 | Tilinpäätös 2017`: the word with its number in one cell, the name in the next of the row.
  const row =
    block.cell && lines.length === 1 ? { start, end: rowAt(segmented.layout, block).at(-1)?.end ?? end } : block;
  const isLabel = /^\S{1,20} [\p{L}\d.]{1,6}(?: \p{Ll}{1,4} \S{1,20} \d{1,3})?:?$/u.test(text.slice(start, end));
  if (isLabel && row.end > end && isEnclosureLine(segmented, row)) return [{ start, end: row.end, file: false }];
  if (listsFiles(text, block)) return [{ start, end, file: true }];
  const spans = lines.map(({ words }) => ({ start: words[0]?.start ?? 0, end: words.at(-1)?.end ?? 0 }));
  const marked = spans.map((span, i) => {
    const before = spans[i - 1];
    if (!isEnclosureLine(segmented, span)) return false;
    const free = !before || /[.!?:)]["”]?$/u.test(text.slice(before.start, before.end));
    return free || isEnclosureLine(segmented, before);
  });
  const first = marked.indexOf(true);
  const from = spans[first];
  if (!from || end - from.start > maxEntryCharacters * marked.filter(Boolean).length) return [];
  return [{ start: from.start, end, file: false }];
}

/** "Appendix 1: Map", "Bilag 2.1: Kort", "LIITE 14 Kartta": the word for an attachment, its number, a sign or blank, and a name or an item. */
function isEnclosureLine({ folded, layout: { text }, lexicon }: Segmented, span: Span): boolean {
  if (!/^\p{Lu}/u.test(text.slice(span.start))) return false;
  const noun = startsWithPhrase(attachmentMatchers(lexicon).nouns, folded.slice(span.start, span.end));
  if (!noun || noun.start > 1) return false;
  const [number, sign = ''] = numberBeforeName.exec(text.slice(span.start + noun.end, span.end)) ?? [];
  const rest = folded.slice(span.start + noun.end, span.end).replace(/^ ?\S{1,6} \(?/u, '');
  if (!number && !startsWithPhrase(attachmentMatchers(lexicon).items, rest)) return false;
  return /[:.–-]/u.test(sign) || !/[.;,]$/u.test(text.slice(span.start, span.end));
}

/** The number behind the word for an attachment, up to where the name begins. */
const numberBeforeName =
  /^\s?(?:\p{Lu}?\d{1,3}(?:\.\d{1,3}){0,2}\p{Ll}?|\p{Lu}|[IVX]{1,4})(\s?[:.–-]\s{1,3}|,?\s{1,3})(?=["”«]?[\p{Lu}\d])/u;

/** "Plan.pdf (212 KB)": each line a file with its size. */
function listsFiles(text: string, { lines }: Block): boolean {
  return lines.every(({ words }) => isSizedFile(text.slice(words[0]?.start ?? 0, words.at(-1)?.end ?? 0)));
}

/** Where a label opens the list already, nothing is done: the rules read on below it. */
function withLinesApart(segmented: Segmented, item: ItemSegment, lines: readonly EnclosureLine[]): ItemSegment {
  const own = lines.filter((line) => line.start >= item.body.start && line.end <= item.body.end);
  const labelled = item.sections.some(({ role, heading }) => role === 'attachments' && heading !== null);
  const apart = labelled ? own.filter(({ file }) => file) : own;
  if (apart.length === 0) return item;
  return { ...item, sections: item.sections.flatMap((section) => split(segmented, section, apart)) };
}

/** The section up to the first line, a section for each run of lines, and what stands between and behind them. */
function split({ layout: { text } }: Segmented, labelled: SectionSegment, lines: readonly Span[]): SectionSegment[] {
  // "Bilaga 1" alone is a label, and with a name it is such a line.
  const opening = lines.find(({ start }) => start === labelled.heading?.start && labelled.role === 'other');
  const section = opening ? { ...labelled, heading: null, body: { ...labelled.body, start: opening.start } } : labelled;
  const inside = lines.filter(({ start, end }) => start >= section.body.start && end <= section.body.end);
  if (section.role === 'attachments' || inside.length === 0) return [labelled];
  const runs = runsOf(text, inside);
  const before = { ...section, body: trimmed(text, { start: section.body.start, end: runs[0]?.start ?? 0 }) };
  const rest = runs.flatMap((run, i): SectionSegment[] => {
    const behind = trimmed(text, { start: run.end, end: runs[i + 1]?.start ?? section.body.end });
    const more: SectionSegment[] = behind.end > behind.start ? [{ role: 'other', heading: null, body: behind }] : [];
    return [{ role: 'attachments', heading: null, body: run }, ...more];
  });
  return section.heading === null && before.body.end <= before.body.start ? rest : [before, ...rest];
}

/** Lines with nothing between them are one list. */
function runsOf(text: string, lines: readonly Span[]): Span[] {
  const runs: { start: number; end: number }[] = [];
  for (const { start, end } of lines) {
    const last = runs.at(-1);
    if (last && text.slice(last.end, start).trim() === '') last.end = end;
    else runs.push({ start, end });
  }
  return runs;
}
