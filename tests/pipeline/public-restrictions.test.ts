// Every public output follows the same restrictions.
import { expect, it } from 'vitest';
import { restrictionsOf } from '#pipeline/public/restrictions.ts';
import { publicView, readPublicView } from '#pipeline/public/view.ts';
import { openMemoryStore } from '#pipeline/store/objects/memory.ts';
import { section } from '../catalogue/invented.ts';
import { decided, meeting, review } from '../exports/site/publishing.ts';
import { assumeProtected } from '../protected.ts';

it('hides a number in an item if only the text outside the items labels it as an identity number', () => {
  const sentence = 'Ansøger 99887766 får støtte.';
  const record = meeting('Støtte', { items: [decided(1, 'Støtte', { sections: [section(sentence)] })] });
  const text = `1. Støtte\n${sentence}\nBilag\nCPR-nr. 99887766`;
  expect(publicView(record, text).record?.items[0]?.sections[0]?.text).toBe('Ansøger ████████ får støtte.');
  expect(restrictionsOf(record, text).maskedText()).not.toContain('99887766');
});

it('gives a document without a clearance no view if one is required, and never serialises the full text', async () => {
  const record = meeting('Broen', { more: { review: review({ clearance: 'lapsed' }) } });
  const read = async (onlyCleared: boolean) =>
    readPublicView(await assumeProtected(openMemoryStore(), { [record.id]: { version: '' } }), record, '', {
      onlyCleared,
      text: 'Et fortroligt bilag',
    });
  expect(await read(true)).toMatchObject({ record: null, withheld: [], uncleared: true });
  const preview = await read(false);
  expect(preview).toMatchObject({ record: { id: record.id }, uncleared: true });
  expect(JSON.stringify(preview)).not.toContain('fortroligt');
});
