import { expect, it } from 'vitest';
import { allParts } from '#catalogue/document-source.ts';
import { decision, inventedRecord, item, on, section } from './invented.ts';

it('keeps a decision that was read as a heading within its item', () => {
  const resolved = 'RESOLVED to set the precept.';
  const heading = `${resolved} Carried 4 votes to 1.`;
  const precept = item(1, 'Precept', {
    evidence: on(1, 0, 10),
    sections: [section('', { heading, evidence: [] })],
    decisions: [decision(1, resolved, { evidence: on(1, 11, 11 + resolved.length) })],
  });
  const { passages } = allParts(inventedRecord({ name: 'a', items: [precept] }), `1. Precept\n${heading}\nAppendix`);
  expect(passages.map(({ text }) => text)).toEqual(['Appendix']);
});
