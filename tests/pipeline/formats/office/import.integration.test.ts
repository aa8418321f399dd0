import fs from 'node:fs';
import path from 'node:path';
import { zipSync } from 'fflate';
import { expect, it, onTestFinished } from 'vitest';
import { conversionDoubt } from '#pipeline/readers/formats/sandboxed/formatted/model.ts';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import { inNewProcess, minutebook } from '#tests/apps/command.ts';
import { form, openSite } from '#tests/apps/server/site.ts';
import { meetingsIn } from '#tests/pipeline/volumes/samples.ts';
import { cliFor, newFolder } from '#tests/upgrade/frozen-store.ts';
import { folderWith } from '../folder.ts';
import {
  hiddenFieldDoc,
  hidingCases,
  hidingDoc,
  lockedDoc,
  markedWords,
  odt,
  rtf,
  rtfBox,
  rtfGroup,
  sample,
  shadedRtf,
  wordRtf,
} from './samples.ts';

const withoutLibreOffice = { MINUTEBOOK_LIBREOFFICE: 'none' };
const samples = { '--may 2004.doc': sample('doc'), 'rich text.doc': sample('rtf'), 'may.odt': sample('odt') };
const recordsIn = async (store: string) => meetingsIn(await openFolderStore(store, { create: false }));
const textIn = (cwd: string, pattern: string) =>
  fs
    .globSync(pattern, { cwd })
    .map((name) => fs.readFileSync(path.join(cwd, name), 'utf8'))
    .join('\n');

it('reads what the files show, skips the unreadable ones, and never needs LibreOffice for them again', async () => {
  const unreadable = { 'cut.doc': sample('doc').subarray(0, 5_000), 'locked.doc': lockedDoc() };
  const folder = folderWith({ ...samples, ...unreadable, 'Read me.rtf': '{\\rtf1 Copied from the old disks.\\par}' });
  const { store, exiting } = cliFor(newFolder());
  const report = await exiting(2, 'import', folder);
  expect(report).toMatchObject({ read: 3, failed: 0, left: 0 });
  expect(report.skipped.map(({ warning }: { warning: string }) => warning)).toEqual(
    ['no meeting', 'damaged', 'password'].map((cause) => expect.stringContaining(cause)),
  );
  const records = await recordsIn(store);
  for (const record of records)
    expect(record, record.file.name).toMatchObject({
      meeting: { date: '2004-05-04' },
      items: ['Slipway', 'Moorings'].map((title, index) => ({
        title,
        number: expect.stringContaining(String(7 + index)),
        decisions: [{ outcome: 'adopted' }],
      })),
    });
  const text = textIn(store, 'text/*/*');
  expect(markedWords(text + textIn(store, 'records/*/*.json'), 'Secret')).toEqual([]);
  expect(text).toContain('Typed on');
  expect(text).not.toMatch(new RegExp(`${new Date().getUTCFullYear()}|\\d:\\d\\d|source\\.`));

  const later = cliFor(store, withoutLibreOffice);
  expect(await later.exiting(2, 'import', folder)).toMatchObject({ known: 3 });
  const bag = path.join(newFolder(), 'bag');
  await later.json('export', '--to', 'bagit', '--all', '--out', bag);
  expect(fs.globSync('**/conversion.pdf', { cwd: bag })).toHaveLength(3);
  const [original = ''] = fs.globSync('data/objects/*/rich*.pdf', { cwd: bag });
  expect(fs.readFileSync(path.join(bag, original)).includes(sample('rtf'))).toBe(true);

  // An original from the package is the same document in another store.
  const other = cliFor(newFolder());
  await other.json('import', path.join(bag, original));
  const [again] = await recordsIn(other.store);
  const first = records.find(({ id }) => id === again?.id);
  expect(again?.items).toEqual(first?.items);
  await other.json('remove', again?.id ?? '', '--yes');
  expect(fs.globSync('{originals,history,pages}/**/*.*', { cwd: other.store })).toEqual([]);
});

it('leaves out what only OpenDocument or Word hides, and says so', async () => {
  const body = Object.values(hidingCases).join('');
  const folder = folderWith({ 'a.zip': zipSync({ 'a.odt': odt(body), 'b.rtf': Buffer.from(wordRtf) }) });
  await minutebook(['extract', path.join(folder, 'a.zip'), '--text-files', '--text', '--out', folder]);
  for (const [name, source] of Object.entries({ 'a.odt': body, 'b.rtf': wordRtf })) {
    const text = textIn(folder, `${name}.txt`);
    expect([markedWords(text, 'Shown'), markedWords(text, 'Secret')]).toEqual([markedWords(source, 'Shown'), []]);
    expect(text).not.toMatch(/\d/);
    expect(textIn(folder, `${name}.json`)).toContain('HIDDEN_TEXT');
  }
});

