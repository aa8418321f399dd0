// What revised pages read of web pages and Word files that the stored pages do not.
import { describe, expect, it } from 'vitest';
import { detectLanguage } from '#extractors/languages/detection.ts';
import { lexicons } from '#extractors/languages/languages.ts';
import { fileSizeAtEnd } from '#extractors/parse/items/file-size.ts';
import { readHtml } from '#pipeline/readers/formats/sandboxed/formatted/html/read.ts';
import { type Block, paragraphsIn, plainText } from '#pipeline/readers/formats/sandboxed/formatted/model.ts';
import { formattedPages } from '#pipeline/readers/formats/sandboxed/formatted/pages.ts';
import { readDocx } from '#pipeline/readers/formats/sandboxed/formatted/word/docx.ts';
import { docx, fieldMark, paragraph, run, table, withMargin } from './documents.ts';

const textOf = (blocks: readonly Block[] = []) =>
  paragraphsIn(blocks)
    .map((each) => plainText(each).trim())
    .filter(Boolean)
    .join('|');
const title = '<p>Harbour Board, 4 May 2021</p>';
const read = (html: string) => textOf(readHtml(html, {}).blocks);
const links = (...texts: string[]) => texts.map((text) => `<li><a href="page.asp">${text}</a>`).join('');
const rows = (...all: string[]) =>
  `<table>${all.map((row) => `<tr><td>${row.replaceAll('|', '<td>')}`).join('')}</table>`;

describe('the controls of a web page', () => {
  it.each([
    `<ul>${links('Calendar', 'County Council', 'Parties')}</ul>${title}`,
    `<table><tr><td><a href=a>Calendar</a> | <a href=b>Bodies</a> | <a href=c>Search</a></table>${title}`,
    `${title}<div id=leftNav><b>Menu</b><ul>${links('County Council', 'Committees')}</ul></div>`,
    `${title}<ul role=menu>${links('Follow', 'Report')}</ul>`,
    `${title}<p><a href=print.pdf>Hent som PDF</a> <a href=#>Kopier link</a></p>`,
    `${title}<span class=tool>Seite drucken</span>`,
  ])('are left out, but stay in the pages that decide the id: %s', (html) => {
    expect(read(html)).toBe('Harbour Board, 4 May 2021');
    expect(textOf(readHtml(html).blocks)).not.toBe(read(html));
  });

  it.each([
    `<p>Present</p><ul>${links('Ann Holm', 'Bo Ek', 'Ida Lund')}</ul>`,
    '<div class=menu><a href=budget.pdf>Budget</a></div>',
    `<ul class=nav>${links('1. Quay wall', '2. Dues')}</ul>`,
    '<div class=tools>Confidential <a href=a>The harbour master and the pilots of the estuary</a></div>',
    '<p>Members may <a href=a>download</a> it.',
    '<h2><a href=#a>Share</a></h2>',
    '<p><a href=a>Download speeds in the harbour</a>',
  ])('are not the links of minutes: %s', (html) => {
    expect(read(title + html)).toBe(textOf(readHtml(title + html).blocks));
  });
});

describe('the links of a web page', () => {
  it.each([
    '<a href=a.pdf>PDF</a><a href=b>Schedule</a>',
    '<a href=a.pdf class="btn btn-sm">PDF</a>Schedule',
    '<a href=a.pdf><span class=badge>PDF</span>Schedule</a>',
    '<span style="display: inline-block; padding: 4px"><a href=a.pdf style="display: block">PDF</a></span>Schedule',
    '<span style="display: flex; gap: 1em"><span>PDF</span><a href=b>Schedule</a></span>',
  ])('are apart from a button beside them, but not in the pages that decide the id: %s', (html) => {
    expect(read(`${title}<p>${html}`)).toBe('Harbour Board, 4 May 2021|PDF Schedule');
    expect(textOf(readHtml(`${title}<p>${html}`).blocks)).toContain('PDFSchedule');
  });

  it.each(['<a href=a>Sche</a><a href=a>dule</a>', '<a name=x>Sche</a><a href=a>dule</a>', '<a href=a>Sche</a>dule'])(
    'may be part of a word: %s',
    (html) => expect(read(`${title}<p>${html}`)).toContain('Schedule'),
  );

  it('do not close the minutes by leading to a confidential document', () => {
    expect(read(`${title}<ul>${links('Agenda', 'Confidential document', 'Budget')}</ul>`)).toBe(
      'Harbour Board, 4 May 2021|• Agenda|• Budget',
    );
  });

  it.each([
    `<ul>${links('Agenda', 'Budget')}<li>Confidential document</ul>`,
    `<ul>${links('Quay wall', 'Confidential items', 'Sale of the tug')}</ul>`,
    '<p><a href=policy>Confidential document</a>',
  ])('leave a marking of the minutes in place: %s', (html) => expect(read(title + html)).toContain('Confidential'));
});

