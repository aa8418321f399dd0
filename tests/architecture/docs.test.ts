// Links in the manual resolve, and its table of limits matches the code.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { packageRoot } from '../../pipeline/config/installation.ts';
import { limitDefaults, resolveLimits } from '../../pipeline/config/limit-overrides.ts';

const pages = fs.globSync(['README.md', 'docs/*.md', '{fixtures,models}/*/README.md', 'training/README.md'], {
  cwd: packageRoot,
});

const prose = (file: string) => fs.readFileSync(path.resolve(packageRoot, file), 'utf8').replace(/^```.*?^```/gms, '');

/** As GitHub derives them from headings. */
const anchorsOf = (file: string) =>
  Array.from(prose(file).matchAll(/^#+ (.+)$/gm), ([, title = '']) =>
    title
      .toLowerCase()
      .replace(/[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-'),
  );

const linksOf = (page: string) =>
  Array.from(
    prose(page)
      .replace(/`[^`\n]*`/g, '')
      .matchAll(/\]\((?!https?:)([^)\s]+)\)/g),
    ([, link = '']) => link,
  );

function resolves(page: string, link: string) {
  const [target, anchor] = link.split('#');
  const file = path.resolve(packageRoot, target ? path.join(path.dirname(page), target) : page);
  return fs.existsSync(file) && (anchor === undefined || anchorsOf(file).includes(anchor));
}

it.each(pages)('%s has no broken link', (page) => {
  expect(linksOf(page).filter((link) => !resolves(page, link))).toEqual([]);
});

it('detects a missing file and a missing anchor', () => {
  const links = ['docs/missing.md', 'docs/configuration.md#missing', '#missing', '#limits'];
  expect(links.filter((link) => resolves('README.md', link))).toEqual(['#limits']);
});

it('links every page from the README', () => {
  const linked = linksOf('README.md').map(path.normalize);
  expect(pages.filter((page) => page.startsWith('docs') && !linked.includes(page))).toEqual([]);
});

it('documents every limit with its default', () => {
  const rows = prose('docs/configuration.md').matchAll(/^\| `([\w.]+)` \| (\d\w*) \|/gm);
  const documented = Object.fromEntries(Array.from(rows, ([, name, value]) => [name, value]));
  expect(Object.keys(documented)).toEqual([...limitDefaults.keys()]);
  expect(resolveLimits(documented)).toEqual({ limits: {} });
});
