// Broken fonts through the real reader and OCR.
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import * as fc from 'fast-check';
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { layOut } from '#extractors/layout/lay-out.ts';
import { garbledPages } from '#extractors/privacy/closures/unchecked.ts';
import { pageIssues } from '#extractors/validation/page-checks.ts';
import { type BrokenFont, withBrokenFont } from '#fixtures/hostile/broken-font.ts';
import { fontLigatures } from '#fixtures/hostile/ligature-font.ts';
import { factExtraction, pageReading, reading } from '#pipeline/pipeline.ts';
import { openReaderPool, type ReaderPool } from '#pipeline/readers/formats/pdf-reader/pool.ts';
import { recoverGlyphs } from '#pipeline/readers/ocr/glyphs/recovery.ts';
import { type OcrPool, openOcrPool } from '#pipeline/readers/ocr/pool.ts';
import type { OcrRequest } from '#pipeline/readers/ocr/request.ts';
import type { Context } from '#pipeline/stages/stage.ts';
import { openMemoryStore } from '#pipeline/store/objects/memory.ts';
import type { Original } from '#pipeline/store/originals/original.ts';
import { defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import { sampleContext, sha256 } from '../samples.ts';

const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook-glyphs-test-'));
let readers: ReaderPool;
let ocr: OcrPool;
let context: Context;
let requests: OcrRequest[];

beforeAll(async () => {
  [readers, ocr] = await Promise.all([openReaderPool({ size: 1 }), openOcrPool({ size: 1 })]);
});
beforeEach(() => {
  requests = [];
  const recognise = (request: OcrRequest) => {
    requests.push(request);
    return ocr.recognise(request);
  };
  const store = openMemoryStore();
  context = { ...sampleContext(store, { read: readers.read, recognise }), note: ignore };
});
afterAll(async () => {
  await Promise.all([readers.close(), ocr.close()]);
  fs.rmSync(folder, { recursive: true, force: true });
});

const ignore = (): void => undefined;

function originalOf(pages: readonly (readonly string[])[], font?: BrokenFont): Original {
  const bytes = withBrokenFont(pages, font);
  const file = path.join(folder, `${sha256(bytes)}.pdf`);
  fs.writeFileSync(file, bytes);
  return { path: file, name: 'minutes.pdf', sha256: sha256(bytes), size: bytes.length };
}

async function textOf(original: Original, changes: Partial<Context> = {}): Promise<string> {
  const { content } = await pageReading.run(original, { ...context, ...changes }, ignore);
  return content.pages.flatMap(({ words }) => words.map(({ text }) => text)).join(' ');
}

const minutes = [
  [
    'Minutes of the Executive Committee meeting',
    'Held on Tuesday 4 March 2025 at 7.00 pm in the parish office',
    'Present: Justin Croft (Chair), Hattie Griffin, Scott Whitfield',
    'Apologies: Martina Fairflax',
    '1. Lighting on the first floor',
    'The Clerk had received a letter after the flood and a quotation for the fittings.',
    'RESOLVED that the draft of the notice be approved.',
  ],
  [
    '2. Traffic at the station',
    'Matters were left until the officer has the final figures on cutting the flow.',
    'RESOLVED that the item be deferred to the next meeting.',
  ],
];

it('remapping the ligatures of a font leaves the facts unchanged, without OCR of a whole page', async () => {
  const factsOf = async (font?: BrokenFont) => {
    const { content } = await factExtraction.run(originalOf(minutes, font), context, ignore);
    const { kind, meeting, attendance, items, attachments } = content.facts;
    return { kind, meeting, attendance, items, attachments };
  };
  const sound = await factsOf();
  expect(sound.attendance.map(({ name }) => name)).toContain('Hattie Griffin');
  expect(requests).toEqual([]);
  const symptoms = (text: string, i: number) =>
    fc.constantFrom('\ufffd', null, '\0', ' ', text.charAt(0), 'ƟƩŌƫƞĮĸ'.charAt(i), String.fromCharCode(0xe000 + i));
  const wrong = fc.record(Object.fromEntries(fontLigatures.map((text, i) => [text, symptoms(text, i)])));
  await fc.assert(
    fc.property(fc.record({ wrong, simple: fc.boolean() }), async (font) => {
      expect(await factsOf(font)).toEqual(sound);
    }),
    { seed: 29, numRuns: 6, endOnFailure: true },
  );
  expect(requests.filter(({ words }) => words === undefined)).toEqual([]);
});

it.each(['=', '6', 'Q'])('a ligature that is mapped to %s is found by its words', async (ti) => {
  expect(await textOf(originalOf(minutes, { wrong: { ti } }))).toBe(minutes.flat().join(' '));
});

it('ÿ becomes ß where ß is printed', async () => {
  const lines = ['Der Vorsitzende begrüßt die Mitglieder und schließt die Sitzung in der Hauptstraße.'];
  expect(await textOf(originalOf([lines], { wrong: { ß: 'ÿ' } }))).toBe(lines.join(' '));
});

it('real letters that look like a broken font stay', async () => {
  const lines = ["Le conseil de L'Haÿ-les-Roses et la ville d'Aÿ ont reçu Pierre Louÿs, Ōta et Līga Kalnīte."];
  expect(await textOf(originalOf([lines]))).toBe(lines.join(' '));
});

it('a glyph that is no ligature is read as well', async () => {
  const lines = ['Le comité a décidé que la réunion de février sera dans la salle des mariages.'];
  expect(await textOf(originalOf([lines], { wrong: { é: '\ufffd' } }))).toBe(lines.join(' '));
});

it('a glyph is read once, from a few words, and every worker gets the same pages', async () => {
  const original = originalOf([...minutes, ...minutes, ...minutes], { wrong: { ti: '\ufffd' } });
  const { content } = await reading.run(original, context, ignore);
  expect(requests.map(({ page, words }) => [page, words?.length])).toEqual([[1, 5]]);
  expect(JSON.stringify(content)).not.toContain('\ufffd');
  expect((await reading.run(original, context, ignore)).content).toEqual(content);
  expect(await recoverGlyphs(content.document, original, context)).toBe(content.document);
  expect(requests).toHaveLength(1);
});

it('without OCR, the glyph stays unknown', async () => {
  const configuration = { ...defaultConfiguration, ocr: 'never' } as const;
  expect(await textOf(originalOf(minutes, { wrong: { ti: '\0' } }), { configuration })).toContain('Execu\ufffdve');
  expect(requests).toEqual([]);
});

const sums = ['The council received the accounts of the year', 'It was resolved to pay 4750 pounds and 286 more'];
const lostDigits = { wrong: Object.fromEntries([...'0245678'].map((digit) => [digit, '\u0001'])) };

it('reads by OCR only the words whose glyphs stay unknown', async () => {
  const { content } = await pageReading.run(originalOf([sums], lostDigits), context, ignore);
  const words = content.pages.flatMap((page) => page.words);
  expect(words.map(({ text }) => text).join(' ')).toBe(sums.join(' '));
  expect(words.flatMap(({ text, confidence }) => (confidence ? text : []))).toEqual(['4750', '286']);
});

it('warns before publication of words that stay garbled', async () => {
  const pagesOf = async (ocr: 'auto' | 'never') => {
    const own = { ...context, configuration: { ...defaultConfiguration, ocr } };
    const { content } = await pageReading.run(originalOf([sums], lostDigits), own, ignore);
    const issues = pageIssues(layOut(content), content.info);
    return garbledPages({ issues, extraction: { pages: content.pages } } as never);
  };
  expect([await pagesOf('never'), await pagesOf('auto')]).toEqual([[1], []]);
});