describe('a table', () => {
  it.each([
    [rows('Ö 1||Kaimauer', 'Nichtöffentlicher Teil', 'N 2||Pacht'), 'Ö 1 Kaimauer|Nichtöffentlicher Teil|N 2 Pacht'],
    [
      rows('File #|Ver.|Agenda #|Title|Action', 'R 21-4|1|1|Quay wall PDF 9 KB|Adopted', 'R 21-5|1|2|Dues|'),
      '1. Quay wall|File #: R 21-4|Ver.: 1|Action: Adopted|2. Dues|File #: R 21-5|Ver.: 1',
    ],
  ])('of items becomes headings: %s', (html, text) => {
    expect(read(html)).toBe(text);
  });

  it.each([
    rows('No.|Name|Party', '1|Annabel Holmqvist|Green', '2|Bo Ekenstierna|Labour'),
    rows('Item|Title|Exempt', '1|Quay wall|no', '2|Lease|yes'),
    rows('Item|Payee|Amount', '1|Harbour Supplies Ltd|120.00', '2|Estuary Dredging|80.50'),
    `<h2>1. Opening</h2><h2>2. Works</h2>${rows('Item|Subject', '1|Quay wall', '2|Slipway')}`,
  ])('of something else stays: %s', (html) => {
    expect(readHtml(html, {}).blocks.at(-1)).toHaveProperty('rows');
  });

  const sums = rows('Year|2031', 'Works|410');
  const items = (inner: string) =>
    `<table><tr><td>Item<td>Title<tr><td>1<td>Quay wall<tr><td>2<td><h2>Dues</h2><p>Raised.</p>${inner}</table>`;

  it.each([items(sums), `<table><tr><td>Harbour<td>${items(sums)}</table>`])(
    'of items keeps its rows around a small table: %s',
    (html) => {
      const { blocks } = readHtml(html, {});
      expect(textOf(blocks)).toContain('1. Quay wall|2. Dues|Raised.|Year|2031|Works|410');
      expect(blocks.at(-1)).toMatchObject({ rows: { length: 2 } });
    },
  );

  it('of items dissolves around a small table on the stored pages, which decide the id', () => {
    const loose = '<p>Item<p>Title<p>1<p>Quay wall<p>2<h2>Dues</h2><p>Raised.</p>';
    expect(formattedPages(readHtml(items(sums)))).toEqual(formattedPages(readHtml(loose + sums)));
  });

  it('with numbered rows stays one around a small table', () => {
    const { blocks } = readHtml(`<table><tr><td>1<td>Wall<tr><td>2<td>Dues${sums}</table>`, {});
    expect([blocks.length, textOf(blocks)]).toEqual([1, '1|Wall|2|Dues|Year  2031|Works  410']);
  });

  it('around another only arranges the page', () => {
    const html = `<table><tr><td>Harbour<td><p>Dues</p>${sums}</table>`;
    expect(formattedPages(readHtml(html, {}))).toEqual(formattedPages(readHtml(html)));
  });

  it('keeps long words whole, and the text after it in its place', () => {
    const address = 'annabel.holmqvist@harbour.example.org';
    const text = readHtml(`${rows(`${address}${'|some words that fill a column'.repeat(6)}`)}<p>End`);
    const [stored = [], revised = []] = [false, true].map(
      (keepsWords) => formattedPages(text, [], keepsWords)[0]?.lines,
    );
    expect([stored, revised].map((lines) => lines.some((line) => line.text === address))).toEqual([false, true]);
    expect(revised.at(-1)).toEqual(stored.at(-1));
  });
});

