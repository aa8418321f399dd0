// What a record says about words that OCR was unsure of, and about handwriting.
import { describe, expect, it } from 'vitest';
import { countsText } from '#apps/cli/views/report-view.ts';
import { layOut } from '#extractors/layout/lay-out.ts';
import { reportOn } from '#pipeline/jobs/intake/local/report.ts';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { pagePlans } from '#pipeline/public/pdf/page-plans.ts';
import { identity } from '#pipeline/readers/pdf/matrix.ts';
import { qualityOf } from '#pipeline/store/records/quality.ts';
import { summarise, summariseFile } from '#pipeline/store/records/summary.ts';
import type { ReadDocument } from '#schemas/pages.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { recognised } from '../recognised.ts';
import { documentOf } from '../typeset.ts';

const lines = [
  '!Referat af bestyrelsesmøde den 12. maj 2022',
  '',
  '!1. Nyt tag',
  'Formanden fremlagde et tilbud fra tømreren.',
  'Beslutning: Bestyrelsen bevilgede 48.000 kr. til et nyt tag.',
  '',
  '!2. Kontingent',
  'Kassereren fremlagde et forslag om kontingentet.',
  'Beslutning: Forslaget blev vedtaget med 17 stemmer for og 4 stemmer imod.',
];
const recordOf = async (document: ReadDocument) => (await extractPages(document)).record;
const doubting = (doubted: RegExp, doubt = 0.8) => recordOf(recognised(documentOf(lines), { doubted, doubt }));
const warnings = ({ issues }: MinutesRecord) => issues.filter(({ code }) => code === 'OCR_LOW_CONFIDENCE');
const sure = await doubting(/^$/u);

describe('a word that OCR was unsure of', () => {
  it.each<[string, RegExp, string, (record: MinutesRecord) => number | undefined]>([
    ['date', /^2022$/u, '/meeting/date', ({ meeting }) => meeting.confidence.date],
    ['amount', /^48\.000$/u, '/items/0/decisions/0', ({ items }) => items[0]?.decisions[0]?.confidence],
    ['vote count', /^17$/u, '/items/1/votes/0', ({ items }) => items[1]?.votes[0]?.confidence],
  ])('lowers the confidence of its %s, with a warning', async (what, doubted, path, confidenceIn) => {
    const [unsure, worse] = [await doubting(doubted), await doubting(doubted, 0.3)];
    expect(confidenceIn(unsure)).toBeLessThan(0.95 * (confidenceIn(sure) ?? 0));
    expect(confidenceIn(worse)).toBeLessThan(0.6 * (confidenceIn(sure) ?? 0));
    expect(warnings(unsure)).toMatchObject([{ path, severity: 'warning', message: expect.stringContaining(what) }]);
  });

  it('lowers that of a sentence a little, and no other', async () => {
    const record = await doubting(/^Bestyrelsen$/u, 0.3);
    const ratio = (item: number) =>
      (record.items[item]?.decisions[0]?.confidence ?? 0) / (sure.items[item]?.decisions[0]?.confidence ?? 0);
    expect(ratio(0)).toBeGreaterThan(0.85);
    expect(ratio(0)).toBeLessThan(1);
    expect(ratio(1)).toBe(1);
    expect([...warnings(record), ...warnings(sure)]).toEqual([]);
  });
});

describe('a page of handwriting', () => {
  const withHandwriting = (...pages: string[][]): ReadDocument => {
    const document = recognised(documentOf(...pages, ['rrl aAe Fe', 'ufe ssp mm']));
    const marked = { handwritten: true as const, ocrConfidence: 0.4 };
    return { ...document, pages: document.pages.map((page, i) => (i < pages.length ? page : { ...page, ...marked })) };
  };

  it('gets an error with the remedy, and is not judged by its noise', async () => {
    const { issues } = await recordOf(withHandwriting());
    const message = expect.stringMatching(/handwritten.+--transcribe.+ALTO, PAGE XML or hOCR/u);
    expect(issues[0]).toMatchObject({ code: 'PAGE_WITHOUT_TEXT', severity: 'error', message });
    for (const code of ['NOT_MINUTES', 'LANGUAGE_UNSUPPORTED', 'OCR_LOW_CONFIDENCE'])
      expect(issues.map((issue) => issue.code)).not.toContain(code);
  });

  it('gives no facts, whatever its noise looks like', async () => {
    const document = recognised(documentOf(lines), { doubted: /./u, doubt: 0.78 });
    const record = await recordOf({
      ...document,
      pages: document.pages.map((page) => ({ ...page, handwritten: true })),
    });
    expect(sure.items).not.toEqual([]);
    expect(record).toMatchObject({
      items: [],
      attendance: [],
      meeting: { date: null, organization: null, title: null },
    });
  });

  it('is grey in the public PDF, as no mask or closure can be found on it', async () => {
    const layout = layOut(withHandwriting(lines));
    const open = { lines: new Set(layout.lines), items: new Map(), hasClosed: false };
    const shared = { first: null, last: null };
    const meeting = {
      layout,
      open,
      masked: layout.text,
      shared,
      hasMasks: false,
      isInVolume: false,
      hasOcr: true,
      unchecked: [],
    };
    const plans = await Array.fromAsync(pagePlans(meeting, async () => () => identity));
    expect(plans.map(({ redactions }) => redactions.windows)).toEqual([null, []]);
  });

  it('is counted in the import summary, once if two meetings share it', async () => {
    const record = await recordOf(withHandwriting(lines));
    const summary = summariseFile([record, record]);
    expect(summary).toMatchObject({ status: 'partly-read', handwrittenPages: [2] });
    const quality = qualityOf(
      [summary, summarise(record), summarise(sure)].map((summary) => ({ id: '', name: '', summary })),
    );
    expect(countsText({ ...reportOn([], 0), ...quality }, 1)).toMatch(/handwritten.+2.+pages that OCR cannot read/u);
    expect(summarise(sure)).not.toHaveProperty('handwrittenPages');
  });
});
