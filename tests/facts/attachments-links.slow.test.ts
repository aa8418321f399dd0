// Attachments that are links to files, that continue on another page, or that are only running text.

import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { readTypesetPdf } from '#pipeline/readers/formats/pdf-reader/typeset-reading.ts';
import { formattedPages } from '#pipeline/readers/formats/sandboxed/formatted/pages.ts';
import { parseFormatted } from '#pipeline/readers/formats/sandboxed/formatted/read.ts';
import { textPdf } from '#pipeline/readers/formats/sandboxed/text-pdf.ts';
import { readLimits } from '#pipeline/system/limits.ts';
import type { PageModel, ReadDocument } from '#schemas/pages.ts';
import { emptyInfo } from '../empty-record.ts';
import { type Lines, pageOf } from '../extractors/layout/placed.ts';
import { docx, fieldMark, paragraph, run } from '../pipeline/formats/documents.ts';
import { itemMinutes } from './item-minutes.ts';
import { rows, testFacts } from './table.ts';

async function attachmentsOf(document: ReadDocument) {
  const { record } = await extractPages(document);
  const all = [...record.items.flatMap(({ attachments }) => attachments), ...record.attachments];
  return all.map(({ name, url }) => (url ? `${name} <${url}>` : name)).join('; ');
}

async function typeset(bytes: Buffer, extension: 'html' | 'docx') {
  const stored = formattedPages((await parseFormatted(bytes, extension)).text);
  const pdf = new Uint8Array(textPdf(stored, [{ bytes, extension, pages: stored }]));
  const pages: PageModel[] = [];
  const info = await readTypesetPdf(pdf, readLimits, (page) => page && pages.push(page));
  return attachmentsOf({ info, pages });
}

const before = [
  '!Minutes of the meeting of the Harbour Board on 9 March 2021',
  'Present: Anna Holm, Peter Lund, Ida Berg, Bo Ek',
  '!1. Quay wall',
  'It was resolved that the wall of the quay be repaired before the end of the summer.',
];
const after = ['!2. Crane', 'It was resolved that the crane be sold.'];
const html = (lines: string[]) =>
  lines.map((line) => (line[0] === '!' ? `<h3>${line.slice(1)}</h3>` : `<p>${line}</p>`)).join('');
const word = (lines: string[]) =>
  lines.map((line) => paragraph(line[0] === '!' ? run(line.slice(1), '<w:b/>') : run(line))).join('');
const page = (content: string, end = '') => typeset(Buffer.from(html(before) + content + html(after) + end), 'html');
const relations = `<Relationships><Relationship Id="r7" Type="x/hyperlink" Target="https://example.org/survey.pdf"/></Relationships>`;
const inWord = (content: string) =>
  typeset(
    Buffer.from(docx(word(before) + paragraph(content) + word(after), { '_rels/document.xml.rels': relations })),
    'docx',
  );
const long = 'Survey of the northern and the southern quay wall, with the drawings and the photographs of the divers';

const lines = (texts: string[]): Lines => texts.map((text) => ({ text: text.replace('!', ''), bold: text[0] === '!' }));
const paged = (...pages: Lines[]) =>
  attachmentsOf({ info: emptyInfo(pages.length), pages: pages.map((own, i) => pageOf(own, i + 1)) });
const firstPage = [
  ...lines(before).map((line, i) => ({ ...(line as { text: string }), y: 50 + 20 * i })),
  ...lines(['!Attachments', 'Staff Report']),
];
const rest = [{ text: 'Planning Commission Minutes', y: 80 }, 'Location Map'];
const header = [
  { text: 'Harbour Board', y: 50 },
  { text: '9 March 2021', x: 400, y: 50 },
];
const three = 'Staff Report; Planning Commission Minutes; Location Map';

testFacts([
  ...rows('a web page', page, [
    [
      '<ul><li><a href=a.pdf>Survey</a><li><a href=b.xlsx>Cost of the wall</a></ul>',
      'Survey <a.pdf>; Cost of the wall <b.xlsx>',
    ],
    ['<p><a href=a.pdf>Survey</a> | <a href=b.pdf>Site map</a>', 'Survey <a.pdf>; Site map <b.pdf>'],
    ['<p><a href=/f/q.docx>Quotation</a> (Word, 40 KB)', 'Quotation </f/q.docx>'],
    [
      '<p><a href=/f/17>Survey</a> (PDF, 212 KB)<br><a href=getfile.php?id=8>Map</a>',
      'Survey </f/17>; Map <getfile.php?id=8>',
    ],
    [`<p><a href=a.pdf>${long}</a>`, `${long} <a.pdf>`],
    ['<p><a href=#>Copy link</a><p><a href=a.pdf>Survey <b>2021</b></a>', 'Survey 2021 <a.pdf>'],
    [
      '<p>RESOLVED that £900 be spent on new fenders.<ul><li><a href=a.pdf>Inspection report</a><li><a href=b.pdf>Quotation from Fendco</a></ul>',
      'Inspection report <a.pdf>; Quotation from Fendco <b.pdf>',
    ],
    ['<h3>1.1 <a href=a.pdf>Fenders</a></h3><p>It was resolved that new fenders be bought.', ''],
    ['<p>The clerk read the <a href=a.pdf>survey</a> to the members.', ''],
    [`<p>The members have all had enough time during the last weeks to read the <a href=a.pdf>${long}</a>.`, ''],
    [
      '<ul><li><a href=https://example.org/quay.html>About the quay</a><li><a href=mailto:a@example.org>Clerk</a></ul>',
      '',
    ],
    ['<p><a href="javascript:open(\'a.pdf\')">Survey</a>', ''],
  ]),
  ...rows('the end of a web page', (end: string) => page('', end), [
    ['<p><a href=a.pdf>Valuation of the crane</a>', 'Valuation of the crane <a.pdf>'],
    ['<p><a href=a.pdf>Minutes of the previous meeting</a>', ''],
    ['<p>The meeting closed at 8.40 pm.<p><a href=a.pdf>Privacy notice</a>', ''],
  ]),
  ...rows('Word', inWord, [
    [
      `<w:hyperlink r:id="r7">${run('Survey of ')}${run('the quay')}</w:hyperlink>`,
      'Survey of the quay <https://example.org/survey.pdf>',
    ],
    [
      `${fieldMark('begin')}<w:r><w:instrText>HYPERLINK "map.pdf"</w:instrText></w:r>${fieldMark('separate')}${run('Site map')}${fieldMark('end')}`,
      'Site map <map.pdf>',
    ],
    [`<w:hyperlink r:id="r7">${run('Letter from ')}${run('Ek', '<w:highlight w:val="black"/>')}</w:hyperlink>`, ''],
  ]),
  ['a list that ends the minutes on a page of its own', () => paged(firstPage, rest), three],
  [
    'a list below a header that no other page has',
    () => paged(firstPage, [...header, ...rest, ...lines(after)]),
    three,
  ],
  ...rows('running text', (text: string) => attachmentsOf(itemMinutes('nl', text)), [
    [
      'De huurregeling wordt besproken met de havenmeesters op 4 mei 2021 en daarna als bijlage aan het havenreglement toegevoegd.',
      '',
    ],
  ]),
]);
