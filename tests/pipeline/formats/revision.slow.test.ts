// Revising the stored PDF of a text from the file that is attached to it.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { judgePages } from '#extractors/judgement/judgement.ts';
import { readTypesetPdf } from '#pipeline/readers/formats/pdf-reader/typeset-reading.ts';
import { formattedPages } from '#pipeline/readers/formats/sandboxed/formatted/pages.ts';
import { parseFormatted } from '#pipeline/readers/formats/sandboxed/formatted/read.ts';
import { revise } from '#pipeline/readers/formats/sandboxed/revision/revise.ts';
import { storedPages, streamsOf } from '#pipeline/readers/formats/sandboxed/revision/stored-pdf.ts';
import { textPdf } from '#pipeline/readers/formats/sandboxed/text-pdf.ts';
import { pagesNeedingOcr } from '#pipeline/stages/ocr.ts';
import { defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import { readLimits } from '#pipeline/system/limits.ts';
import type { PageModel } from '#schemas/pages.ts';

/** As if an earlier release had read `attached` as `read`. */
async function stored(read: string, attached = read) {
  const pages = formattedPages((await parseFormatted(Buffer.from(read), 'html')).text);
  return textPdf(pages, [{ bytes: Buffer.from(attached), extension: 'html', pages }]);
}

const placedWords = (pdf: Buffer) =>
  storedPages(streamsOf(pdf)).flatMap(({ lines }, page) =>
    lines.flatMap(({ text, x, baseline }) =>
      Array.from(text.matchAll(/[^ .]+/g), ({ 0: word, index }) => `${word} ${page} ${x + 6 * index} ${baseline}`),
    ),
  );
const long = (word: string) => Array.from({ length: 600 }, (_, i) => word + i).join(' ');

it('leaves a PDF alone that shows its file', async () => {
  const pdf = await stored('<p>Møde “č” <b>☒</b> 😀 afholdt<table><tr><td>Ann<td>Ja</table>');
  const revision = await revise(pdf, () => {});
  expect(revision.pdf).toBe(pdf);
  expect(revision.withholdsMore).toBe(false);
});

it.each([
  ['a paragraph', '<p>One<p>[The secret.]<p>The end.', 2],
  ['words of a long paragraph', `<p>One [secret name] ${long('a')}<p>${long('b')}`, 2],
  ['a table over several pages', `<p>[secret]<table><tr><td>[a name] ${long('a')}<td>${long('b')}</table>`, 3],
])('moves no other word when it removes text: %s', async (_, html, count) => {
  const old = await stored(html.replace(/[[\]]/g, ''), html.replace(/\[.*?\]/g, ''));
  const { pdf, ...rest } = await revise(old, () => {});
  expect(rest).toMatchObject({ typeset: { revised: 'in-place' }, withholdsMore: true });
  const [before, after] = [new Set(placedWords(old)), new Set(placedWords(pdf))];
  expect([before.difference(after).size, after.difference(before).size]).toEqual([count, 0]);
  expect([...after].join()).not.toContain('secret');
});

it.each([
  ['<p>Motion [failed] today.', 'in-place', 'Motion failed today', false],
  ['<table><tr><td>[41.]<td>Wall</table>', 'in-place', '41 Wall', false],
  ['<p>[Wall]<p>Agreed', 'reflowed', 'Wall Agreed', false],
  ['<p>[Confidential]<p>Agreed', 'reflowed', 'Confidential Agreed', true],
])('adds the missing words of %s', async (html, revised, words, withholdsMore) => {
  const { pdf, ...rest } = await revise(
    await stored(html.replace(/\[.*?\]/, ''), html.replace(/[[\]]/g, '')),
    () => {},
  );
  expect(rest).toMatchObject({ typeset: { revised }, withholdsMore });
  expect(
    placedWords(pdf)
      .map((word) => word.split(' ')[0])
      .join(' '),
  ).toBe(words);
});

it('is in doubt about a transcription with redactions, which its PDF does not apply', async () => {
  const bytes = readFileSync(new URL('../../../fixtures/stores/0.7.0/minutes/page.xml', import.meta.url));
  const pages = storedPages(streamsOf(await stored('Quillfeather')));
  expect(await revise(textPdf(pages, [{ bytes, extension: 'xml', pages }]), () => {})).toMatchObject({
    typeset: { doubt: expect.stringContaining('imported again') },
    withholdsMore: true,
  });
});

it('sends no text to OCR, however odd it looks', async () => {
  const pages: PageModel[] = [];
  const info = await readTypesetPdf(
    new Uint8Array(await stored('x#q$z%k \uE000\uE001 '.repeat(200))),
    readLimits,
    (page) => page && pages.push(page),
  );
  expect(pagesNeedingOcr(judgePages({ info: { ...info, typeset: undefined }, pages }), defaultConfiguration)).toEqual([
    1,
  ]);
  for (const ocr of ['auto', 'force'] as const)
    expect(pagesNeedingOcr(judgePages({ info, pages }), { ...defaultConfiguration, ocr })).toEqual([]);
});

it('says where each stored word is when the rows of a table become items', async () => {
  const titles = ['Quay wall', 'Dues', 'Pilots', 'Slipway'];
  const rows = titles.map((title, i) => `<tr><td>Holm<td>${i + 1}<td>Motion<td>${title}`);
  const old = await stored(`<table><tr><th>Mover<th>Item<th>Type<th>Title${rows.join('')}</table>`);
  const { pdf, typeset } = await revise(old, () => {});
  const placesOf = (name: string, file: Buffer) =>
    placedWords(file).flatMap((word) => (word.startsWith(`${name} `) ? [word.split(' ').slice(2).map(Number)] : []));
  for (const name of ['Holm', 'Motion']) {
    const moved = placesOf(name, old).map(([x = 0, y = 0]) => {
      const move = typeset.moves?.find(({ baseline, start, end }) => baseline === y && start <= x && x < end);
      return move && [x + move.dx, y + move.dy];
    });
    expect(moved).toHaveLength(4);
    expect(moved).toEqual(placesOf(name, pdf));
  }
});

it('does not count the pieces of a cut word as removed, which would end a mask on them', async () => {
  const name = 'Hohenbrunnerlindqvistson';
  const old = await stored(`<table><tr><td>${name}${'<td>some words that fill a column'.repeat(6)}</table>`);
  const { pdf, typeset } = await revise(old, () => {});
  expect([old, pdf].map((file) => placedWords(file).join().includes(name))).toEqual([false, true]);
  expect(typeset).toMatchObject({ revised: 'reflowed', removedWords: [] });
});
