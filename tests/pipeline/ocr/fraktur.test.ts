import { expect, it } from 'vitest';
import { withFraktur } from '#pipeline/readers/ocr/fraktur.ts';
import { languagesOf } from '#pipeline/readers/ocr/language-choice.ts';
import { failedPage, type OcrPage } from '#pipeline/readers/ocr/ocr-page.ts';
import { defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import { sampleDocument } from '../samples.ts';

/** `_` is a word that was not found. */
const reading = (line: string, confidence: number): OcrPage => ({
  ...failedPage(1, [], 'limit'),
  failed: null,
  words: line
    .split(' ')
    .flatMap((text, i) =>
      text === '_' ? [] : [{ text, box: [60 * i, 0, 50, 10], baseline: 8, style: 0, confidence }],
    ),
});
const roman = 'Nørby iffe Fælled _ Brolægning';
const fraktur = reading('Rorby ikke Feelled forkastet _', 0.9);

it('takes the Fraktur reading, with the letters and words that only the roman one has', () => {
  expect(
    withFraktur(reading(roman, 0.8), fraktur)
      .words.map(({ text }) => text)
      .join(' '),
  ).toBe('Rørby ikke Fælled forkastet Brolægning');
});

it('keeps the reading of a page in roman type', () => {
  expect(withFraktur(reading(roman, 0.91), fraktur)).toEqual(reading(roman, 0.91));
});

it.each([
  ['da', 0.8, ['dan', 'frk']],
  ['da', 0.95, ['dan']],
  ['fr', 0.8, ['fra']],
])('reads a %s scan of confidence %d with %j', async (language, confidence, expected) => {
  const judged = { language, document: sampleDocument('x'), judgements: [] };
  const chosen = languagesOf(judged, [1], { configuration: defaultConfiguration }, async (_, [model]) =>
    model === 'frk' ? fraktur : reading(roman, confidence),
  );
  expect(await chosen).toEqual(expected);
});
