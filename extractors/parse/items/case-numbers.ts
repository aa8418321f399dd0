// Lines around a heading, and the heading itself → the numbers of the case, its documents and plans.
//
//   EMN-2023-009832                    ← a line of nothing but a number
//   Sagsnr.: 11/15813   Dok.nr. 4711   ← labelled
//   Design Review PLN13-0060           ← in the title
//   24-0112   A new water tower        ← in the margin, instead of an agenda number

import { hull, spansIn } from '#extractors/annotations/spans.ts';
import { linesIn } from '#extractors/layout/evidence.ts';
import { statedSpans } from '#extractors/layout/links.ts';
import type { Block } from '#extractors/layout/model.ts';
import { cellsOf, rowsOf, tableAt } from '#extractors/layout/tables/table-view.ts';
import type { ItemSegment, Segmented } from '#extractors/outline/model.ts';
import { labelRole } from '#extractors/outline/sections/labels.ts';
import { memoised } from '#extractors/text/memoised.ts';
import { findPhrases } from '#extractors/text/phrases/matcher.ts';
import { overlaps, type Span, sliceOf } from '#extractors/text/span.ts';
import { handlingMatchers } from './matchers.ts';
import { handlingThresholds as t } from './thresholds.ts';

export interface ItemNumbers {
  readonly caseNumber: string | null;
  readonly references: string[];
}

