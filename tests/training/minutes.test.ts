import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { attributes } from '#extractors/tagger/labels.ts';
import { extractRuleFacts } from '#pipeline/jobs/workers/extract-pages.ts';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import { inventedPages } from '#training/data/invented.ts';
import { parseSource } from '#training/data/markup.ts';

const source = `# <org>Eastby Rowing Club</org>
| **Present:** | <p present chair>Alma Quill</p> // <p remote member>Bruno Marlow</p> |
**3. <h 3>New roof</h>**
> <d rejected>The offer was declined, <v fail 1 3 ->by three votes to one</v>.</d>
a) <h a 2>Gutters</h>. <closed item>Not for the noticeboard.</closed>`;

async function labelsOf(variant: number) {
  const { document, labelsIn } = inventedPages(source, 'eastby', variant);
  const rules = await extractRuleFacts(document);
  return labelsIn(rules).spans.map(({ start, end, ...label }) => ({
    text: rules.segmented.layout.text.slice(start, end),
    ...label,
  }));
}

it('finds the labels of invented minutes in the text that the product reads', async () => {
  expect(await labelsOf(0)).toEqual([
    { role: 'organization', text: 'Eastby Rowing Club' },
    { role: 'attendee', text: 'Alma Quill', status: 'present', office: 'chair' },
    { role: 'attendee', text: 'Bruno Marlow', status: 'remote', office: 'member' },
    { role: 'heading', text: 'New roof', level: '1' },
    { role: 'itemNumber', text: '3' },
    { role: 'decision', text: 'The offer was declined, by three votes to one.', outcome: 'rejected', passage: 'first' },
    { role: 'vote', text: 'by three votes to one', result: 'fail' },
    { role: 'yes', text: 'one' },
    { role: 'no', text: 'three' },
    { role: 'heading', text: 'Gutters', level: '2' },
    { role: 'itemNumber', text: 'a' },
    { role: 'closed', text: 'Not for the noticeboard.', scope: 'item' },
  ]);
});

it('typesets each variant differently, and always in the same way', () => {
  const pagesOf = (variant: number) => JSON.stringify(inventedPages(source, 'eastby', variant).document);
  const variants = Array.from({ length: 12 }, (_, i) => pagesOf(i));
  expect(new Set(variants).size).toBe(12);
  expect(variants.filter((pages) => pages.includes('"textSource":"ocr"')).length).toBeGreaterThan(0);
  expect(pagesOf(5)).toBe(variants[5]);
});

it.each(['<d adopted>Agreed.', 'Agreed.</d>'])('refuses the unbalanced %s', (text) => {
  expect(() => parseSource(text)).toThrow(/tag/u);
});

it('every file of training minutes parses, with known values', () => {
  const known = {
    decision: attributes.outcome,
    attendee: attributes.status,
    closed: attributes.scope,
    amount: attributes.kind,
  };
  const files = fs.globSync(path.join(packageRoot, 'training/minutes/*/*.txt'));
  const faults = files.flatMap((file) =>
    parseSource(fs.readFileSync(file, 'utf8')).tags.flatMap(({ role, values: [value = ''] }) => {
      const allowed: readonly string[] | undefined = Reflect.get(known, role)?.values;
      return allowed && !allowed.includes(value) ? [`${path.basename(file)}: ${role} ${value}`] : [];
    }),
  );
  expect(files.length).toBeGreaterThan(1000);
  expect(faults).toEqual([]);
});
