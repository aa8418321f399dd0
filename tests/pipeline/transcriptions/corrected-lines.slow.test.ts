import fs from 'node:fs';
import path from 'node:path';
import { createCanvas, loadImage } from '@napi-rs/canvas';
import { afterAll, afterEach, describe, expect, it } from 'vitest';
import { bookOf, meetingPage } from '#fixtures/transcribed/book.ts';
import { exportOf } from '#fixtures/transcribed/formats.ts';
import { saveCorrection } from '#pipeline/jobs/review/corrections/save.ts';
import { readCorrections } from '#pipeline/jobs/review/corrections/state.ts';
import { openRebuilder } from '#pipeline/jobs/workers/rebuild.ts';
import { isCleared } from '#pipeline/public/clearance.ts';
import { readPublicView } from '#pipeline/public/view.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { currentRecords } from '#pipeline/store/records/repository.ts';
import type { Edit } from '#schemas/edits/correction.ts';
import { minutebook } from '#tests/apps/command.ts';
import { emptyFolder, everyWord, exported, publicFormats, removeFolders } from '#tests/exports/exporting.ts';
import { assumeProtected } from '#tests/protected.ts';
import { byModel, importedStore, importInto } from './stored-book.ts';

const withClosed = meetingPage(12).map((text) => text.replace('2. Village pond', '2. Village pond (confidential)'));
const { pages } = await bookOf([meetingPage(5), withClosed]);

/** Yellow paper tells a scan from a typeset page. */
async function tinted(jpeg: Uint8Array) {
  const image = await loadImage(jpeg);
  const context = createCanvas(image.width, image.height).getContext('2d');
  context.drawImage(image, 0, 0);
  Object.assign(context, { globalCompositeOperation: 'multiply', fillStyle: '#fff0b0' });
  context.fillRect(0, 0, image.width, image.height);
  return context.canvas.toBuffer('image/jpeg');
}
async function showsScan(jpeg: Buffer = Buffer.alloc(0)) {
  const context = createCanvas(200, 280).getContext('2d');
  context.drawImage(await loadImage(jpeg), 0, 0, 200, 280);
  return context.canvas.data().some((red, at, all) => at % 4 === 0 && red - (all[at + 2] ?? 0) > 20);
}

const scans = await Array.fromAsync(pages, async (page) => ({ ...page, jpeg: await tinted(page.jpeg) }));
const files = { ...exportOf(scans), 'page/1.xml': byModel(pages[0]), 'page/2.xml': byModel(pages[1]) };
const store = await importedStore(files);
const rebuilder = openRebuilder({ store, address: store.place });
afterAll(() => rebuilder.close().then(removeFolders));

async function recordsOf(from: Store) {
  const all = await Array.fromAsync(
    currentRecords(from),
    async ({ id }) => (await readCorrections(from, id)).state.record,
  );
  return all.sort((one, other) => String(one.meeting.date).localeCompare(String(other.meeting.date)));
}
const [first = '', second = ''] = (await recordsOf(store)).map(({ id }) => id);
const save = (edit: Edit, id = first) => saveCorrection({ store, rebuilder }, id, { author: 'Edith', edits: [edit] });
const line = (quote: string, text: string, id = first) => save({ op: 'line', selection: { quote }, text }, id);
const mask = (quote: string) => save({ op: 'mask', selection: { quote } });
const painted = 'Resolved that the bench be painted green at a cost of £50.';
async function publicText(id = first) {
  const { state, document } = await readCorrections(store, id);
  return JSON.stringify(
    (await readPublicView(await assumeProtected(store), state.record, document.record?.version ?? '')).record,
  );
}

afterEach(async () => {
  for (const id of [first, second])
    while ((await readCorrections(store, id)).state.undoable) await save({ op: 'undo' }, id);
});

