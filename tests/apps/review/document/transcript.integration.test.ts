import { describe, expect, it } from 'vitest';
import { axeFindings } from '../browser.ts';
import { correct, openDocument, press, recordOf, upload } from './driver.ts';
import { textPdf } from './pdfs.ts';
import { startSession } from './session.ts';

const { server, page } = await startSession();
const minutes = (year: number, signatures: string[]) =>
  textPdf([
    [
      `Aar ${year} den 3. Marts holdt Vrangstrup Sogneraad Møde i Skolen.`,
      '',
      '1. Andragende fra Smeden om Tilskud til en ny Esse.',
      'Man enedes efter nogen Tale om at give ham de',
      'tyve Kroner, som han havde bedt om.',
    ],
    ['2. Skrivelse fra Amtet om Vejen til Stranden.', 'Sagen blev udsat til efter Høst.', '', ...signatures],
  ]);

/** The left edge of a phrase's first character, or the right edge of its last. */
const pointAt = (phrase: string, edge: 'left' | 'right') =>
  page.locator('.transcript p', { hasText: phrase }).evaluate(
    (line, { phrase, edge }): [number, number] => {
      const node = [...line.childNodes].find((child) => child.textContent?.includes(phrase)) ?? line;
      const start = node.textContent?.indexOf(phrase) ?? 0;
      const range = new Range();
      range.setStart(node, start);
      range.setEnd(node, start + phrase.length);
      const box = range.getBoundingClientRect();
      return [box[edge], box.top + box.height / 2];
    },
    { phrase, edge },
  );

describe('the transcript', () => {
  it('selects whole words for a correction, and shows the selected fact', async () => {
    const id = await upload(server, await minutes(1912, []));
    await openDocument(page, id);
    expect(await page.locator('.transcript').count()).toBe(0);
    await page.getByRole('button', { name: 'Transcript' }).click();
    expect(await page.locator('.transcript h2').allTextContents()).toEqual(['Page 1', 'Page 2']);

    await page.mouse.move(...(await pointAt('nedes', 'left')));
    await page.mouse.down();
    await page.mouse.move(...(await pointAt('tyve Kro', 'right')), { steps: 4 });
    await page.mouse.up();
    const selected = 'enedes efter nogen Tale om at give ham de tyve Kroner,';
    expect(await page.locator('.inspector q').textContent()).toBe(selected);
    await page.locator('.text-selection rect').first().waitFor();

    await correct(page, 'd');
    expect((await recordOf(server, id)).items[0]?.decisions.map(({ text }) => text)).toContain(selected);
    await page.locator('.transcript:not(.selecting) mark').first().waitFor();
    expect((await page.locator('.transcript mark').allTextContents()).join(' ')).toBe(selected);
    expect(await axeFindings(page)).toEqual([]);

    await page.mouse.click(...(await pointAt('Amt', 'right')));
    await press(page, 'Shift+ArrowRight');
    expect(await page.locator('.inspector q').textContent()).toBe('Amtet om');
    await press(page, 'Shift+V');
    expect(await page.locator('.transcript').count()).toBe(0);
  });
});

describe('the signers', () => {
  it.each([
    [
      1913,
      ['Peder Vang Formand', 'Alb. Nielsen Mads Krogh', 'Rasmus Peter Thomsen Ant. Madsen', 'K B Lund', 'Kasserer'],
      ['Peder Vang', 'Alb. Nielsen', 'Mads Krogh', 'Rasmus Peter Thomsen', 'Ant. Madsen', 'K B Lund'],
    ],
    [1914, ['Vrangstrup d. 3/3 1914', 'Jens Peter Chr. Holm'], ['Jens Peter Chr. Holm']],
  ])('of %i become attendees with one key', async (year, signatures, names) => {
    const id = await upload(server, await minutes(year, signatures));
    await openDocument(page, id);
    const button = page.getByRole('button', { name: 'Add the signers as attendees' });
    await button.waitFor();
    await correct(page, 'i');
    const { attendance } = await recordOf(server, id);
    expect(attendance.map(({ name, status }) => [name, status])).toEqual(names.map((name) => [name, 'present']));
    expect(await button.count()).toBe(0);
  });
});
