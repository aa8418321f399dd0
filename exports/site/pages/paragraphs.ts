// Sets printed lines as paragraphs, points and tables.
import type { Meeting } from '../documents/archive.ts';
import { withPlainBullets } from './bullets.ts';
import { type Html, html } from './html.ts';

const point = /^([•◦▪●·–-]|\(?(?:\d{1,2}|[a-z])[.)])\s(.+)$/su;
/** A number with at most a currency beside it. */
const figure = /^[^\s\d]{0,4} ?\d[\d.,' ]{0,20}[^\s\d]{0,4}$/u;

/** The text has a tab between two cells of a row. One after a bullet only indents. */
export const isRow = (line: string): boolean => (point.exec(line)?.[2] ?? line).trim().includes('\t');

/** One paragraph for each line, and one table for rows that follow each other. Bullets hang. */
export function paragraphs(lines: readonly string[], { language }: Pick<Meeting, 'language'>): Html[] {
  const blocks: (string | string[][])[] = [];
  for (const line of withPlainBullets(lines, language).filter((each) => each.trim() !== '')) {
    const last = blocks.at(-1);
    // A total often stands alone below its column.
    if (Array.isArray(last) && (isRow(line) || figure.test(line))) last.push(line.split('\t'));
    else blocks.push(isRow(line) ? [line.split('\t')] : line);
  }
  return blocks.map((block) => (Array.isArray(block) ? table(block) : paragraph(block)));
}

function paragraph(line: string): Html {
  const [, bullet, rest] = point.exec(line) ?? [];
  if (bullet === undefined) return html`<p>${line}</p>\n`;
  return html`<p class="point"><span>${bullet}</span> <span>${rest}</span></p>\n`;
}

/** The text omits empty cells, so a shorter row is set across all columns, and puts nothing under a wrong head. */
function table(rows: readonly (readonly string[])[]): Html {
  const width = Math.max(...rows.map(({ length }) => length));
  const row = (cells: readonly string[]): Html =>
    cells.length === width
      ? html`${cells.map((cell) => html`<td${figure.test(cell) && html` class="figure"`}>${cell}</td> `)}`
      : html`<td colspan="${width}"><div class="cells">${cells.map((cell) => html`<span${figure.test(cell) && html` class="figure"`}>${cell}</span> `)}</div></td>`;
  const [first = [], ...others] = rows;
  const isFigures = (column: number): boolean =>
    others.some((cells) => cells.length === width && figure.test(cells[column] ?? ''));
  // Words above a column of figures are a header.
  const hasHeader = first.length === width && !/\d/.test(first.join()) && first.some((_, column) => isFigures(column));
  const header = first.map(
    (cell, column) => html`<th scope="col"${isFigures(column) && html` class="figure"`}>${cell}</th> `,
  );
  return html`<table class="printed">${rows.map((cells, at) => html`<tr>${hasHeader && at === 0 ? header : row(cells)}</tr>\n`)}</table>\n`;
}
