// What the Publish page says of a document.
import { hash } from 'node:crypto';
import { expect, it } from 'vitest';
import { publicationDetails } from '#operations/tasks/publication/details.ts';
import { isWithheld } from '#pipeline/public/view.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { evidence, inventedRecord, item, storeOf, version } from '#tests/exports/invented.ts';

const text = 'Heron Lane 12';
const plain = inventedRecord('a', { items: [item('i1', 'Roads', { public: true })], closures: [], attachments: [] });
const base = { ...plain, extraction: { ...plain.extraction, textSha256: hash('sha256', text) } };
const review = { status: 'corrected' as const, unanchored: [], openedItems: [], closedText: [], closedNames: [] };

async function detailsOf(record: MinutesRecord) {
  const store = await storeOf([record]);
  await store.putIfAbsent(keys.text(record.id, version), Buffer.from(text));
  return { ...(await publicationDetails(store, record.id)), isWithheld: isWithheld(record) };
}

it('quotes the new text of a lapsed clearance', async () => {
  const newText = [{ ...evidence, start: 0, end: 10 }];
  const details = await detailsOf({ ...base, review: { ...review, clearance: 'lapsed', newText } });
  expect(details).toMatchObject({ newText: 'Heron Lane', isWithheld: false });
});

it('tells an unchecked scan from a lost mask', async () => {
  const page = { width: 595, height: 842, rotation: 0, textSource: 'ocr', textTrust: 1, ocrConfidence: 1 } as const;
  const pages = [1, 2, 3].map((number) => ({ ...page, number, unchecked: 'ocr-off' as const }));
  const scan = await detailsOf({ ...base, extraction: { ...base.extraction, pages } });
  expect(scan).toMatchObject({ isWithheld: true, withheld: [{ type: 'document', reason: 'unchecked' }] });
  const masked = await detailsOf({ ...base, review: { ...review, lostMasks: [1] } });
  expect(masked).toMatchObject({ isWithheld: true, withheld: [{ type: 'document', reason: 'mask-unanchored' }] });
});