describe('a Word file', () => {
  const field = (code: string, result: string) =>
    `${fieldMark('begin')}<w:r><w:instrText> ${code} </w:instrText></w:r>${fieldMark('separate')}${run(result)}${fieldMark('end')}`;
  const withFooter = (footer: string, isRevision = true) =>
    readDocx(
      Buffer.from(withMargin(paragraph('Minutes') + paragraph('1. Opening'), footer, 'footer')),
      isRevision ? {} : undefined,
    );

  it.each([
    [field('PAGE', '15'), ''],
    [
      run('Board, room 15\tSide ') + field('PAGE \\* Arabic', '15') + run(' af ') + field('NUMPAGES', '16'),
      'Board, room 15',
    ],
    [`${run('- ')}<w:fldSimple w:instr=" PAGE ">${run('15')}</w:fldSimple>${run(' -')}`, ''],
    [field('DOCPROPERTY Number', '15'), '15'],
  ])('has no saved page number in its footer: %s', async (content, text) => {
    expect(textOf((await withFooter(paragraph(content))).footer)).toBe(text);
    expect(textOf((await withFooter(paragraph(content), false)).footer)).toContain('15');
  });

  it('has the attendance of a tall footer below its title, but not a letterhead', async () => {
    const details = table([
      [paragraph('Place'), paragraph('Pilot house')],
      [paragraph('Present'), paragraph('Ann Holm')],
    ]);
    expect(textOf((await withFooter(details)).blocks)).toBe('Minutes|Place|Pilot house|Present|Ann Holm|1. Opening');
    const letterhead = ['Hafenverein', 'Kai 2', 'Vorstand: Ann Holm', 'Tel. 12']
      .map((line) => paragraph(line))
      .join('');
    expect(textOf((await withFooter(letterhead)).blocks)).toBe('Minutes|1. Opening');
  });

  it.each([
    ['<w:sym w:font="Symbol" w:char="F0D6"/>', '✓'],
    ['<w:sym w:font="Segoe UI Symbol" w:char="2713"/>', '✓'],
    ['<w:sym w:font="Marlett" w:char="F061"/>', '✓'],
    ['<w:sym w:font="Wingdings 2" w:char="F0CF"/>', '✗'],
    ['<w:sym w:font="Arial" w:char="00A7"/>', '§'],
    ['<w:rPr><w:rFonts w:ascii="Symbol" w:hAnsi="Symbol"/></w:rPr><w:t>\uF0D6</w:t>', '✓'],
  ])('shows the symbol %s', async (content, text) => {
    expect(textOf((await readDocx(Buffer.from(docx(paragraph(`<w:r>${content}</w:r>`))), {})).blocks)).toBe(text);
  });
});

it.each([
  ['Quay wall PDF 99 KB', 'Quay wall'],
  ['Quay wall (pdf, 1,2 Mo)', 'Quay wall'],
  ['Quay wall [340 kB]', 'Quay wall'],
  ['Mailboxes of 500 MB', 'Mailboxes of 500 MB'],
])('takes no file size for a part of the title %s', (printed, own) => {
  expect(printed.replace(fileSizeAtEnd, '')).toBe(own);
});

it('detects a language despite surnames, and believes a declared one only if the text agrees', () => {
  const dutch = `de raad keurt het voorstel goed en het wordt uitgevoerd. ${'jan de wolk, an van den duin, '.repeat(20)}`;
  expect(
    ['', 'nl-BE', 'en'].map((declared) => detectLanguage(dutch, lexicons, declared)?.lexicon.language.code),
  ).toEqual(['nl', 'nl', 'nl']);
  expect(
    ['da', 'nb-NO'].map((declared) => detectLanguage('det er til og med', lexicons, declared)?.lexicon.language.code),
  ).toEqual(['da', 'no']);
});
