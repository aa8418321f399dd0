// Which pages are recognised, in which language, how often, and where they are kept.
import { beforeEach, describe, expect, it } from 'vitest';
import type { JudgedDocument, PageJudgement } from '#extractors/judgement/judgement.ts';
import { pipeline } from '#pipeline/pipeline.ts';
import { failedPage, type OcrPage } from '#pipeline/readers/ocr/ocr-page.ts';
import type { OcrRequest } from '#pipeline/readers/ocr/request.ts';
import { ocrAndCache, ocr as ocrStage, pagesNeedingOcr } from '#pipeline/stages/ocr.ts';
import type { Context } from '#pipeline/stages/stage.ts';
import { gzipped } from '#pipeline/store/objects/cache.ts';
import { openMemoryStore } from '#pipeline/store/objects/memory.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import type { Original } from '#pipeline/store/originals/original.ts';
import { describeBuild, formerOcrVersions } from '#pipeline/system/config/build.ts';
import { type Configuration, defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import type { Box } from '#schemas/pages.ts';
import { sampleContext, sampleDocument } from '../samples.ts';

const original: Original = { path: '/scan.pdf', name: 'scan.pdf', sha256: 'a'.repeat(64), size: 1 };
const whole: Box = [0, 0, 595, 842];
const danish = 'og det er en af de som til på med for at ikke der blev har den vi kan et '.repeat(3).trim();

/** A document of so many pages; those in `scans` are pictures. */
function judgedDocument(count: number, scans: readonly number[], language: string | null = 'da'): JudgedDocument {
  const [page] = sampleDocument('Referat').pages;
  if (page === undefined) throw new Error('no page');
  const numbers = Array.from({ length: count }, (_, index) => index + 1);
  const judgements = numbers.map((number): PageJudgement => {
    const isScan = scans.includes(number);
    return {
      page: number,
      layer: isScan ? 'absent' : 'true',
      trust: isScan ? 0 : 1,
      reason: isScan ? 'no-text' : null,
      regions: isScan ? [whole] : [],
    };
  });
  const pages = numbers.map((number) => ({ ...page, number, words: scans.includes(number) ? [] : page.words }));
  return { document: { info: { ...sampleDocument('x').info, pageCount: count }, pages }, judgements, language };
}

let store: Store;
let requests: OcrRequest[];
beforeEach(() => {
  store = openMemoryStore();
  requests = [];
});

/** A context whose recogniser reads `text` on every page and remembers what it was asked. */
function contextWith(
  configuration: Configuration = defaultConfiguration,
  text = danish,
  failed: OcrPage['failed'] = null,
): Context {
  return {
    ...sampleContext(store, { build: describeBuild(pipeline.stages, configuration), configuration }),
    note: () => undefined,
    async recognise(request) {
      requests.push(request);
      const words = text.split(' ').map((word, index) => ({
        text: word,
        box: [50, 20 * index, 50, 12] satisfies Box,
        baseline: 20 * index + 10,
        style: 0,
        confidence: 0.9,
      }));
      const styles = [{ font: '', size: 11, bold: false, italic: false, colour: '#000000' }];
      const found = failed === null ? words : [];
      return {
        page: request.page,
        languages: [...request.languages],
        failed,
        turn: 0,
        skew: 0,
        resolution: 300,
        styles,
        words: found,
        rules: [],
      };
    },
  };
}

const run = async (judged: JudgedDocument, context: Context) =>
  (await ocrStage.run({ original, content: judged }, context)).content;

const asked = (): string[] => requests.map(({ page, languages }) => `${page} ${languages.join('+')}`);

describe('pages to recognise', () => {
  it.each([
    ['auto', [2, 3]],
    ['never', []],
    ['force', [1, 2, 3]],
  ] as const)('with --ocr %s are %j', (ocr, pages) => {
    expect(pagesNeedingOcr(judgedDocument(3, [2, 3]), { ocr, limits: {} })).toEqual(pages);
  });

  it('are never those that could not be read at all', () => {
    const judged = judgedDocument(2, [1, 2]);
    const broken = judged.document.pages.map((page) => (page.number === 1 ? { ...page, failed: 'malformed' } : page));
    const document = { ...judged.document, pages: broken };
    expect(pagesNeedingOcr({ ...judged, document }, { ocr: 'force', limits: {} })).toEqual([2]);
  });
});

describe('recognition', () => {
  it('is done once a page: another run takes what is kept, and gives the same', async () => {
    const judged = judgedDocument(3, [2, 3]);
    const first = await run(judged, contextWith());
    expect(asked()).toEqual(['2 dan', '3 dan']);
    expect(await run(judged, contextWith())).toEqual(first);
    expect(requests).toHaveLength(2);
  });

  it('done for some pages elsewhere leaves only the rest', async () => {
    const judged = judgedDocument(3, [1, 2, 3]);
    await ocrAndCache(original, judged, [1, 3], contextWith());
    await run(judged, contextWith());
    expect(asked()).toEqual(['1 dan', '3 dan', '2 dan']);
  });

  it('is kept under the document, the version with its languages, and the page, in the same bytes every time', async () => {
    const { build } = contextWith();
    const keys = async (): Promise<string[]> => (await Array.fromAsync(store.list('ocr/'))).map(({ key }) => key);
    await run(judgedDocument(1, [1]), contextWith());
    const [key = ''] = await keys();
    expect(key).toBe(`ocr/${original.sha256}/${build.ocrVersion}-dan/1.json.gz`);
    const bytes = await store.get(key);
    await store.delete(key);
    await run(judgedDocument(1, [1]), contextWith());
    expect(await store.get(key)).toEqual(bytes);
  });

  it('is done anew when what is kept is broken', async () => {
    await run(judgedDocument(1, [1]), contextWith());
    const [cached] = await Array.fromAsync(store.list('ocr/'));
    await store.delete(cached?.key ?? '');
    await store.putIfAbsent(cached?.key ?? '', Buffer.from('no gzip'));
    const { pages } = await run(judgedDocument(1, [1]), contextWith());
    expect(pages[0]).toMatchObject({ textSource: 'ocr' });
    expect(requests).toHaveLength(2);
  });

  it('that failed for want of time is tried again in another run, and one that will always fail is not', async () => {
    await run(judgedDocument(2, [1]), contextWith(defaultConfiguration, '', 'reader_timeout'));
    const { pages } = await run(judgedDocument(2, [1]), contextWith(defaultConfiguration, '', 'malformed'));
    expect(pages[0]?.failed).toBe('malformed');
    await run(judgedDocument(2, [1]), contextWith());
    expect(requests).toHaveLength(2);
  });

  it('that an earlier release cached as malformed is done again', async () => {
    const key = `ocr/${original.sha256}/${contextWith().build.ocrVersion}-dan/1.json.gz`;
    await store.putIfAbsent(key, gzipped(failedPage(1, ['dan'], 'malformed')));
    for (const _ of [1, 2]) expect((await run(judgedDocument(1, [1]), contextWith())).pages[0]?.failed).toBeNull();
    expect(requests).toHaveLength(1);
  });

  it.each(['malformed', 'limit', 'reader_timeout', 'reader_crash'] as const)(
    'that fails with %s on every page fails the document',
    async (code) => {
      const running = run(judgedDocument(2, [1, 2]), contextWith(defaultConfiguration, '', code));
      await expect(running).rejects.toMatchObject({ code, message: expect.stringContaining('No page could be read') });
    },
  );

  it('of a page with an image of too many dots fails with limit, unasked', async () => {
    const judged = judgedDocument(2, [1]);
    const pages = judged.document.pages.map((page) => ({
      ...page,
      images: [{ box: whole, pixelWidth: 30_000, pixelHeight: 30_000 }],
    }));
    const found = await run({ ...judged, document: { ...judged.document, pages } }, contextWith());
    expect(found.pages[0]?.failed).toBe('limit');
    expect(requests).toEqual([]);
  });
});

describe('the language of recognition', () => {
  it('is what the user says', async () => {
    await run(judgedDocument(1, [1]), contextWith({ ...defaultConfiguration, ocrLanguages: ['swe', 'fin'] }));
    expect(asked()).toEqual(['1 swe+fin']);
  });

  it('is found by a first look at the first page to be recognised, whichever pages are asked for', async () => {
    await ocrAndCache(original, judgedDocument(3, [2, 3], null), [3], contextWith());
    expect(asked()).toEqual(['2 eng', '2 dan', '3 dan']);
  });

  it('costs an English scan no second pass, even without a cache', async () => {
    store = { ...store, get: async () => null };
    const english = 'the board was of the view that it is to be on the agenda and for the council with '
      .repeat(3)
      .trim();
    await run(judgedDocument(2, [1, 2], null), contextWith(defaultConfiguration, english));
    expect(asked()).toEqual(['1 eng', '2 eng']);
  });

  it('is several at once where a first look at three pages tells nothing', async () => {
    await run(judgedDocument(4, [1, 2, 3, 4], null), contextWith(defaultConfiguration, '12 34'));
    expect(asked().slice(0, 3)).toEqual(['1 eng', '2 eng', '3 eng']);
    expect(asked().slice(3)).toEqual([1, 2, 3, 4].map((page) => `${page} dan+deu+fra`));
  });
});

describe('the version of recognised pages', () => {
  const versionWith = (stages: typeof pipeline.stages, configuration = defaultConfiguration): string =>
    describeBuild(stages, configuration).ocrVersion;
  const raised = (name: string) =>
    pipeline.stages.map((stage) => (stage.name === name ? { ...stage, version: 'next' } : stage));

  it('is fixed under the default engine, since a new one repeats the OCR of every archive', () => {
    const build = describeBuild(pipeline.stages, defaultConfiguration);
    expect(build.ocrVersion).toBe('ae0a76d0');
    expect([6, 7].flatMap((stage) => formerOcrVersions(stage, defaultConfiguration))).toEqual(['d389841e', 'a828b4cd']);
    expect(build.configHash.slice(0, 8)).toBe('fcc76698');
    expect(describeBuild(pipeline.stages, { ...defaultConfiguration, ocrEngine: 'tesseract.js' })).toEqual(build);
  });

  it('does not change with time and memory limits', () => {
    const ocrLimits = { pageSeconds: 600, memoryBytes: 2e9, heapMebibytes: 800 };
    expect(versionWith(pipeline.stages, { ...defaultConfiguration, ocrLimits })).toBe(versionWith(pipeline.stages));
  });

  it('changes with recognition and its limits, and with nothing else', () => {
    const now = versionWith(pipeline.stages);
    expect(versionWith(raised('recognise'))).not.toBe(now);
    expect(versionWith(pipeline.stages, { ...defaultConfiguration, ocrLimits: { pictureMegapixels: 4 } })).not.toBe(
      now,
    );
    for (const stage of ['read', 'judge', 'lay out', 'extract']) expect(versionWith(raised(stage))).toBe(now);
  });
});

it('reads a page again, once, if a release that did not treat markers has cached it', async () => {
  const context = contextWith({ ...defaultConfiguration, ocrLanguages: ['dan'] });
  await run(judgedDocument(1, [1]), { ...context, build: { ...context.build, ocrVersion: 'd389841e' } });
  requests = [];
  for (const _ of [1, 2]) await run(judgedDocument(1, [1]), context);
  expect(asked()).toEqual(['1 dan']);
});
