// TEI, Markdown, HTML and DOCX through the real converter, PDF reader and tagger.
import fs from 'node:fs';
import path from 'node:path';
import { zipSync } from 'fflate';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { layOut } from '#extractors/layout/lay-out.ts';
import { listSources } from '#pipeline/jobs/intake/files/listing.ts';
import { openSource } from '#pipeline/jobs/intake/files/open.ts';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { openReaderPool } from '#pipeline/readers/formats/pdf-reader/pool.ts';
import { docx, paragraph, tei } from './documents.ts';
import { folderWith } from './folder.ts';

let readers: Awaited<ReturnType<typeof openReaderPool>>;
beforeAll(async () => {
  readers = await openReaderPool({ size: 1 });
});
afterAll(() => readers.close());

async function named(name: string, content: string | Uint8Array) {
  const [source] = (await listSources([path.join(folderWith({ [name]: content }), name)], null)).sources;
  if (!source) throw new Error('Nothing was listed.');
  const { original, release } = await openSource(source, { maxBytes: 1e8 });
  const pdf = fs.readFileSync(original.path);
  const document = await readers.read(original.path, new AbortController().signal).finally(release);
  return { id: original.sha256, pdf, document };
}

const front = [
  'Minutes of the Parish Council of Westmere',
  'Meeting held on 9 June 1902 in the reading room.',
  'Present: Mr. Edwin Marsh (chairman), Mr. Samuel Reed, Mr. Walter Finch.',
];
const items = [
  ['The churchyard wall', 'It was resolved that the wall be rebuilt at a cost of twelve pounds.'],
  ['The street lamps', 'It was resolved that the tender of Mr. Hale be rejected.'],
] as const;
const lines = [...front, ...items.flatMap(([title, text], i) => [`${i + 1}. ${title}`, text])];
const each = (texts: readonly string[], write: (text: string, i: number) => string): string =>
  texts.map(write).join('\n');
const eachItem = (write: (title: string, text: string, number: number) => string): string =>
  items.map(([title, text], i) => write(title, text, i + 1)).join('\n');

function pageRegion(text: string, i: number): string {
  const [right, top] = [100 + 20 * text.length, 100 + 100 * i];
  const coords = `<Coords points="100,${top} ${right},${top} ${right},${top + 40} 100,${top + 40}"/>`;
  return `<TextRegion id="r${i}">${coords}<TextLine id="l${i}">${coords}<TextEquiv><Unicode>${text}</Unicode></TextEquiv></TextLine></TextRegion>`;
}

const minutes = {
  'minutes.txt': lines.join('\n\n'),
  'minutes.md': `---\ndate: 2019-01-01\n---\n# ${front.join('\n\n')}\n${eachItem((title, text, n) => `\n## ${n}. ${title}\n\n${text.replace(' be ', ' be ~~not~~ ')}`)}`,
  'minutes.html': `<title>Archive</title>${each(front, (text) => `<p>${text}`)}<ol>${eachItem((title, text) => `<li><b>${title}</b><p>${text.replace(' be ', ' be <del>not</del> ')}`)}</ol>`,
  'minutes.docx': docx(
    each(front, (text) => paragraph(text)) +
      eachItem((title, text) => paragraph(title, '<w:pStyle w:val="Item"/>') + paragraph(text)),
  ),
  'tei.xml': tei(
    each(front, (text) => `<p>${text}</p>`) +
      eachItem(
        (title, text, n) => `<div><head>${n}. ${title}</head><p>${text}<note>Rescinded in 1903.</note></p></div>`,
      ),
  ),
  'page.xml': `<PcGts><Page imageFilename="1.jpg" imageWidth="2000" imageHeight="2800">${each(lines, pageRegion)}</Page></PcGts>`,
};

describe('the same minutes', () => {
  it.each(Object.entries(minutes))('give the same facts as %s, and keep their bytes', async (name, content) => {
    const { pdf, document } = await named(name, content);
    const { record } = await extractPages(document);
    expect(record.meeting.date).toBe('1902-06-09');
    expect(record.attendance.map((attendee) => `${attendee.name} ${attendee.status}`)).toEqual([
      'Edwin Marsh present',
      'Samuel Reed present',
      'Walter Finch present',
    ]);
    expect(record.items).toMatchObject([
      { number: '1', title: items[0][0], decisions: [{ text: items[0][1], outcome: 'adopted' }] },
      { number: '2', title: items[1][0], decisions: [{ text: items[1][1], outcome: 'rejected' }] },
    ]);
    expect(record.file.attachmentsEmbedded).toEqual([]);
    expect(pdf.includes(Buffer.from(content))).toBe(true);
  });
});

describe('a formatted text', () => {
  it('gives the id that stores already hold', async () => {
    const { id } = await named('a.md', '# Møde\n\n1. *Regnskab*\n\nNavn | Stemme\n--|--\nAnn | Ja\n');
    expect(id.slice(0, 12)).toMatchInlineSnapshot(`"ea7633e30975"`);
  });

  it('keeps the cells of a table whole, also where they wrap', async () => {
    const long = 'The council heard the surveyor on the state of the wall, which leans towards the lane. '
      .repeat(2)
      .trim();
    const rows = [
      ['Matter', 'Report', 'Decision'],
      ['Wall', long, 'It is to be rebuilt before the winter, by the mason who asks the least for the work.'],
      ['Lamps', 'None.', 'Postponed.'],
    ];
    const html = `<table>${rows.map((cells) => `<tr><td>${cells.join('<td>')}`).join('')}</table>`;
    expect(layOut((await named('a.html', html)).document).text).toBe(rows.map((cells) => cells.join('\t')).join('\n'));
  });

  it.each(['folder', 'ZIP file'])(
    'is taken from a %s only when asked for, unless it is a Word file',
    async (container) => {
      const { 'page.xml': _, ...texts } = minutes;
      const others = {
        'ead.xml': '<ead/>',
        'viewer.html': '<script src="a.js"></script>',
        '~$minutes.docx': 'x',
        'a.pdf': '%PDF-',
      };
      const files = Object.fromEntries(
        Object.entries({ ...texts, ...others }).map(([name, content]) => [name, Buffer.from(content)]),
      );
      const given =
        container === 'folder' ? folderWith(files) : path.join(folderWith({ 'in.zip': zipSync(files) }), 'in.zip');
      const without = await listSources([given], null);
      expect(without.sources.map(({ name }) => name)).toEqual(['a.pdf', 'minutes.docx']);
      const noted = without.skipped.filter(({ isText }) => isText).map((skipped) => path.basename(skipped.path));
      expect(noted).toEqual([...Object.keys(texts), 'viewer.html'].filter((name) => name !== 'minutes.docx').sort());
      const { sources } = await listSources([given], null, { textFiles: true });
      expect(sources.map(({ name, problem }) => problem ?? name)).toEqual(['a.pdf', ...Object.keys(texts).sort()]);
    },
  );
});