describe('a corrected line', () => {
  it('changes the facts, search and site until it is undone', async () => {
    const before = await recordsOf(store);
    const run = (...args: string[]) => minutebook([...args, '--store', store.place]);
    expect((await run('corrections', 'line', first, 'be repaired', painted)).stdout).toContain('set line');
    const [record, other] = await recordsOf(store);
    expect(record?.items[0]?.decisions).toMatchObject([{ text: painted, amounts: [{ value: 50 }] }]);
    expect(other).toEqual(before[1]);
    expect(JSON.parse((await run('search', 'painted', '--json')).stdout).hits[0].snippet.text).toBe(painted);
    const site = emptyFolder();
    await run('publish', '--unreviewed', '--out', site);
    const html = fs.globSync(path.join(site, '**', '*.html')).map((file) => fs.readFileSync(file, 'utf8'));
    expect(html.filter((page) => page.includes(painted) && page.includes('scribe-1'))).toHaveLength(1);
    expect((await save({ op: 'undo' })).record).toEqual(before[0]);
  });

  it('asks for a new review and clearance, and lets confirmed values follow', async () => {
    await save({ op: 'set', fact: 'i2', values: { title: 'The pond' } });
    await save({ op: 'accept', fact: 'i1.d1' });
    await save({ op: 'review', clear: true });
    await line('5 March', 'Minutes of the meeting held on 6 March 1924');
    const { record, status } = await line('be repaired', painted);
    expect(record.items).toMatchObject([{ decisions: [{ text: painted }] }, { title: 'The pond' }]);
    expect([status, isCleared(record), record.meeting.date, record.review?.unanchored]).toEqual([
      'corrected',
      false,
      '1924-03-06',
      [],
    ]);
    expect(record.issues.map(({ code }) => code)).toContain('REVIEW_OUTDATED');
    const again = await save({ op: 'review', clear: true });
    expect([again.status, isCleared(again.record)]).toEqual(['reviewed', true]);
  });

  it('keeps a typed value, and asks to check it', async () => {
    await save({ op: 'set', fact: 'i1.d1', values: { outcome: 'rejected' } });
    const { record } = await line('be repaired', painted);
    expect(record.items[0]?.decisions).toMatchObject([{ text: painted, outcome: 'rejected' }]);
    const at = record.issues.findIndex(({ code }) => code === 'REVIEW_OUTDATED');
    const { issues } = (await save({ op: 'dismiss', issue: `/issues/${at}` })).record;
    expect(issues.find(({ code }) => code === 'REVIEW_OUTDATED')?.dismissed).toBe(true);
  });

  it.each([
    ['A letter was read from Dexter Oaks about the bench on the green, which has', true],
    ['A long letter was read from Dexter Oakes Zandvoort about the bench', true],
    ['Dexter Oakes: A letter was read about the bench on the green, which has', false],
    ['A letter was read from Ulla Zandvoort about the bench on the green, which has', true],
  ])('keeps a name masked in "%s"', async (text, isPublic) => {
    await mask('Dexter Oakes');
    await line('Oakes', text);
    expect(await publicText()).not.toMatch(/Dexter|Oak|Ulla|Zandvoort/);
    expect((await publicText()).includes('about the bench')).toBe(isPublic);
  });

  it('keeps a later mask when it is undone', async () => {
    const { undoable } = await line('Oakes', 'A letter was read from Oakes about the bench on the green, which has');
    await mask('Oakes');
    const { record } = await save({ op: 'undo', number: undoable ?? 0 });
    expect(JSON.stringify(record.items)).toContain('Dexter Oakes');
    expect(await publicText()).toMatch(/read from [█ ]+ about/);
  });

  it('opens no closed item, but a reviewer can', async () => {
    await line('confidential', '2. Village pond', second);
    await line('The Clerk', 'It was said by many who live nearby that duckweed grows, so neigh¬', second);
    const { record } = await line('Village pond', '2. Water', second);
    expect(record.review?.unanchored).toEqual([]);
    expect(await publicText(second)).toContain('be repaired');
    expect(await publicText(second)).not.toMatch(/duckweed|dredged/);
    await save({ op: 'open', fact: 'i2' }, second);
    expect(await publicText(second)).toContain('duckweed');
    await save({ op: 'undo' }, second);
    await line('2. Water', '', second);
    expect(await publicText(second)).not.toMatch(/duckweed|dredged/);
  });

  it('keeps its meeting and closed text when it removes the header', async () => {
    for (const quote of ['Hollowbrook', 'Minutes of', 'Present']) await line(quote, '', second);
    expect(await recordsOf(store)).toHaveLength(2);
    expect(await publicText(second)).not.toContain('duckweed');
  });

  it('refuses two lines, the same text and a redaction', async () => {
    await expect(line('has been', 'x')).rejects.toThrow('one line only');
    await expect(line('Village', ' 2.\u00A0Village  pond\r\n')).rejects.toThrow('already');
    await expect(line('Village', '2. █████')).rejects.toThrow('mask it');
  });

  it('outlasts a new transcription, unless that changes its line', async () => {
    await line('be repaired', painted);
    await line('Village', '2. Mill pond');
    await line('21:00', 'The meeting closed at 22:00.');
    const newer = files['page/1.xml'].replace('Village', 'Duck').replace('21:00', '22:00');
    await importInto(store.place, { ...files, 'page/1.xml': newer });
    const { record, corrections } = (await readCorrections(store, first)).state;
    expect(record.items).toMatchObject([{ decisions: [{ text: painted }] }, { title: 'Duck pond' }]);
    expect(corrections.slice(-3).map(({ state }) => state)).toEqual(['applied', 'unanchored', 'applied']);
  });

  it('works without an image', async () => {
    const typed = await importedStore({ '1.xml': files['page/1.xml'] }, '--text-files');
    const [before] = await recordsOf(typed);
    await minutebook(['corrections', 'line', before?.id ?? '', 'be repaired', painted, '--store', typed.place]);
    expect((await recordsOf(typed))[0]?.items[0]?.decisions).toMatchObject([{ text: painted }]);
  });
});

