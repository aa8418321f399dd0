// The manual quotes the product: its bold words are on the screen, and its messages are printed.
import fs from 'node:fs';
import path from 'node:path';
import { Visitor } from 'oxc-parser';
import { expect, it } from 'vitest';
import { helpAddress, helpPages } from '#apps/review/frame/help-pages.ts';
import { root, sourceFile } from '../architecture/source.ts';
import { pages, readPage } from './pages.ts';

/** Each string of these files, as its fixed parts: a template has a value between one part and the next. */
function stringsIn(...patterns: string[]): string[][] {
  const found: string[][] = [];
  for (const file of fs.globSync(patterns, { cwd: root }))
    new Visitor({
      Literal: ({ value }) => void (typeof value === 'string' && found.push([value])),
      TemplateLiteral: ({ quasis }) => void found.push(quasis.map(({ value }) => value.cooked ?? '')),
    }).visit(sourceFile(file, fs.readFileSync(path.join(root, file), 'utf8')).parsed.program);
  return found;
}

const appStrings = stringsIn('apps/review/**/*.{ts,tsx}', '{assist,exports,pipeline}/**/{labels,providers}.ts');
const allStrings = stringsIn('{apps,catalogue,exports,pipeline,sources,learning,assist,operations}/**/*.{ts,tsx}');

const appTexts = new Set(appStrings.map((parts) => parts.join('…').toLowerCase()));

/** A template's value must be a count, such as "4 documents", or another text of the app, such as "decision". */
function isOnScreen(label: string) {
  const isValue = (value: string) => /^(?:\d+(?: \w+)? ?|meetings?)$/.test(value) || appTexts.has(value.toLowerCase());
  return appStrings.some((parts) => {
    if (parts.length === 1 || !parts[0] || !label.startsWith(parts[0])) return parts.length === 1 && parts[0] === label;
    return new RegExp(`^${parts.map(RegExp.escape).join('(.+)')}$`).exec(label)?.slice(1).every(isValue);
  });
}

const messages = allStrings.map((parts) => parts.join('…'));
const isPrinted = (quoted: string) => messages.some((message) => message.includes(quoted));

/** A bold sentence, which ends in a full stop, is a warning. */
const labelsIn = (page: string) =>
  Array.from(
    readPage(page)
      .replaceAll('`**`', '')
      .matchAll(/\*\*([^*]+)\*\*/g),
    ([, label = '']) => label.replaceAll('\n', ' '),
  ).filter((label) => !label.endsWith('.'));

it.each(pages)('%s names only buttons and labels that the app has', (page) => {
  expect(labelsIn(page).filter((label) => !isOnScreen(label))).toEqual([]);
});

it('lists only messages that the product has, one or more in each row of troubleshooting', () => {
  const rows = readPage('troubleshooting.md').matchAll(/^\| (?!message )(.+?) \|/gm);
  const quoted = Array.from(rows, ([, cell = '']) => cell.slice(1, -1).split('” or “')).flat();
  expect(quoted).toContain('The PDF is encrypted.');
  expect(quoted.filter((message) => !isPrinted(message))).toEqual([]);
});

it('detects a button and a message that do not exist', () => {
  const labels = ['Build the website', 'Build the site', 'Add as decision', 'Add as resolution', 'Release page 2'];
  expect(labels.filter(isOnScreen)).toEqual(['Build the website', 'Add as decision', 'Release page 2']);
  expect(isPrinted('The PDF is locked.')).toBe(false);
});

it.each(Object.values(helpPages))('has %s, to which Help leads', (link) => {
  const [page = '', anchor] = link.split('#');
  const headings = readPage(page).matchAll(/^#+ (.+)$/gm);
  const anchors = Array.from(headings, ([, title = '']) =>
    title.toLowerCase().replaceAll(',', '').replaceAll(' ', '-'),
  );
  expect([undefined, ...anchors]).toContain(anchor);
});

it('leads from a page of the app to its page of the manual, or else to the index', () => {
  expect(['/documents/c9cfd7', '/publish', '/missing'].map(helpAddress)).toEqual([
    '/help/review.md',
    '/help/publishing.md#approving-for-publication',
    '/help/README.md',
  ]);
});
