// Publishes real PDFs, and looks for closed, masked and blacked-out words in everything that the site holds.
import fs from 'node:fs';
import path from 'node:path';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { paths } from '#exports/site/paths.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import { withAnswers } from '#tests/answers.ts';
import { hashesBelow, minutebook } from '#tests/apps/command.ts';
import { sha256 } from '#tests/catalogue/invented.ts';
import { openArchive } from '../../../index.ts';
import { emptyFolder, removeFolders } from '../exporting.ts';
import { imported, ocrText, pdftotext, rawText } from '../pdf/reading.ts';
import { brokenLinks, everyText, filesOf, publish, read } from './publishing.ts';

afterAll(removeFolders);

const cases = path.join(packageRoot, 'fixtures', 'public');
const secrets =
  /SECRET\d|Fiktivsen|grievance|sygemeldt|\b0\d\.?01\.?90\D{0,3}000\d|Strandvej|Haleem|da-cpr|lukket-referat/iu;

it('no file, index, PDF text or page image has a closed or masked word', async () => {
  const names = fs.readdirSync(cases).filter((name) => !name.includes('scan'));
  const store = await imported(
    Object.fromEntries(names.map((name) => [name, fs.readFileSync(path.join(cases, name))])),
  );
  const archive = await openArchive(store.place);
  onTestFinished(archive.close);
  const rows = await archive.query('SELECT id, name FROM documents ORDER BY name');
  const out = emptyFolder();
  const options = { unreviewed: true, people: true, baseUrl: 'https://example.org/' };
  for (const [index, { id, name }] of rows.entries()) {
    // These are versions of another case's meeting, and none is published while nothing orders them.
    const redate = ['metadata', '--store', store.place, '--id', String(id), '--set', `date=2022-01-${10 + index}`];
    if (/doors|sagsnr|part2/.test(String(name))) expect((await minutebook(redate)).code).toBe(0);
  }
  // It prints nearly the same as another case, so a corrected date does not set them apart.
  const alike = String(rows.find(({ name }) => name === 'en-exclusion.pdf')?.id);
  expect((await minutebook(['versions', 'take-out', alike, '--store', store.place])).code).toBe(0);
  await archive.publish(out, { ...options, pdf: false });
  expect(everyText(out).includes('Strandvejen')).toBe(true);
  for (const { id, name } of rows) {
    const printed = name === 'da-whole-lukket-referat.pdf' ? '' : pdftotext(path.join(cases, String(name)));
    const quotes = ['Strandvejen', 'Haleem'].filter((quote) => printed.includes(quote));
    const masks = quotes.map(
      (quote) => ({ op: 'mask', selection: { quote, occurrence: 1 }, everywhere: true }) as const,
    );
    for (const edit of masks) await archive.correct(String(id), [edit]);
  }
  const report = await archive.publish(out, options);
  expect(report).toMatchObject({ published: 8, withoutPdf: [], leftOut: [{ reason: 'closed-document', count: 1 }] });
  expect(everyText(out).match(secrets)?.[0]).toBeUndefined();
  expect(everyText(out).includes('Separatkloakering')).toBe(true);
  const pdfs = filesOf(out, '**/*.pdf').map((file) => path.join(out, file));
  expect(pdfs).toHaveLength(8);
  for (const reader of [pdftotext, ocrText, rawText]) {
    const text = (await Array.fromAsync(pdfs, (pdf) => reader(pdf))).join('\n');
    expect(text.match(secrets)?.[0], reader.name).toBeUndefined();
    expect(text).toMatch(/Playground/);
  }
  expect((await archive.publish(out, options)).files).toMatchObject({ written: 0, deleted: 0 });

  const removed = String(rows.find(({ name }) => name === 'closed-en-a.pdf')?.id);
  await archive.correct(removed, [{ op: 'clear' }]);
  expect(await archive.publish(out, { pdf: false })).toMatchObject({ published: 1, unreviewed: 0 });
  expect((await minutebook(['remove', removed, '--store', store.place, '--yes'])).code).toBe(0);
  expect(filesOf(store.place, '*.site-*')).toEqual([]);
  await archive.publish(out, { ...options, pdf: false });
  expect(everyText(out).match(new RegExp(`benches|${removed.slice(0, 16)}`, 'i'))?.[0]).toBeUndefined();
});

