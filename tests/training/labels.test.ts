import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { extractRuleFacts } from '#pipeline/jobs/workers/extract-pages.ts';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import { inventedPages } from '#training/data/invented.ts';
import { labelsAt } from '#training/data/placed-labels.ts';
import { documentOf } from '../extractors/typeset.ts';

it('finds a label by the points of its first and last character, also within a word', async () => {
  const document = documentOf(['Present: Alma Quill, Bruno Marlow']);
  const { segmented } = await extractRuleFacts(document);
  const pointOf = (text: string, character: number): [number, number, number] => {
    const [x = 0, y = 0, width = 0, height = 0] =
      document.pages[0]?.words.find((word) => word.text === text)?.box ?? [];
    return [1, x + (width * (character + 0.5)) / text.length, y + height / 2];
  };
  const labels = labelsAt(
    [
      ['p', pointOf('Alma', 0), pointOf('Quill,', 4), 'present', 'chair'],
      ['el', [1, 500, 700], [1, 520, 700]],
    ],
    segmented,
  );
  expect(labels.map(({ start, end, office }) => [segmented.layout.text.slice(start, end), office])).toEqual([
    ['Alma Quill', 'chair'],
  ]);
});

it('typesets old minutes in ragged lines with broken words, and still finds their labels', async () => {
  const title = 'Application from the inhabitants regarding another illumination towards the cemetery enclosure.';
  const source = [1, 2, 3, 4].map((n) => `${n}. <h ${n}>${title}</h>\n<d rejected>Refused.</d>`).join('\n');
  let broken = 0;
  for (const name of ['en-old-a', 'en-old-b', 'en-old-c', 'en-old-d']) {
    const { document, labelsIn } = inventedPages(source, name, 0);
    broken += document.pages.flatMap(({ words }) => words).filter(({ text }) => /[-=]$/u.test(text)).length;
    const rules = await extractRuleFacts(document);
    const { spans, incomplete } = labelsIn(rules);
    const titles = spans.filter(({ role }) => role === 'heading');
    expect(titles.map(({ start, end }) => rules.segmented.layout.text.slice(start, end).replaceAll('\n', ' '))).toEqual(
      Array(4).fill(title),
    );
    expect(incomplete).not.toContain('operative');
  }
  expect(broken).toBeGreaterThan(0);
});

it('the labels of real documents hold no words but the names and values of tags', () => {
  const files = fs.globSync(path.join(packageRoot, 'training/labels/**/*.jsonl'));
  const strings = files.flatMap((file) => fs.readFileSync(file, 'utf8').match(/"[^"]*"/gu) ?? []);
  expect(files.length).toBeGreaterThan(10);
  expect(strings.filter((each) => /\p{Lu}\p{Ll}{2}|\p{L} \p{L}/u.test(each))).toEqual([]);
});
