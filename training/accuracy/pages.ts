// Writes measured figures between their markers in the README and the docs.
import fs from 'node:fs';
import path from 'node:path';
import { MinutebookError } from '#pipeline/system/errors.ts';

/** Markdown, by the name in its marker. */
export type Figures = Readonly<Record<string, string>>;

const pages = ['README.md', 'docs/accuracy.md', 'docs/evaluation.md'];
const endMarker = '<!-- end generated -->';
const markerOf = (name: string): string => `<!-- generated: ${name} -->`;

/** A figure goes into every page that has its marker. */
export function writeFigures(figures: Figures, root: string): void {
  for (const [name, markdown] of Object.entries(figures)) {
    const marked = pages
      .map((page) => path.join(root, page))
      .filter((file) => fs.readFileSync(file, 'utf8').includes(markerOf(name)));
    if (marked.length === 0) throw missingMarker(name);
    for (const file of marked) {
      const text = fs.readFileSync(file, 'utf8');
      const [from, to] = rangeOf(name, text);
      fs.writeFileSync(file, `${text.slice(0, from)}\n\n${markdown}\n\n${text.slice(to)}`);
    }
  }
}

export function rangeOf(name: string, page: string): [number, number] {
  const from = page.indexOf(markerOf(name)) + markerOf(name).length;
  const to = page.indexOf('<!--', from);
  if (page.includes(markerOf(name)) && page.startsWith(endMarker, to)) return [from, to];
  throw missingMarker(name);
}

function missingMarker(name: string): MinutebookError {
  return new MinutebookError(
    'bad_args',
    `One of ${pages.join(', ')} needs the line ${markerOf(name)}, followed by ${endMarker}.`,
  );
}
