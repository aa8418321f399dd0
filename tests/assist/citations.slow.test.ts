// Whatever words a model quotes, the text at the span of the citation is its quote.
import fs from 'node:fs';
import path from 'node:path';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { openArchive } from '#operations/archive/archive.ts';
import { makePdf, minutebook } from '../apps/command.ts';
import { scratchFolder } from '../scratch.ts';
import { startScriptedModel } from '../servers/model.ts';
import { stating, writeMinutes } from './asking.ts';

/** Its items take their titles from motions, and a sentence runs over the end of a page. */
const prose = [
  [
    'Orley Borough Council Meeting Minutes',
    'August 6, 2024',
    'Present: Nora Whitfield, Caleb Stroud, Dexter Boyle, Lucas Penn',
    'President Whitfield asked for a motion on the July minutes, which had been sent round.',
    'Lucas Penn said that the wrong street was named in the paragraph on the main. Caleb',
    'Stroud made a motion to accept the minutes with the name of the street put right;',
    'Dexter Boyle seconded the motion; motion was carried by a show of hands.',
    'Dexter Boyle moved to buy a flag (3 × 5 ft.) for the café; Lucas Penn seconded, and it was not',
  ],
  ['approved by the Council, which will take it up again in the spring.', 'The meeting was adjourned at 8:10 PM.'],
];

it('gives each citation the span of its quote', async () => {
  const folder = scratchFolder();
  const [files, store] = [path.join(folder, 'minutes'), path.join(folder, 'store')];
  await writeMinutes(files);
  fs.writeFileSync(path.join(files, 'prose.pdf'), await makePdf(prose.map((lines) => ({ lines }))));
  await minutebook(['import', files, '--store', store]);
  await using archive = await openArchive({ store });
  const texts = new Map<string, string>();
  for (const { document } of (await archive.run('search', { query: 'minutes OR skip' })).hits)
    texts.set(document, Buffer.from((await archive.run('canonicalText', { id: document })) ?? []).toString());
  expect(texts.size).toBe(4);

  const quote = fc
    .tuple(fc.constantFrom(...texts), fc.nat(999), fc.integer({ min: 4, max: 14 }), fc.boolean(), fc.boolean())
    .map(([[id, text], at, length, isElided, isShouted]) => {
      const all = text.split(/\s+/);
      const words = all.slice(at % all.length).slice(0, length);
      const quoted = (isElided && words.length > 3 ? words.with(2, '…') : words).join(' ');
      return { id, quote: isShouted ? quoted.toUpperCase() : quoted };
    });
  let checked = 0;
  const property = fc.property(fc.array(quote, { minLength: 60, maxLength: 60 }), async (quotes) => {
    using model = await startScriptedModel(() =>
      stating(...quotes.map((each) => ({ text: 'So it says.', quotes: [each] }))),
    );
    const { statements } = await archive.run('ask', { question: 'What?', model: 'm', modelUrl: model.url });
    for (const citation of statements.flatMap(({ citations }) => citations)) {
      if (citation.type !== 'quote') throw new Error('No quote.');
      expect(citation.span && texts.get(citation.document)?.slice(citation.span.start, citation.span.end)).toBe(
        citation.quote,
      );
      if (citation.quote.startsWith('approved by')) expect(citation.before).toMatch(/was not\s$/);
      checked += 1;
    }
  });
  await fc.assert(property, { seed: 7, numRuns: 6, endOnFailure: true });
  expect(checked).toBeGreaterThan(120);
});

it('refuses a quote whose ellipsis skips a negation', async () => {
  const folder = scratchFolder();
  const [file, store] = [path.join(folder, 'prose.pdf'), path.join(folder, 'store')];
  fs.writeFileSync(file, await makePdf(prose.map((lines) => ({ lines }))));
  await minutebook(['import', file, '--store', store]);
  await using archive = await openArchive({ store });
  const [hit] = (await archive.run('search', { query: 'flag' })).hits;
  const quoting = (text: string, quote: string) => ({ text, quotes: [{ id: hit?.document ?? '', quote }] });
  using model = await startScriptedModel(() =>
    stating(
      quoting('It was approved.', 'and it was … approved by the Council'),
      quoting('It was refused.', 'Dexter Boyle moved to buy a flag … it was not approved'),
    ),
  );
  const answer = await archive.run('ask', { question: 'What?', model: 'm', modelUrl: model.url });
  expect(answer).toMatchObject({ statements: [{ text: 'It was refused.' }], leftOut: 1 });
});