function copyOfFrozen(release: string): string {
  const store = emptyFolder();
  fs.cpSync(path.join(packageRoot, 'fixtures', 'stores', release, 'store'), store, { recursive: true });
  return withAnswers(store);
}

const records = (store: string) => hashesBelow(store, (file) => /^(?:records|text|history|failures)\//.test(file));

it('extracts the records of an earlier release again, and keeps the old ones', async () => {
  const [place, out] = [copyOfFrozen('0.2.0'), emptyFolder()];
  // As if that release had read a word from under a black box. Its checksum must follow.
  for (const file of filesOf(place, 'records/*/*.json')) {
    const [before, id = ''] = [read(place, file), file.split(path.sep)[1]];
    const after = before.replaceAll('"title": "', '"title": "SECRET1 ');
    fs.writeFileSync(path.join(place, file), after);
    for (const entry of filesOf(place, `history/${id}/*${sha256(before)}*`))
      fs.renameSync(path.join(place, entry), path.join(place, entry.replace(sha256(before), sha256(after))));
  }
  const before = records(place);
  const { code, stdout } = await minutebook(['publish', '--store', place, '--out', out, '--unreviewed', '--no-pdf']);
  expect({ code, stdout }).toEqual({ code: 0, stdout: expect.stringContaining('3 documents published') });
  expect(everyText(out).includes('SECRET')).toBe(false);
  expect(records(place)).toMatchObject(before);
});

it('publishes the reviewed meeting of an old volume with its own pages', async () => {
  const out = emptyFolder();
  const { stdout } = await minutebook(['publish', '--store', copyOfFrozen('0.3.0'), '--out', out, '--json']);
  expect(JSON.parse(stdout)).toMatchObject({
    published: 1,
    withoutPdf: [],
    leftOut: [{ reason: 'not-cleared', count: 2 }],
  });
  const [pdf = ''] = filesOf(out, '**/*.pdf');
  expect(pdftotext(path.join(out, pdf)).split('\f')).toHaveLength(2);
  expect(read(out, pdf.replace('.pdf', '.html'))).toContain('.pdf#page=1');
  expect(brokenLinks(out)).toEqual([]);
});

it('publishes a document without its PDF if that cannot be rebuilt, and tries again', async () => {
  const store = await imported({ 'a.pdf': fs.readFileSync(path.join(cases, 'en-part2.pdf')) });
  const [[id = ''], out] = [filesOf(path.join(store.place, 'records'), '*'), emptyFolder()];
  const original = path.join(store.place, keys.original(id));
  const args = ['publish', '--store', store.place, '--out', out, '--json'];
  expect(await minutebook(args)).toMatchObject({ code: 1, stdout: expect.stringContaining('not-cleared') });
  fs.renameSync(original, `${out}.pdf`);
  const { code, stdout } = await minutebook([...args, '--unreviewed']);
  fs.renameSync(`${out}.pdf`, original);
  expect([code, JSON.parse(stdout)]).toMatchObject([8, { published: 1, withoutPdf: [{ name: 'a.pdf' }] }]);
  expect(brokenLinks(out)).toEqual([]);

  const stop = new AbortController();
  const interrupt = (step: string) => () => void (step === 'pages' && stop.abort());
  const options = { unreviewed: true, pdf: true };
  await expect(publish(store, out, options, { signal: stop.signal, startStep: interrupt })).rejects.toThrow();
  fs.rmSync(original);
  // The PDF of the interrupted run is reused, or this would fail again.
  expect(await publish(store, out, options)).toMatchObject({ withoutPdf: [] });
  expect(pdftotext(path.join(out, paths.meeting(id, 'pdf')))).toContain('Playground');
});
