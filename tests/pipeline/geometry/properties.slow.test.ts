import fs from 'node:fs';
import path from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { goldenCases, goldenFolder } from '#fixtures/golden.ts';
import type { PageModel } from '#schemas/pages.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { extractDrawn, type Pdf, put, read, redraw, rotate, useReader, watermark } from './drawing.ts';

useReader();

const positional = new Set(['evidence', 'confidence', 'pageStart', 'pageEnd']);
const factsOf = ({ meeting, attendance, attendanceChanges, items, attachments }: MinutesRecord) =>
  JSON.parse(
    JSON.stringify({ meeting, attendance, attendanceChanges, items, attachments }, (key, value) =>
      positional.has(key) ? undefined : value,
    ),
  );

const sheet = (pdf: Pdf, { width, height }: PageModel) => pdf.addPage({ size: [width, height], margin: 0 });

async function drawPlainly(folder: string) {
  const { pages } = await read(fs.readFileSync(path.join(goldenFolder, folder, 'source.pdf')));
  const plain = await extractDrawn((pdf) => {
    for (const page of pages) redraw(sheet(pdf, page), page);
  });
  return { pages, plain };
}
const drawn = new Map<string, Awaited<ReturnType<typeof drawPlainly>>>();

/** Draws synthetic minutes plainly and with a change, and compares their facts. */
function holds<Change>(changes: fc.Arbitrary<Change>, draw: (pdf: Pdf, page: PageModel, change: Change) => void) {
  const property = fc.property(fc.constantFrom(...goldenCases), changes, async ({ folder }, change) => {
    const { pages, plain } = drawn.get(folder) ?? (await drawPlainly(folder));
    drawn.set(folder, { pages, plain });
    const changed = await extractDrawn((pdf) => {
      for (const page of pages) draw(pdf, page, change);
    });
    expect(plain.record.items).not.toEqual([]);
    expect(factsOf(changed.record)).toEqual(factsOf(plain.record));
    expect(changed.record.issues.map(({ code }) => code)).toEqual(plain.record.issues.map(({ code }) => code));
  });
  return fc.assert(property, { seed: 1964, numRuns: 8, endOnFailure: true });
}

describe('the facts of synthetic minutes', { timeout: 120_000 }, () => {
  it('survive turning each page', () =>
    holds(fc.shuffledSubarray([90, 180, 270, 0], { minLength: 2 }), (pdf, page, turns) => {
      redraw(sheet(pdf, page), page);
      rotate(pdf, turns[page.number % turns.length] ?? 0);
    }));

  it('survive two-up imposition, at full size or reduced', () =>
    holds(fc.tuple(fc.constantFrom(1, Math.SQRT1_2), fc.constantFrom(0, 90)), (pdf, page, [scale, turn]) => {
      const isLeft = page.number % 2 === 1;
      if (isLeft) rotate(pdf.addPage({ size: [2 * scale * page.width, scale * page.height], margin: 0 }), turn);
      redraw(
        pdf
          .save()
          .scale(scale)
          .translate(isLeft ? 0 : page.width, 0),
        page,
      );
      pdf.restore();
    }));

  const watermarks = fc.record({
    text: fc.constantFrom('DRAFT', 'UDKAST', 'COPY', 'Not approved'),
    angle: fc.constantFrom(0, -8, -45, 30, -90),
    size: fc.integer({ min: 48, max: 90 }),
    colour: fc.constantFrom('#bbbbbb', '#ff9999'),
    opacity: fc.constantFrom(1, 0.4),
  });

  it('survive a watermark', () =>
    holds(watermarks, (pdf, page, { text, ...style }) => {
      redraw(sheet(pdf, page), page);
      watermark(pdf, text, style);
    }));

  it('survive footnote marks', () =>
    holds(fc.integer({ min: 5, max: 30 }), (pdf, page, step) => {
      const marks = new Map(page.words.flatMap((_, i) => (i % step === 0 ? [[i, String(1 + (i % 9))] as const] : [])));
      redraw(sheet(pdf, page), page, marks);
      put(pdf.fillColor('black'), '1 The motion failed 2-7 at an earlier meeting.', 60, page.height - 8, 6);
    }));
});
