// How a meeting's page sets tables, and links to sub-items.
import fs from 'node:fs';
import { afterAll, expect, it } from 'vitest';
import { paragraphs } from '#exports/site/pages/paragraphs.ts';
import { withWholeRows } from '#exports/site/pages/table-rows.ts';
import { paths } from '#exports/site/paths.ts';
import { decision, on, section } from '#tests/catalogue/invented.ts';
import { clerkIn } from '#tests/operations/updates/clerk.ts';
import { docx, paragraph, run, table } from '#tests/pipeline/formats/documents.ts';
import { emptyFolder, removeFolders } from '../exporting.ts';
import { brokenLinks, decided, filesOf, meeting, publish, read, storeWith } from './publishing.ts';

afterAll(removeFolders);

const set = (...lines: string[]) => paragraphs(lines, { language: 'en' }).map(({ html }) => html);

it('sets rows as a table, with its total, and a point as a point', () => {
  const [table, ...rest] = set('Elm Joinery\tBench <oak>\t£600.00', 'Clerk\t£41.00', '£641.00', 'a)\tAll were paid.');
  expect(table).toContain('<tr><td>Elm Joinery</td> <td>Bench &#60;oak&#62;</td> <td class="figure">£600.00</td>');
  expect(table?.match(/<td colspan="3">/g)).toHaveLength(2);
  expect(rest).toEqual(['<p class="point"><span>a)</span> <span>All were paid.</span></p>\n']);
});

it('links to a sub-item by both numbers, and by its own alone', async () => {
  const items = [decided(7, 'Parks'), decided(8, 'Benches', { number: 'a)', level: 2 })];
  const [minutes, out] = [meeting('parks', { items }), emptyFolder()];
  await publish(await storeWith(minutes), out);
  const page = read(out, paths.meeting(minutes.id));
  expect(page).toContain('id="item-7-a"><span id="item-a">');
  expect(read(out, paths.home)).toContain('#item-7-a"');
  expect(brokenLinks(out)).toEqual([]);
});

it.each(['', '<w:b/>'])(
  'keeps the header and the rows of a Word table whose header has the style "%s"',
  async (style) => {
    const bold = (text: string, own = '<w:b/>') => paragraph(run(text, own));
    const rows = [
      ['Hedge and Co', 'Grass cutting', '£420.00'],
      ['Clerk', 'Salary for March', '£612.40'],
    ];
    const header = ['Payee', 'Purpose', 'Amount'];
    const blocks = [
      bold('Hollowbrook Parish Council'),
      paragraph('Minutes of the meeting held on 4 March 2024'),
      ...[bold('1. Apologies'), paragraph('There were none.'), bold('2. Payments')],
      table([header.map((cell) => bold(cell, style)), ...rows.map((cells) => cells.map((cell) => paragraph(cell)))]),
      paragraph('RESOLVED: that the payments be made.'),
    ];
    const { at, must } = clerkIn();
    fs.writeFileSync(at('march.docx'), docx(blocks.join('')));
    await must('import', 'march.docx', '--already-public');
    await must('publish', '--out', 'site', '--no-pdf');
    const page = read(at('site'), filesOf(at('site'), 'meetings/*.html')[0] ?? '');
    const cells = (tag: string) =>
      Array.from(page.matchAll(new RegExp(`<${tag}\\b[^>]*>([^<]*)`, 'g')), ([, text]) => text);
    expect([cells('table').length, cells('th'), cells('td')]).toEqual([1, header, rows.flat()]);
  },
);

it('takes no heading for a cell of the bullet above it', () => {
  const sections = [section('•\tThe bank has written.'), section('Clerk\tSalary\t£41.00', { heading: 'Payments' })];
  expect(withWholeRows(sections)).toEqual(sections);
});

it.each<[number, number]>([
  [12, 1],
  [600, 2],
])('beside a section that is %i points high, sets another as %i in all', (height, count) => {
  const at = (text: string, left: number, high: number) =>
    section(text, { evidence: on(1).map((place) => ({ ...place, box: [left, 100, 200, high] })) });
  expect(withWholeRows([at('Clerk', 70, height), at('Salary', 300, 12)])).toHaveLength(count);
});

it('ends a decision that is cut in an ellipsis', async () => {
  const cut = (number: number, text: string, rest: string) =>
    decided(number, 'Hall', { sections: [section(text + rest)], decisions: [decision(number, text)] });
  const items = [
    cut(1, 'Agreed to pay Elm', ' and Sons.'),
    cut(2, 'Agreed as follows:', '\nTo paint.'),
    cut(3, 'Agreed to wait', '\nThe clerk left.'),
  ];
  const out = emptyFolder();
  await publish(await storeWith(meeting('hall', { language: 'en', items })), out);
  expect(read(out, paths.decisions).match(/Agreed [^<]*/g)).toEqual([
    'Agreed to pay Elm …',
    'Agreed as follows: …',
    'Agreed to wait',
  ]);
});

it('says what a bare decision is about', async () => {
  const paragraph = `${'The clerk had written to the owners once more. '.repeat(4)}She proposed a new gate.`;
  const bare = (number: number, title: string, more = {}) =>
    decided(number, title, { decisions: [decision(number, 'This was agreed.')], ...more });
  const label = bare(3, 'Discussion', { number: null, level: 2, parent: 'i2' });
  const items = [bare(1, paragraph), decided(2, 'Pond', { decisions: [] }), label];
  const out = emptyFolder();
  await publish(await storeWith(meeting('gate', { language: 'en', items })), out);
  expect(read(out, paths.decisions)).toContain(`This was agreed. — ${paragraph}`);
  expect(read(out, paths.decisions)).toMatch(/>Pond<\/a><p>.{0,99}This was agreed\./);
});