const shapes = {
  /** One token of digits and at least one separator or capital: `00.01.00-P35-1-19`, `EMN-2023-009832`, `11/15813`. */
  token: /^(?=(?:[^\d]{0,40}\d){4})[\p{Lu}\d](?:[\p{L}\d]|[./_-](?=[\p{L}\d])){3,40}$/u,
  separated: /[/_-]|\p{Lu}.{0,20}\d|\d\.\d.{0,20}[\p{Lu}/-]/u,
  /** Dates, years, times, amounts and page counts have the look of numbers but are none. */
  not: /^(?:\d{1,2}[./-]\d{1,2}[./-]\d{2,4}|\d{4}[./-]\d{1,2}[./-]\d{1,2}|\d{4}[-/]\d{2,4}|\d{1,3}(?:[.,]\d{3}){1,4}|\d{1,2}[.:]\d{2}-\d{1,2}[.:]\d{2}|\d{1,4}-\d{1,4})$/u,
  /** A year and a serial number. Alone on a line, only its leading zero tells it from a range. */
  serial: /^\d{1,4}[-/]\d{1,6}$/u,
  yearSerial: /^(?:(?:19|20)\d\d[-/]\d{2,6}|\d{2,6}[-/](?:19|20)\d\d)$/u,
  /** Up to three words, and one token with a figure. */
  anyLabel: /^(\p{Lu}[\p{L}./-]{1,30}(?: [\p{L}./-]{1,20}){0,2})(?:\s?[:#]\s{0,2}|\s)(\S{0,20}\d\S{0,20})$/u,
  paddedSerial: /^(?:19|20)?\d\d[-/]0\d{2,5}$/u,
  /** Too long for the number of an item in one agenda: `24-0112`, `O-2024-112`, `240112`. */
  margin: /^(?:\p{L}{1,5}[-/ ]?)?(?:\d\d(?:\d\d)?[-/]\d{3,6}|\d{3,6}\/\d\d(?:\d\d)?|\d{6,9})$/u,
  /** Three parts are too many for the number of a minute: `WM/2023/0418`, `23/00418/FUL`. */
  filed: /^(?=(?:\D{0,8}\d){6})(?=.{0,20}\p{Lu})[\p{Lu}\d.]{1,8}(?:[/-][\p{Lu}\d]{1,8}){2,4}$/u,
  /** Behind a label a number may have blanks and fewer digits: `LB 425339`, `R/54/7W`. */
  labelled:
    /^\s{0,2}(?:\p{Ll}{2}\.?|#)?\s{0,2}[:#]?\s{0,2}((?:\p{Lu}{1,5}(?:[./]|\s?[:#]?\s?))?[\p{L}\d]{0,12}\d[\p{L}\d]{0,16}(?:[./_‑-][\p{L}\d]{1,16}){0,6})(?=[\s,;).]|$)/u,
  /** In a title: letters, then digits, or parts joined by slashes and dashes. */
  inTitle:
    /(?<![\p{L}\d./-])((?:\p{Lu}{2,6}-?\d{2,6}(?:[-/]\d{2,8}){1,3})|(?:\p{Lu}(?:19|20)\d\d-\d{2,4})|(?:\p{Lu}{1,3}\/\d{1,4}\/\d{1,4}\p{Lu}?)|(?:\d{2}\/\d{4,6}\/\p{Lu}{2,4})|(?:\d{2}\.\d{2}\.\d{2}-\p{Lu}\d{2}-\d{1,5}-\d{2}))(?![\p{L}\d/-])/gu,
} as const;

/** Given an item and the document, returns its case number and other numbers as printed. */
export function itemNumbersOf(item: ItemSegment, segmented: Segmented): ItemNumbers {
  const { cells, otherRows } = rowOf(item, segmented);
  const lines = [...cells, ...metaLines(item, segmented).filter((line) => spansIn(otherRows, line).length === 0)];
  const found = [
    ...labelledNumbers(segmented, item.title, false),
    ...lines.flatMap((line) => labelledNumbers(segmented, line, true)),
  ];
  const bare = [...filedNumber(item, segmented), ...lines.flatMap((line) => bareNumber(segmented, line))];
  const titled = titleNumbers(segmented, item);
  const labelled = found.filter(({ kind }) => kind === 'case').map(({ text }) => text);
  const printed = [...bare, ...titled, ...labelled, ...numberAbove(segmented, item)];
  if (printed.length === 0) printed.push(...(templateNumbers(segmented).get(item.heading.start) ?? []));
  const isFiled = (number: string): boolean =>
    marginNumbers(segmented).includes(number) || (cells.length > 0 && shapes.filed.test(number));
  const inMargin = item.number !== null && isFiled(item.number) ? [item.number] : [];
  // A title may cite the number of another file.
  const guessed = bare.length + labelled.length > 0 ? printed : [...inMargin, ...printed];
  const stated = spansIn(statedSpans(segmented.layout, 'caseNumber'), item.body).slice(0, 1);
  const cases = [...stated.map((span) => sliceOf(segmented.layout.text, span)), ...guessed];
  const references = [...cases.slice(1), ...found.filter(({ kind }) => kind === 'reference').map(({ text }) => text)];
  const [caseNumber = null] = cases;
  const others = new Set(references.filter((reference) => !caseNumber?.includes(reference)));
  return { caseNumber, references: [...others] };
}

/**
 * If the title is a cell of a table: the other cells of its row, and the rows of other cases. Those have their own title
 * in the same column, and three cells or more, unlike the labels and values of a form.
 */
function rowOf({ title, numberSpan }: ItemSegment, { layout }: Segmented): { cells: Span[]; otherRows: Span[] } {
  const [block] = spansIn(layout.blocks, title);
  if (!block?.cell) return { cells: [], otherRows: [] };
  const rows = rowsOf(tableAt(layout, block));
  const own = rows.find((row) => row.includes(block)) ?? [];
  const isCase = (row: readonly Block[]): boolean =>
    row !== own &&
    cellsOf(row).length >= Math.min(3, cellsOf(own).length) &&
    row.some(
      (each) =>
        each.cell?.column === block.cell?.column &&
        /\p{L}{2,20}\s\p{L}{2}[^:]{0,400}$/u.test(sliceOf(layout.text, each)),
    );
  return {
    cells: own.filter(
      (each) =>
        each.cell?.column !== block.cell?.column &&
        each.end - each.start <= t.metaLineChars &&
        !overlaps(each, numberSpan ?? title),
    ),
    otherRows: rows.filter(isCase).map(hull),
  };
}

const knownLines = new WeakMap<ItemSegment, readonly Span[]>();

/** The short lines right below the heading, up to the first line of text; several rules ask for them. */
export function metaLines(item: ItemSegment, segmented: Segmented): readonly Span[] {
  const lines = knownLines.get(item) ?? findMetaLines(item, segmented);
  knownLines.set(item, lines);
  return lines;
}

function findMetaLines(item: ItemSegment, { layout }: Segmented): Span[] {
  const found: Span[] = [];
  for (const line of linesIn(layout, {
    start: item.body.start,
    end: Math.min(item.body.end, item.body.start + t.metaLines * t.metaLineChars),
  })) {
    const start = Math.max(line.words[0]?.start ?? 0, item.body.start);
    const end = Math.min(line.words.at(-1)?.end ?? start, item.body.end);
    if (end - start > t.metaLineChars || found.length >= t.metaLines) break;
    found.push({ start, end });
  }
  return found;
}

/** By the offset of each heading: the number below it, if most items have one of that shape after the same unknown label. */
const templateNumbers = memoised((segmented: Segmented): Map<number, string[]> => {
  const { items, layout, folded, lexicon } = segmented;
  const top = items.filter(({ level }) => level === 1);
  const found = top.flatMap((item) =>
    metaLines(item, segmented).flatMap((line) => {
      const [, label = '', number = ''] = shapes.anyLabel.exec(sliceOf(layout.text, line)) ?? [];
      if (!isCaseNumber(number) && !(shapes.yearSerial.test(number) && !isRange(number))) return [];
      const words = folded.slice(line.start, line.start + label.length);
      // The numbers of documents and of decisions have fields of their own.
      const isKnown =
        labelledNumbers(segmented, line, true).length > 0 || labelRole(words.split(' ')[0] ?? '', lexicon);
      const shape = number.replaceAll(/[\p{L}\d]{1,40}/gu, '9');
      return isKnown ? [] : { at: item.heading.start, number, key: `${words} ${shape}` };
    }),
  );
  const series = [...Map.groupBy(found, ({ key }) => key).values()].find(
    (own) => 2 * own.length > top.length && (top.length === 1 || new Set(own.map(({ number }) => number)).size > 1),
  );
  return new Map(series?.map(({ at, number }) => [at, [number]]));
});

function bareNumber({ layout }: Segmented, line: Span): string[] {
  const text = sliceOf(layout.text, line).replace(/^[([]|[)\]]$/gu, '');
  // `00.01.00A00 - 2008/145792`, `DIGIEJ / 06/17018`: a subject code or initials come first.
  const number = text.replace(/^[\p{Lu}\d.]{2,12} [/-] /u, '');
  return isCaseNumber(number) ? [number] : [];
}

/** `3 2024_GR_00023 – Title`, `41/13  Arkivsaksnr.: 13/198` above the title: between the number of the item and its title. */
function filedNumber({ numberSpan, title }: ItemSegment, segmented: Segmented): string[] {
  if (!numberSpan || title.start - numberSpan.end > t.metaLineChars) return [];
  // A number that is too long for its cell is broken anywhere.
  const between = segmented.layout.text
    .slice(numberSpan.end, title.start)
    .replace(/(?<=[./-]\d{1,8}|[\p{Lu}\d][/-]|\d\.)[ \n](?=\d{1,8}\t$)/u, '');
  const prefixed = /^[.)]?\s(\p{Lu}{2,5}\.?)\s(\d{2,4}[-/]\d{2,6})\t$/u.exec(between);
  if (prefixed) return [prefixed.slice(1).join(' ')];
  const parts = between.split(/[\t\n]/u).map((part) => part.replaceAll(/^[\s.:]{1,4}|[\s–—:-]{1,4}$/gu, ''));
  const filed = parts.filter((part) => isCaseNumber(part.replace(/^((?:19|20)\d{2})\s(?=\p{Lu}{2,5}-)/u, '$1-')));
  if (filed.length > 0) return filed;
  // In this position a short number is no range: `PC 22-061`, `File No. 21-0101`.
  const short = parts.flatMap((part) => /(?:^|\s)((?:\p{Lu}{2,5} )?\d{2,3}[-/]\d{2,6})\.?$/u.exec(part)?.[1] ?? []);
  if (short.length > 0) return short;
  const labelled = labelledNumbers(segmented, { start: numberSpan.end, end: title.start }, false);
  return labelled.filter(({ kind }) => kind === 'case').map(({ text }) => text);
}

/** The items' own numbers, if they are those of files. Numbers of minutes look alike, but run on in small steps. */
const marginNumbers = memoised(({ items }: Segmented): string[] => {
  const numbers = items.flatMap(({ number }) => (number !== null && shapes.margin.test(number) ? number : []));
  const runsOn = (number: string, above = ''): boolean => {
    const before = above.match(/\d{1,9}/gu) ?? [];
    const steps = (number.match(/\d{1,9}/gu) ?? []).map((part, at) => Number(part) - Number(before[at]));
    return steps.every((step) => step >= 0 && step <= t.minuteStep);
  };
  const jumps = numbers.slice(1).filter((number, at) => !runsOn(number, numbers[at])).length;
  return jumps > 0 && jumps >= t.jumpShare * (numbers.length - 1) ? numbers : [];
});

/** `12-14`, `2024/25`, `FY24-25`: the second number closely follows the first. */
function isRange(text: string): boolean {
  const [, from = '', to = ''] = /^(?:FY)?(\d{1,4})[-/](\d{1,4})$/u.exec(text) ?? [];
  const length = Number(from.slice(0, -to.length) + to) - Number(from);
  return !to.startsWith('0') && length > 0 && length <= t.rangeLength;
}

function isCaseNumber(text: string): boolean {
  if (shapes.paddedSerial.test(text)) return true;
  return !text.includes(' ') && shapes.token.test(text) && shapes.separated.test(text) && !shapes.not.test(text);
}

interface Labelled {
  readonly kind: 'case' | 'reference';
  readonly text: string;
}

/** Numbers behind a label; on a meta line the label must open the line or have its colon. */
function labelledNumbers({ folded, layout, lexicon }: Segmented, span: Span, meta: boolean): Labelled[] {
  const text = folded.slice(span.start, span.end);
  const labels = findPhrases(handlingMatchers(lexicon).numberLabels, text);
  const longest = labels.filter(
    (label) =>
      !labels.some(
        (other) =>
          other !== label &&
          other.start <= label.start &&
          other.end >= label.end &&
          other.end - other.start > label.end - label.start,
      ),
  );
  return longest.flatMap((label) => {
    const behind = layout.text.slice(span.start + label.end, span.end);
    const number = shapes.labelled.exec(behind)?.[1];
    const colon = /^\s?[:#]/u.test(behind);
    if (!number || (meta && label.start > 0 && !colon)) return [];
    const isSerial = label.meaning === 'case' && shapes.serial.test(number) && !isRange(number);
    if (shapes.not.test(number) && !isSerial) return [];
    return /\d{2}/u.test(number) || colon ? [{ kind: label.meaning, text: number.trim() }] : [];
  });
}

function titleNumbers({ layout }: Segmented, item: ItemSegment): string[] {
  const title = layout.text.slice(item.title.start, item.title.end);
  if (!/\d{2}/u.test(title)) return closingNumber(title);
  const found = Array.from(title.matchAll(shapes.inTitle), (match) => ({
    text: match[1] ?? '',
    start: match.index,
    end: match.index + match[0].length,
  })).filter(({ text }) => !isRange(text));
  const [first] = found;
  if (!first) return closingNumber(title);
  const joined = found.filter(
    (other, i) => i === 0 || /^\s(?:\p{L}{1,3}|&|,)\s$/u.test(title.slice(found[i - 1]?.end ?? 0, other.start)),
  );
  const last = joined.at(-1) ?? first;
  return [
    sliceOf(title, { start: first.start, end: last.end }),
    ...found.filter((other) => !joined.includes(other)).map((other) => other.text),
  ];
}

/** `A new park (2021-0112345)`: a number in brackets that ends the title. */
function closingNumber(title: string): string[] {
  const number = title.endsWith(')') ? (/\(([^\s()]{5,40})\)$/u.exec(title)?.[1] ?? '') : '';
  return isCaseNumber(number) ? [number] : [];
}

/** Some papers print the number above the title: it counts where most items have one there. */
function numberAbove(segmented: Segmented, item: ItemSegment): string[] {
  const own = lineAbove(segmented, item);
  if (own.length === 0) return [];
  return shareNumbered(segmented) >= t.aboveShare ? own : [];
}

/** 0..1: items of the document with a number above the title. */
const shareNumbered = memoised((segmented: Segmented): number => {
  const { items } = segmented;
  return items.filter((item) => lineAbove(segmented, item).length > 0).length / Math.max(1, items.length);
});

function lineAbove(segmented: Segmented, item: ItemSegment): string[] {
  const line = linesIn(segmented.layout, {
    start: Math.max(0, item.heading.start - 2),
    end: item.heading.start - 1,
  }).at(-1);
  const start = line?.words[0]?.start ?? 0;
  const end = line?.words.at(-1)?.end ?? 0;
  return line && end <= item.heading.start ? bareNumber(segmented, { start, end }) : [];
}
