import { expect, it } from 'vitest';
import { correctedTitle, withTitlesCorrected } from '../../../pipeline/ocr/postprocess/misread-titles.ts';
import { sampleDocument } from '../samples.ts';

it.each([
  ['Clir', 'Cllr'],
  ['ClIr.', 'Cllr.'],
  ['C1lrs:', 'Cllrs:'],
  ['Cllir', 'Cllr'],
  ['MIle', 'Mlle'],
])('%s is %s', (text, expected) => expect(correctedTitle(text)).toBe(expected));

it.each(['Cllr', 'Mile', 'Mille', 'Clive', 'Cliff', 'Clip', 'Bills', 'XIIIe'])('%s stays', (text) =>
  expect(correctedTitle(text)).toBe(text),
);

it('corrects OCR and the layer of a scan, but not typed text', () => {
  const changes = [{ ocrConfidence: 0.9 }, { layerFinding: 'hidden-layer' as const }, {}];
  const pages = sampleDocument('Clir Holm').pages.flatMap((page) => changes.map((change) => ({ ...page, ...change })));
  expect(pages.map((page) => withTitlesCorrected(page).words[0]?.text)).toEqual(['Cllr', 'Cllr', 'Clir']);
});
