import { describe, expect, it } from 'vitest';
import { axeFindings } from '../browser.ts';
import { correct, openDocument, press, recordOf, selectText, upload } from './driver.ts';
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

describe('an election', () => {
  const election = (year: number) =>
    textPdf([
      [
        `Aar ${year} den 3. Marts holdt Vrangstrup Sogneraad Møde i Skolen.`,
        '',
        '1. Tilsyn med Skolen.',
        'Man talte længe. Hvervet gik til A. P. Vang og Chr. Holm for to Aar. De takkede.',
        '',
        '2. Vejen til Stranden.',
        'Det vedtoges at lægge Grus paa Vejen.',
      ],
    ]);

  it('takes its sentence and its people from the page', async () => {
    const id = await upload(server, await election(1915));
    await openDocument(page, id);
    await selectText(page, 'Hvervet');
    await press(page, '.');
    const sentence = 'Hvervet gik til A. P. Vang og Chr. Holm for to Aar.';
    expect(await page.locator('.inspector q').textContent()).toBe(sentence);
    await selectText(page, 'A. P. Vang og Chr. Holm');
    await correct(page, 'Shift+P');
    await selectText(page, 'Chr. Holm');
    await correct(page, 'Shift+P');
    expect((await recordOf(server, id)).items[0]?.decisions).toMatchObject([
      { text: sentence, outcome: 'elected', elected: [{ name: 'A. P. Vang' }, { name: 'Chr. Holm' }] },
    ]);
    expect(await axeFindings(page)).toEqual([]);
  });

  it('shows that its page is loading, and does not suggest a deleted decision', async () => {
    // Under the same name it would replace the last test's file, and inherit its corrections while it is open.
    const id = await upload(server, await election(1916), '1916.pdf');
    const slow = Promise.withResolvers<void>();
    await page.route(`**/${id}/original`, (route) => slow.promise.then(() => route.continue()));
    const opened = openDocument(page, id);
    await page.getByText('Loading page 1').waitFor();
    // It appears after a delay, and Playwright takes a transparent element for visible.
    const opacity = () => page.getByText('Loading page 1').evaluate((sign) => getComputedStyle(sign).opacity);
    await expect.poll(opacity, { timeout: 30_000 }).toBe('1');
    expect(await axeFindings(page)).toEqual([]);
    slow.resolve();
    await opened;
    expect(await page.getByText('Loading page 1').isVisible()).toBe(false);

    const row = page.getByRole('option', { name: /Det vedtoges at lægge Grus/ });
    await row.click();
    await correct(page, 'x');
    const { issues, review } = await recordOf(server, id);
    expect(issues.map(({ code }) => code)).not.toContain('DECISION_UNEXPLAINED');
    expect(review?.dismissedSuggestions).toMatchObject([{ role: 'decision' }]);
    expect(await row.count()).toBe(0);
    expect(await page.locator('#tab-history').textContent()).toBe('History 1');
  });
});

describe('a volume', () => {
  it('has one body, however its name is spelled', async () => {
    const pages = ['Klitby Sogneraad', 'Sogneraadet'].map((body, at) => [
      `Aar 1921 den ${at + 3}. Marts holdt ${body} Møde i Skolen.`,
      '',
      '1. Skrivelse fra Amtet om Broen.',
      'Sagen blev udsat.',
      '',
      'Mødet hævet.',
    ]);
    await openDocument(page, await upload(server, await textPdf(pages), 'protokol.pdf'));
    await selectText(page, 'Klitby Sogneraad');
    await correct(page, '2');
    await page.goto('/documents?q=protokol');
    const bodies = page.getByRole('row', { name: /protokol\.pdf/ }).locator('[data-row]');
    await bodies.nth(1).waitFor();
    await expect.poll(async () => new Set(await bodies.allTextContents()).size, { timeout: 30_000 }).toBe(1);
    expect(await axeFindings(page)).toEqual([]);
    await page.goto('/');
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
