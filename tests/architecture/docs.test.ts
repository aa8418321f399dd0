// Links in and to the manual resolve, its commands exist, and its table of limits matches the code.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import { limitDefaults, resolveLimits } from '#pipeline/system/config/limit-overrides.ts';

const glob = (...patterns: string[]) => fs.globSync(patterns, { cwd: packageRoot });
const pages = glob(
  '{README,CONTRIBUTING,SECURITY}.md',
  'docs/*.md',
  '{bench,fixtures,models}/*/README.md',
  '{fixtures,languages,training}/README.md',
);
const read = (file: string) => fs.readFileSync(path.resolve(packageRoot, file), 'utf8');

const prose = (file: string) => read(file).replace(/^```.*?^```/gms, '');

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

it.each(pages)('%s gives no option a value in single quotes, which the Windows command prompt ignores', (page) => {
  expect(read(page).match(/(?:minutebook [a-z]+ [^`'"\n]*|`)--[a-z-]+ '.*/g)).toBeNull();
});

const userPages = glob('{README,SECURITY}.md', 'docs/**/*.md').filter((page) => !page.endsWith('architecture.md'));

/** Flags, paths and values keep the word, as in `--no-tagger`, `models/tagger`, `tagger` and `<model|tagger>`. */
const taggerAsWord = /(?<![-/|`"])\btaggers?\b(?![-/`"])/i;

it.each(userPages)('%s says "offline reader" instead of "tagger"', (page) => {
  expect(
    read(page)
      .split('\n')
      .filter((line) => taggerAsWord.test(line)),
  ).toEqual([]);
});

it('tells the word "tagger" from flags and values', () => {
  const texts = ["the tagger's values", '--no-tagger', '`tagger`', 'tagger_unavailable', '<model|tagger>'];
  expect(texts.filter((text) => taggerAsWord.test(text))).toEqual(["the tagger's values"]);
});

it('detects a missing file and a missing anchor', () => {
  const links = ['docs/missing.md', 'docs/installation.md#missing', '#missing', '#limits'];
  expect(links.filter((link) => resolves('README.md', link))).toEqual(['#limits']);
});

it('has every page that source code, schemas, scripts and help refer to', () => {
  const sources = glob(
    '{apps,bench,catalogue,docs,evaluation,exports,extractors,fixtures,operations,pipeline,scripts,sources,learning,assist,tests,training}/**/*.{ts,tsx}',
    'languages/*/*.yaml',
    '{.ci,scripts}/*',
    'schemas/**/*.{ts,json}',
    '{*.ts,Dockerfile,compose.yaml,package.json}',
  ).filter((file) => path.resolve(packageRoot, file) !== import.meta.filename);
  const references = [...sources, ...pages].flatMap((file) =>
    Array.from(read(file).matchAll(/\b(?:docs\/[\w-]+|CONTRIBUTING)\.md(?:#[\w-]+)?/g), ([link]) => ({
      file,
      link,
    })),
  );
  expect(references).toContainEqual({ file: 'index.ts', link: 'docs/library.md' });
  expect(references.filter(({ link }) => !resolves('README.md', link))).toEqual([]);
});

it.each(pages)('%s gives only scripts that exist', (page) => {
  const { scripts } = JSON.parse(read('package.json'));
  const named = Array.from(read(page).matchAll(/npm run ([\w:-]+)/g), ([, name = '']) => name);
  expect(named.filter((name) => !(name in scripts))).toEqual([]);
  const commands = [...read(page).matchAll(/node (?:--\S+ )*([\w/.-]+\.ts)/g)];
  const broken = commands.filter(([, file = '']) => !fs.existsSync(path.join(packageRoot, file)));
  expect(broken.map(([command]) => command)).toEqual([]);
});

it('has no page that cannot be reached from the README', () => {
  const reached = new Set(['README.md']);
  for (const page of reached)
    for (const link of linksOf(page)) {
      const target = path.join(path.dirname(page), link.replace(/#.*/, ''));
      if (pages.includes(target)) reached.add(target);
    }
  expect(pages.filter((page) => page.startsWith('docs') && !reached.has(page))).toEqual([]);
});

it('documents every limit with its default', () => {
  const rows = prose('docs/installation.md').matchAll(/^\| `([\w.]+)` \| (\d\w*) \|/gm);
  const documented = Object.fromEntries(Array.from(rows, ([, name, value]) => [name, value]));
  expect(Object.keys(documented)).toEqual([...limitDefaults.keys()]);
  expect(resolveLimits(documented)).toEqual({ limits: {} });
});
