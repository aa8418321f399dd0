// Three meetings in the columns of one page: what is hidden in one stays hidden, and the others stay whole.
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import PDFDocument from 'pdfkit';
import { expect, it, onTestFinished } from 'vitest';
import { saveCorrection } from '#pipeline/jobs/review/corrections/save.ts';
import { openPublicPdfs } from '#pipeline/public/pdf/public-pdf.ts';
import { readPublicView } from '#pipeline/public/view.ts';
import { openReaderPool } from '#pipeline/readers/formats/pdf-reader/pool.ts';
import { openMemoryStore } from '#pipeline/store/objects/memory.ts';
import type { Edit } from '#schemas/edits/correction.ts';
import { sha256 } from '#tests/pipeline/samples.ts';
import { importFile, meetingsIn } from '#tests/pipeline/volumes/samples.ts';
import { assumeProtected } from '#tests/protected.ts';
import { scratchFolder } from '#tests/scratch.ts';
import { pdftotext } from './reading.ts';

const name = 'Dexter Oakes';
const meetings = [
  ['March 5, 1974', 'fence', 'mower'],
  ['April 2, 1974', 'bench', 'salary'],
  ['May 7, 1974', 'gate', 'piano'],
].map(([date, first, second]) => [
  '!Minutes of Committee Meeting',
  `!${date}`,
  'Holm called the meeting to order at',
  '8:00 PM in the village hall. Present',
  'were Holm, Lind and Farrow.',
  `!1. The ${first}`,
  `A letter about the ${first} had come from`,
  name,
  `The Committee agreed to mend the ${first}.`,
  `!2. The ${second}`,
  `Lind spoke of the ${second} at length, and`,
  `Farrow said that the ${second} had been`,
  `discussed before. On the ${second} the`,
  `Committee agreed to ask for advice, and`,
  `to take up the ${second} again in autumn.`,
]);

/** The first and the second meeting each run on into the next column, the second in the middle of its last item. */
const columnStarts = [0, 13, 27];
const lines = meetings
  .flatMap((own, meeting) => own.map((line, row) => ({ meeting, row, line })))
  .map(({ line, ...place }, at) => {
    const column = columnStarts.findLastIndex((start) => start <= at);
    const y = 80 + 14 * (at - (columnStarts[column] ?? 0));
    return { ...place, text: line.replace('!', ''), isBold: line.startsWith('!'), x: 30 + 185 * column, y };
  });
type Line = (typeof lines)[number];

async function writePdf(file: string): Promise<void> {
  const document = new PDFDocument({ size: 'A4', margin: 0 });
  const stream = document.pipe(fs.createWriteStream(file));
  for (const { text, isBold, x, y } of lines)
    document
      .font(isBold ? 'Helvetica-Bold' : 'Helvetica')
      .fontSize(9)
      .text(text, x, y, { lineBreak: false });
  document.end();
  await once(stream, 'close');
}

/** The part of the page with the lines, at two pixels to a point. */
const [width, height] = [1180, 700];
const pixelsOf = (file: string): Buffer =>
  execFileSync('pdftoppm', ['-r', '144', '-gray', '-W', `${width}`, '-H', `${height}`, file]).subarray(-width * height);

/** True if the ink at the start of a line is still dark, and the paper between its letters still light. */
function isLegible({ x, y }: Line, original: Buffer, shown: Buffer): boolean {
  const places = Array.from({ length: 90 * 16 }, (_, at) => (2 * y + (at % 16)) * width + 2 * x + Math.floor(at / 16));
  const mean = (wanted: (grey: number) => boolean): number => {
    const greys = places.filter((at) => wanted(original[at] ?? 0)).map((at) => shown[at] ?? 0);
    return greys.reduce((sum, grey) => sum + grey, 0) / greys.length;
  };
  return mean((grey) => grey > 240) - mean((grey) => grey < 80) > 60;
}

it('keeps a mask and a closure in their own meeting, in the public view and in the public PDF', async () => {
  const original = path.join(scratchFolder(), 'newsletter.pdf');
  await writePdf(original);
  const readers = await openReaderPool({ size: 1 });
  const document = await readers.read(original).finally(() => readers.close());
  const bytes = fs.readFileSync(original);
  const id = sha256(bytes);
  const file = {
    id,
    bytes,
    document,
    original: { path: '', name: 'a.pdf', sha256: id, size: bytes.length, stored: true },
  };
  const store = openMemoryStore();
  const rebuilder = { rebuild: async () => void (await importFile(store, file)) };
  const inOrder = async () =>
    (await meetingsIn(store)).sort((a, b) => `${a.meeting.date}`.localeCompare(`${b.meeting.date}`));
  await rebuilder.rebuild();
  const before = await inOrder();
  expect(before.map(({ meeting }) => meeting.date)).toEqual(['1974-03-05', '1974-04-02', '1974-05-07']);
  const salary = before[1]?.items.find(({ title }) => title.includes('salary'))?.id ?? '';
  const edits: Edit[] = [
    { op: 'mask', selection: { quote: name } },
    { op: 'close', fact: salary },
  ];
  for (const edit of edits)
    await saveCorrection({ store, rebuilder }, before[1]?.id ?? '', { author: 'A', edits: [edit] });

  const checked = await assumeProtected(store);
  const pdfs = await openPublicPdfs(checked);
  onTestFinished(pdfs.close);
  const after = await inOrder();
  expect(after.map((record) => record.id)).toEqual(before.map((record) => record.id));
  const ink = pixelsOf(original);
  // Of the header of a meeting with closed business, only the lines with a fact are shown. Its third has none.
  const isHidden = ({ meeting, row, text }: Line): boolean => meeting === 1 && (text === name || row >= 9 || row === 2);
  const label = ({ meeting, text }: Line): string => `${meeting}: ${text}`;
  for (const [meeting, { ref, ...record }] of after.entries()) {
    const pdf = path.join(scratchFolder(), `${meeting}.pdf`);
    await pdfs.write(record, ref.version, pdf);
    const view = await readPublicView(checked, record, ref.version);
    const expected = [['fence', name, 'mower'], ['bench'], ['gate', name, 'piano']][meeting];
    for (const text of [JSON.stringify(view.record), pdftotext(pdf)])
      expect([...new Set(text.match(/fence|mower|bench|salary|gate|piano|Dexter Oakes|Dexter|Oakes/gu))]).toEqual(
        expected,
      );
    expect(view.withheld.map((part) => part.id)).toEqual(meeting === 1 ? [salary] : []);
    const shown = pixelsOf(pdf);
    const legible = lines.filter((line) => isLegible(line, ink, shown));
    const open = lines.filter((line) => line.meeting === meeting && !isHidden(line));
    expect(legible.map(label)).toEqual(open.map(label));
  }
});