it('leaves out blackened text and hidden text boxes, and withholds a file in which it cannot tell', async () => {
  const clear = {
    'a.rtf': shadedRtf,
    'b.doc': hidingDoc(),
    'c.rtf': String.raw`{\rtf1 Shownplain {\chshdng10000 Secretplain}\par}`,
  };
  const unclear = {
    'd.rtf': rtf(String.raw`Minutes {\v Note {\b ${rtfBox('Unknown')}}}`),
    'e.rtf': rtf(`Minutes ${rtfGroup(rtfBox('Unknown'), 1)}`),
  };
  const [folder, out] = [folderWith({ ...clear, ...unclear }), newFolder()];
  await minutebook(['extract', folder, '--text-files', '--text', '--out', out]);
  for (const [name, source] of Object.entries(clear)) {
    const text = textIn(out, `${name}.txt`);
    const shown = markedWords(
      typeof source === 'string' ? source : source.toString('latin1').replaceAll('\0', ''),
      'Shown',
    );
    expect([markedWords(text, 'Shown'), markedWords(text, 'Secret')], name).toEqual([shown, []]);
    expect(textIn(out, `${name}.json`), name).not.toContain(conversionDoubt);
  }
  for (const name of Object.keys(unclear)) expect(textIn(out, `${name}.json`), name).toContain(conversionDoubt);
});

it('publishes no hidden, deleted or moved text, and warns if the later text is lost', async () => {
  const deleted = String.raw`\deleted\revauthdel1 `;
  const link = String.raw`{${deleted}{\field{\*\fldinst HYPERLINK "mailto:a@example.org" }{\fldrslt {Secretlink}{${deleted}}}} }`;
  const later = 'The council then agreed that the orchard be pruned and the old fence be painted before Shownlast.';
  const folder = folderWith({
    'field.doc': hiddenFieldDoc(),
    'moved.rtf': rtf(String.raw`Two offers {\mvf\mvauth1 Secretmoved} came.`),
    'twice.rtf': rtf(String.raw`Two offers {${deleted}\revised\revauth1 Secretinserted} came.`),
    'link.rtf': rtf(`Two offers {${deleted}from }${link}{${deleted} today}{ came.}`, later),
  });
  const out = newFolder();
  await minutebook(['extract', folder, '--text-files', '--text', '--out', out]);
  for (const name of fs.readdirSync(folder)) {
    const { extraction } = JSON.parse(textIn(out, `${name}.json`));
    const isWithheld = extraction.pages.every((page: { unchecked?: string }) => page.unchecked);
    expect(isWithheld, name).toBe(textIn(out, `${name}.txt`).includes('Secret'));
  }
  expect(textIn(out, 'link.rtf.json').includes('TEXT_LOST')).toBe(!textIn(out, 'link.rtf.txt').includes('Shownlast'));
});

it('uses its own profile when the temporary path has a dollar sign', async () => {
  const [folder, home] = [folderWith({ 'a.rtf': wordRtf }), newFolder()];
  const temporary = path.join(home, 'clerk$a', 'tmp');
  fs.mkdirSync(temporary, { recursive: true });
  const { code } = await inNewProcess(['extract', path.join(folder, 'a.rtf')], folder, { TMPDIR: temporary });
  expect([code, fs.globSync('**/registrymodifications.xcu', { cwd: home })]).toEqual([0, []]);
});

it('prints the records that follow a skipped file', async () => {
  const folder = folderWith({ 'a.doc': lockedDoc(), 'b.txt': 'The bench will be repaired.' });
  const { code, stdout } = await minutebook(['extract', folder, '--text-files']);
  expect([code, JSON.parse(stdout).file.name]).toEqual([2, 'b.txt']);
});

it('says how many files are waiting without LibreOffice, and does not exit with 0', async () => {
  const folder = folderWith({ ...samples, 'letter.eml': 'Subject: Minutes' });
  const { run } = cliFor(newFolder(), withoutLibreOffice);
  for (const options of [[], ['--text-files']]) {
    const { code, stdout, stderr } = await run('import', folder, ...options);
    expect(code).toBe(2);
    expect(stdout + stderr).toMatch(/3 Word or OpenDocument files are waiting for LibreOffice/);
    expect(stdout).toContain('save their attachments');
  }
});

it.each([false, true])('converts uploads only if the operator allows it: %s', async (convertUploads) => {
  const site = await openSite({ redis: null, convertUploads });
  onTestFinished(site.close);
  const send = async (files: Parameters<typeof form>[0]) =>
    (
      await site.ask('/v1/documents?textFiles=true', { key: site.key('write'), method: 'POST', body: form(files) })
    ).json();
  const answers = [await send({ 'a.rtf': wordRtf }), await send({ 'b.zip': zipSync({ 'b.doc': sample('doc') }) })];
  const [taken, refusal] = [{ documents: [{ result: 'taken' }] }, expect.stringContaining('--convert-uploads')];
  expect(answers).toMatchObject(
    convertUploads ? [taken, taken] : [{ code: 'not_pdf', detail: refusal }, { skipped: [{ warning: refusal }] }],
  );
});
