// Damages ALTO, PAGE, hOCR and METS files at random. Set FUZZ_SEED and FUZZ_CASES for a longer run.
import fs from 'node:fs';
import path from 'node:path';
import { parse } from 'csv-parse/sync';
import { expect, it } from 'vitest';
import { type Chance, chanceOf } from '#fixtures/chance.ts';
import { type BookPage, bookOf, meetingPage } from '#fixtures/transcribed/book.ts';
import { alto, type Files, hocr, pageXml } from '#fixtures/transcribed/formats.ts';
import { end, program, starter } from '#tests/apps/command.ts';
import { folderWith } from '../formats/folder.ts';

const [seed, cases] = [Number(process.env.FUZZ_SEED ?? 1), Number(process.env.FUZZ_CASES ?? 64)];
const page = (await bookOf([meetingPage(5).slice(0, 12)], { resolution: 40 })).pages[0] as BookPage;

const file = (id: string) => `<file ID="${id}"><FLocat href="${id}"/></file>`;
const samples = {
  'alto.xml': alto(page)
    .replace(
      '<Layout>',
      '<Tags><OtherTag ID="t" LABEL="marginalia"/></Tags><ReadingOrder><ElementRef REF="b"/></ReadingOrder><Layout>',
    )
    .replace('<TextBlock>', '<TextBlock ID="b" IDNEXT="b">'),
  'page.xml': pageXml(page, '1.jpg')
    .replace('<TextRegion', '<ReadingOrder><RegionRefIndexed index="0" regionRef="r1"/></ReadingOrder><TextRegion')
    .replace('<TextLine>', '<TextLine custom="readingOrder {index:0;} textStyle {offset:0; length:5; bold:true;}">'),
  'text.hocr': hocr([page]).replace('title="', 'title="image 1.jpg; '),
  'mets.xml': `<mets><fileSec><fileGrp>${file('1.jpg')}${file('1.xml')}</fileGrp></fileSec><structMap TYPE="PHYSICAL"><div>
    <div TYPE="page" ORDER="1"><fptr FILEID="1.jpg"/><fptr FILEID="1.xml"/></div></div></structMap></mets>`,
};

const numbers = ['0', '-1', '1e7', '-9999999', '1e308', 'NaN', '', '0.0000001', '1,5', '99999'];
const texts = [
  '',
  ' ',
  '¬',
  '[',
  '&#0;',
  '&#xD800;',
  '\u202E',
  '__proto__',
  '../../1.jpg',
  '%',
  'a '.repeat(5_000),
  'a'.repeat(50_000),
];

function mutated(text: string, random: Chance): string {
  /** Changes one match, or sometimes all. */
  const change = (pattern: RegExp, to: (match: string) => string): string => {
    const [chosen, isAll] = [random.int(0, Math.max(0, (text.match(pattern)?.length ?? 0) - 1)), random.maybe(0.2)];
    let index = 0;
    return text.replace(pattern, (match) => {
      const changed = index++ === chosen || (isAll && index < 200) ? to(match) : match;
      return changed.length > 1e6 || (isAll && changed.length > 1e4) ? match : changed;
    });
  };
  const element = new RegExp(
    String.raw`<(${random.pick(text.match(/(?<=<)\w{1,20}/g) ?? ['a'])})\b(?:[^<>]{0,999}/>|[^]{0,9999}?</\1>)`,
    'g',
  );
  const [number, word, times] = [random.pick(numbers), random.pick(texts), random.pick([2, 30, 3_000, 30_000])];
  const at = random.int(0, text.length);
  return random.pick([
    () => change(/\d{1,9}/g, () => number),
    () => change(/\d{2,9}/g, () => random.pick(numbers)),
    () => change(/(?<==")[^"]{0,999}/g, () => word),
    () => change(/(?<=>)[^<>]{1,999}(?=<)/g, () => word),
    () => change(/ \w{1,20}="[^"]{0,999}"/g, () => ''),
    () => change(element, () => ''),
    () => change(element, (match) => match.repeat(Math.min(times, Math.floor(1e6 / match.length)))),
    () => change(element, (match) => match.replace(/>(?!$)/, () => `>${match}`)),
    () => text.slice(0, at) + (random.maybe(0.5) ? text.slice(at + random.int(1, 50)) : ''),
  ])();
}

it(`ends in a record or a clear error for each damaged file (seed ${seed})`, async () => {
  const random = chanceOf(seed);
  const files: Files = {};
  for (let index = 0; index < cases; index++) {
    const [name, sample] = Object.entries(samples)[index % 4] ?? ['', ''];
    const text = Array.from({ length: random.int(1, 3) }).reduce<string>((own) => mutated(own, random), sample);
    const isMets = name === 'mets.xml';
    files[`in/${index}/${isMets ? name : `1${path.extname(name)}`}`] = text;
    if (isMets) files[`in/${index}/1.xml`] = samples['alto.xml'];
    // The others are typeset.
    if (isMets || random.maybe(0.7)) files[`in/${index}/1.jpg`] = page.jpeg;
  }
  const folder = folderWith(files);
  const limits = ['worker.heapMegabytes=512', 'worker.documentSeconds=120'].flatMap((limit) => ['--limit', limit]);
  const options = ['--text-files', '--ocr', 'never', '--out', 'out', '--report', 'report.csv', ...limits];
  const start = starter(process.execPath, '--max-old-space-size=256', program);
  const { signal, stderr } = await end(start(['extract', 'in', ...options], folder));
  expect(signal, stderr).toBeNull();
  const rows: Record<string, string>[] = parse(fs.readFileSync(path.join(folder, 'report.csv')), {
    columns: true,
    bom: true,
  });
  // These two messages stand for an exception in a reader, and for a converter that was killed.
  const isClear = ({ code = '', reason = '' }) =>
    /^(?:not_pdf|limit)$/.test(code) && !/it is damaged|too large to convert/.test(reason);
  const failed = rows.filter(({ status = '' }) => !['read', 'partly-read', 'skipped'].includes(status));
  expect(failed.filter((row) => !isClear(row))).toEqual([]);
  expect(new Set(rows.map((row) => row.path?.split(/[/\\]/)[1])).size).toBe(cases);
  expect(rows.filter(({ items }) => Number(items) > 0).length).toBeGreaterThan(cases / 4);
  expect(failed.length).toBeGreaterThan(0);
});
