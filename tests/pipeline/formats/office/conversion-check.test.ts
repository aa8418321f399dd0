// Checks a conversion against the text of its original.
import { expect, it } from 'vitest';
import { binaryWordRuns } from '#pipeline/readers/formats/sandboxed/office/binary-word-runs.ts';
import { lostWords, mayShowConcealed } from '#pipeline/readers/formats/sandboxed/office/conversion-check.ts';
import { withOriginal } from '#pipeline/readers/formats/sandboxed/office/conversion-notes.ts';
import { richTextRuns } from '#pipeline/readers/formats/sandboxed/office/rich-text-runs.ts';
import { docx, inList, paragraph } from '../documents.ts';
import { hiddenFieldDoc, markedWords, rtf, rtfBox, rtfGroup, sample } from './samples.ts';

const read = (...paragraphs: string[]) => richTextRuns(Buffer.from(rtf(...paragraphs)));

it.each([
  ['hidden text', String.raw`Two {\v sealed} offers came.`],
  ['text that was inserted and deleted', String.raw`Two {\deleted\revised\revauth1 sealed} offers came.`],
  ['a deleted field', String.raw`Two {\field{\*\fldinst{\deleted REF a}}{\fldrslt{\deleted sealed}}} offers came.`],
  ['a deleted text box', String.raw`Two {\deleted${rtfBox('sealed')}} offers came.`],
  ['a box in a hidden group', `Two ${rtfGroup(rtfBox('sealed'), 1)} offers came.`],
  ['a switch that ends', String.raw`Two \v sealed\v0  offers\v\plain  came.`],
])('trusts a conversion only if it lacks %s', (_, source) => {
  expect(mayShowConcealed(read(source), 'Two offers came.')).toBe(false);
  expect(mayShowConcealed(read(source), 'Two sealed offers came.')).toBe(true);
});

it('notices moved text that is also left in its old place', () => {
  const original = read(String.raw`Open. {\mvf A warning was given.}`, String.raw`Closed. {\mvt A warning was given.}`);
  expect(mayShowConcealed(original, 'Open.\nClosed. A warning was given.')).toBe(false);
  expect(mayShowConcealed(original, 'Open. A warning was given.\nClosed. A warning was given.')).toBe(true);
});

it('compares words whatever their encoding', () => {
  const original = read(String.raw`S\'f8ren og \u197?se {\v ikke} m\u248\'f8dte den {\deleted 3}{\revised 4}. maj`);
  expect(mayShowConcealed(original, 'Søren og Åse mødte den 4. maj')).toBe(false);
  expect(mayShowConcealed(original, 'Søren og Åse mødte den 34. maj')).toBe(true);
});

it('does not take the automatic number of an item for a deleted number', async () => {
  const bytes = Buffer.from(rtf('Paths', String.raw`Paint {\deleted 1}{\revised two} stiles.`));
  const doubtOf = async (text: string) => {
    const converted = Buffer.from(docx(paragraph('Paths', inList(1)) + paragraph(text)));
    return (await withOriginal({ omitted: {} }, { format: 'rtf', bytes }, converted)).doubt;
  };
  expect(await doubtOf('Paint two stiles.')).toBeUndefined();
  expect(await doubtOf('Paint 1 two stiles.')).toBeDefined();
});

it('never trusts a hidden drop-down field, whose choice is stored apart', () => {
  const field = String.raw`{\field{\*\fldinst FORMDROPDOWN}{\fldrslt}}`;
  expect([field, String.raw`{\v${field}}`].map((source) => mayShowConcealed(read(source), ''))).toEqual([false, true]);
});

it('finds the concealed runs of a Word 97 file', () => {
  const wordsIn = (doc: Buffer, isConcealed: boolean) =>
    binaryWordRuns(doc)
      .body.flatMap((run) => (run.isConcealed === isConcealed ? run.text : []))
      .join(' ');
  expect(wordsIn(sample('doc'), false)).toContain('Slipway');
  expect(markedWords(wordsIn(sample('doc'), true), 'Secret')).not.toEqual([]);
  expect(wordsIn(hiddenFieldDoc(), true)).toContain('Secrethiddeninput');
  expect(wordsIn(hiddenFieldDoc(), false)).not.toContain('FORMTEXT');
});

it('counts lost words only if they are many, and were not left out on purpose', () => {
  const words = Array.from({ length: 80 }, (_, index) => String(index));
  const original = read(words.join(' '), String.raw`{\footer ${'page '.repeat(30)}}`);
  const lost = (kept: number, omitted = 0) => lostWords(original, words.slice(0, kept).join(' '), omitted);
  expect([lost(80), lost(75), lost(50), lost(50, 28)]).toEqual([0, 0, 30, 0]);
});