describe('exports', () => {
  it.each([...publicFormats, 'bagit', 'pdf'])('%s names the model', async (format) => {
    const result = await exported(store, format, { onlyPublic: format !== 'bagit' });
    expect(await everyWord(format, result)).toContain('scribe-1');
  });

  it('PAGE XML is imported again with its corrections and its model', async () => {
    await line('be repaired', painted.replace('green', '⟦red⟧ green'));
    const again = await importedStore(Object.fromEntries((await exported(store, 'page')).files));
    const read = async (from: Store) =>
      (await recordsOf(from)).map(({ extraction }) => [
        extraction.textSha256,
        extraction.pages[0]?.machineTranscription,
      ]);
    expect(await read(again)).toEqual(await read(store));
  });

  it('a word that was blacked out in an exported image is not imported again', async () => {
    const { pages: redacted } = await bookOf([meetingPage(5)], { blackedOut: ['Dexter', 'Oakes'] });
    const [record] = await recordsOf(
      await importedStore({ ...exportOf(redacted), 'page/1.xml': byModel(redacted[0]) }),
    );
    expect(JSON.stringify(record?.items)).toContain('duckweed');
    expect(JSON.stringify(record?.items)).not.toContain('Oakes');
  });

  it('public PAGE XML has no masked or closed text, and then no scan', async () => {
    const published = async () => {
      const written = [...(await exported(store, 'page', { onlyPublic: true })).files];
      const images = ['0001.jpg', '0002.jpg'].map((end) => written.find(([name]) => name.endsWith(end))?.[1]);
      return {
        text: written.filter(([name]) => name.endsWith('0001.xml')).join(),
        closed: written.filter(([name]) => name.endsWith('0002.xml')).join(),
        scans: await Promise.all(images.map(showsScan)),
      };
    };
    expect((await published()).scans).toEqual([true, false]);
    await mask('Dexter Oakes');
    const { text, closed, scans: shown } = await published();
    expect(shown).toEqual([false, false]);
    expect(text).toContain('read from █████ about');
    expect(closed).toContain('be repaired');
    expect(closed).not.toMatch(/pond|duckweed/);
  });
});
