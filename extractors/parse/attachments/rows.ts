// Sorts the cells of a list's rows into fields and the one that holds the title.

import type { Segmented } from '#extractors/outline/model.ts';
import { type Span, trimmed } from '#extractors/text/span.ts';
import { type Field, fieldsIn, labelOf, runningNumber, type Wording, wordingOf } from './fields.ts';
import { attachmentThresholds as t } from './thresholds.ts';

export interface Row extends Span {
  /** The parts of each cell. A wrapped line may come after the cells beside it. */
  readonly cells: readonly (readonly Span[])[];
}

export interface List {
  readonly rows: readonly Row[];
  /** The cell that the head of the table calls the title, or -1. */
  readonly titleColumn?: number | undefined;
  /** Each row then begins with a label of its own, such as "Appendix 2", which is no part of the name. */
  readonly isUnlabelled?: boolean;
  /** For a list that closes the minutes: the numbers of the items that its rows may name. */
  readonly items?: ReadonlySet<string> | undefined;
}

/** The fields on one side of a title, and the characters that they take from its cell. */
interface Side {
  readonly fields: Field[];
  length: number;
}

/** A row whose title may still have fields at its ends. */
export interface OpenRow {
  readonly list: List;
  readonly span: Span;
  readonly wording: Wording;
  /** The parts of the title's cell. */
  readonly parts: readonly Span[];
  title: string;
  /** The other cells of free text. */
  readonly notes: readonly string[];
  readonly start: Side;
  readonly end: Side;
}

interface Cell {
  readonly parts: readonly Span[];
  readonly text: string;
  /** Null for free text. */
  readonly fields: readonly Field[] | null;
}

export const bullet: RegExp = /^[\s•●▪■◦○‣*\u{F0B7}\u{F0A7}\u200B–—-]{1,6}/u;

export function rowOf(text: string, { start, end }: Span): Row {
  const cells = Array.from(text.slice(start, end).matchAll(/[^\t]{1,2000}/gu), ({ index, 0: cell }) =>
    trimmed(text, { start: start + index, end: start + index + cell.length }),
  );
  return { start, end, cells: cells.filter((cell) => cell.start < cell.end).map((cell) => [cell]) };
}

/** One character for each of the parts, and one between two of them. */
export const textOf = (text: string, parts: readonly Span[]): string =>
  parts.map(({ start, end }) => text.slice(start, end).replaceAll(/\s/gu, ' ')).join(' ');

export function cellsOf(segmented: Segmented, row: Row): Cell[] {
  const wording = wordingOf(segmented, row);
  return row.cells.map((parts, i) => {
    const text = textOf(segmented.layout.text, parts);
    const bare = text.replace(bullet, '');
    const label = labelOf(bare, wording);
    const whole = label || /^\d{1,3}$/u.test(bare) ? null : fieldsIn(bare, 'cell', wording);
    if (whole) return { parts, text, fields: whole };
    const number = label
      ? ({ ...label, kind: 'number', shape: 'label', setting: 'cell', needs: 0 } as const)
      : runningNumber(bare);
    const rest = bare.slice(number?.length).replace(/^[ .,:]{1,2}/u, '');
    const fields = number && (rest === '' ? [] : fieldsIn(rest, 'cell', wording));
    return { parts, text, fields: fields && [...(number && (i === 0 || label) ? [number] : []), ...fields] };
  });
}

/** Of several columns of free text, the first holds the titles, unless it repeats itself or another has much more to say. */
export function openRows(segmented: Segmented, lists: readonly List[]): OpenRow[][] {
  const all = lists.map(({ rows }) => rows.map((row) => (row.cells.length > 1 ? cellsOf(segmented, row) : [])));
  const free = all.map((list) => list.map((cells) => cells.filter(({ fields }) => !fields)));
  const tables = Map.groupBy(free.flat(), ({ length }) => length);
  const titleColumns = new Map(
    [...tables].map(([count, rows]) => {
      const lengths = Array.from(
        { length: count },
        (_, i) => [...new Set(rows.map((row) => row[i]?.text))].join('').length,
      );
      const distinct = lengths.map(
        (_, i) =>
          new Set(
            free.flatMap((list, at) => list.flatMap((row) => (row.length === count ? `${at} ${row[i]?.text}` : []))),
          ).size,
      );
      const varied = lengths.map((length, i) =>
        (distinct[i] ?? 0) > t.sharedRows * Math.max(...distinct) ? length : 0,
      );
      return [count, varied.findIndex((length) => length * t.titleColumn >= Math.max(...varied))];
    }),
  );
  return lists.map((list, i) =>
    list.rows.map((row, k) => {
      const cells = all[i]?.[k] ?? [];
      const [texts, wording] = [cells.filter(({ fields }) => !fields), wordingOf(segmented, row)];
      // A wide gap in one row does not make a table.
      const isTable = (tables.get(texts.length)?.length ?? 0) > 1 || cells.length > texts.length;
      const title = isTable
        ? (cells.find(
            ({ text }, at) =>
              at === list.titleColumn &&
              /\p{L}{3}/u.test(text) &&
              (texts.length > 1 || texts[0]?.text === text || labelOf(text, wording)),
          ) ??
          texts[titleColumns.get(texts.length) ?? 0] ??
          cells.findLast(({ text }) => /\p{L}{3}/u.test(text)))
        : undefined;
      const at = title ? cells.indexOf(title) : 0;
      const parts = title?.parts ?? row.cells.flat();
      const text = textOf(segmented.layout.text, parts);
      const [lead = '', tail = ''] = [bullet.exec(text)?.[0], /[;,]$/u.exec(text)?.[0]];
      const side = (own: readonly Cell[], { length }: string): Side => ({
        fields: title ? own.flatMap(({ fields }) => fields ?? []) : [],
        length,
      });
      return {
        list,
        span: row,
        wording,
        notes: title ? texts.flatMap((cell) => (cell === title ? [] : cell.text)) : [],
        parts,
        title: text.slice(lead.length, text.length - tail.length),
        start: side(cells.slice(0, at), lead),
        end: side(cells.slice(at + 1), tail),
      };
    }),
  );
}

/** Where the title is printed. Parts that only white space divides are one. */
export function titleSpans({ parts, title, start: { length } }: OpenRow): Span[] {
  const spans: Span[] = [];
  let at = 0;
  for (const part of parts) {
    const [start, end] = [length, length + title.length].map((offset) =>
      Math.min(part.end, part.start + Math.max(0, offset - at)),
    );
    at += part.end - part.start + 1;
    if (start === undefined || end === undefined || start >= end) continue;
    spans.push({ start: spans.at(-1)?.end === start - 1 ? (spans.pop()?.start ?? start) : start, end });
  }
  return spans;
}
