// Writes measured figures into docs/accuracy.md, and repeats the main ones in the README.
import fs from 'node:fs';
import path from 'node:path';
import { MinutebookError } from '../../pipeline/errors.ts';

/** Markdown, by the name in its marker. */
export type Figures = Readonly<Record<string, string>>;

const endMarker = '<!-- end generated -->';

/** The README's columns, and those of the results that they repeat. */
const headlines = {
  'date, time and place': 'meeting',
  'who attended': 'attendance status',
  'agenda items': 'items',
  decisions: 'decisions',
  votes: 'votes',
};

export function writeFigures(figures: Figures, root: string): void {
  const [page, readme] = [path.join(root, 'docs', 'accuracy.md'), path.join(root, 'README.md')];
  const text = withFigures(fs.readFileSync(page, 'utf8'), figures);
  fs.writeFileSync(page, text);
  if (figures.results) fs.writeFileSync(readme, withHeadlines(fs.readFileSync(readme, 'utf8'), text));
}

function withFigures(page: string, figures: Figures): string {
  return Object.entries(figures).reduce((text, [name, markdown]) => {
    const [from, to] = rangeOf(name, text);
    return `${text.slice(0, from)}\n\n${markdown}\n\n${text.slice(to)}`;
  }, page);
}

function rangeOf(name: string, page: string): [number, number] {
  const marker = `<!-- generated: ${name} -->`;
  const from = page.indexOf(marker) + marker.length;
  const to = page.indexOf('<!--', from);
  if (page.includes(marker) && page.startsWith(endMarker, to)) return [from, to];
  throw new MinutebookError('bad_args', `docs/accuracy.md needs the line ${marker}, followed by ${endMarker}.`);
}

/** The README's rows are in the order of the results. A cell with words in place of a score is kept. */
export function withHeadlines(readme: string, page: string): string {
  const cellsOf = (row: string): string[] => row.split('|').map((cell) => cell.trim());
  const [head = [], , ...results] = page
    .slice(...rangeOf('results', page))
    .trim()
    .split('\n')
    .map(cellsOf);
  const header = `| minutes | ${Object.keys(headlines).join(' | ')} |`;
  const lines = readme.split('\n');
  const start = lines.findIndex((line) => line.startsWith(header));
  if (start < 0) throw new MinutebookError('bad_args', `README.md needs a table with the header ${header}`);
  for (const [row, result] of results.entries()) {
    const cells = lines[start + 2 + row]?.split('|') ?? [];
    for (const [i, column] of Object.values(headlines).entries()) {
      const score = Math.round(Number(result[head.indexOf(column)]));
      if (/^ \d{1,3} $/u.test(cells[i + 2] ?? '') && !Number.isNaN(score)) cells[i + 2] = ` ${score} `;
    }
    lines[start + 2 + row] = cells.join('|');
  }
  return lines.join('\n');
}
