// What is masked, closed or restricted stays so when its pages are imported again in another form.
import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { chanceOf } from '#fixtures/chance.ts';
import { type BookPage, bookOf, meetingPage } from '#fixtures/transcribed/book.ts';
import { alto, exportOf, pageXml, writeFiles } from '#fixtures/transcribed/formats.ts';
import { type ListingOptions, listSources } from '#pipeline/jobs/intake/files/listing.ts';
import { eachNewContent } from '#pipeline/jobs/intake/local/entries.ts';
import { readPublicView } from '#pipeline/public/view.ts';
import { nextInput } from '#pipeline/stages/edits/metadata/supply.ts';
import { putArchiveMask } from '#pipeline/store/edits/archive-masks.ts';
import { appendInput } from '#pipeline/store/edits/repository.ts';
import { documentState, listDocuments, readRecord } from '#pipeline/store/records/repository.ts';
import { openRunLog } from '#pipeline/store/records/run-log.ts';
import { buildWith } from '#pipeline/system/config/current-build.ts';
import type { Edit } from '#schemas/edits/correction.ts';
import { assumeProtected } from '#tests/protected.ts';
import { emptyFolder, everyWord, exported, publicFormats } from '../exporting.ts';
import { openImporter } from './importer.ts';
import { everyText, publish, storeWith } from './publishing.ts';

const add = await openImporter();
const names = ['Thackeray', 'Pemberton', 'Hargreaves', 'Sutcliffe'];
const { pages } = await bookOf(
  names.map((name, index) => meetingPage(5 + 7 * index).map((line) => line.replace('Oakes', name))),
);
const pageAt = (number: number) => pages[number - 1] as BookPage;
const restriction = { access: '75 years', restricted: true };

/** A store, and a folder with two transcribed pages. Page N names `names[N - 1]`. */
async function openArchive(name = 'book') {
  const store = await storeWith();
  const folder = writeFiles(path.join(emptyFolder(), name), exportOf(pages.slice(0, 2)));
  const files = new Map<string, ReturnType<typeof add>>();
  const at = (number: number) => path.join(folder, `${number}.jpg`);
  const meetings = async () =>
    Array.fromAsync(listDocuments(store), async ({ id, fileId }) => {
      const { record: ref } = await documentState(store, id);
      const loaded = await readRecord(store, ref);
      return ref && loaded ? [{ id, fileId, record: loaded.record, version: ref.version }] : [];
    }).then((all) => all.flat());
  const naming = async (word: string) =>
    (await meetings()).filter(({ record }) => JSON.stringify(record.items).includes(word));
  const correct = (meeting: { id: string; fileId: string }, edit: Edit) =>
    files.get(meeting.fileId)?.correctMeeting(meeting.id, edit);
  return {
    store,
    folder,
    at,
    meetings,
    correct,
    /** Returns the messages of the refused files. */
    async import(paths = [folder], options: ListingOptions = {}) {
      const { sources } = await listSources(paths, null, options);
      const log = openRunLog(store);
      const build = buildWith({ ocr: 'auto', limits: {}, ocrLanguages: ['eng'] });
      const refused: string[] = [];
      for await (const entry of eachNewContent(sources, { store, build, maxBytes: 1e8, log })) {
        if ('outcome' in entry) refused.push(...(entry.outcome.fault ? [entry.outcome.fault.message] : []));
        else {
          const file = add(store, fs.readFileSync(entry.task.original.path), entry.task.original.name);
          files.set(file.id, file);
          await file.extract().finally(entry.release);
        }
      }
      await log.close();
      return refused;
    },
    putPage: (number: number, padding = 0) =>
      writeFiles(folder, {
        [`${number}.jpg`]: Buffer.concat([pageAt(number).jpeg, Buffer.alloc(padding)]),
        [`page/${number}.xml`]: pageXml(pageAt(number), `${number}.jpg`),
      }),
    /** In every meeting that has the name. False if none has. */
    async protect(how: 'mask' | 'close' | 'restrict', word: string) {
      const found = await naming(word);
      for (const meeting of found) {
        if (how === 'mask') await correct(meeting, { op: 'mask', selection: { quote: word } });
        else if (how === 'close')
          await correct(meeting, {
            op: 'close',
            fact: meeting.record.items.find((item) => JSON.stringify(item).includes(word))?.id ?? '',
          });
        else {
          await appendInput(store, meeting.fileId, (inputs) =>
            nextInput(inputs, { fromPath: {}, values: restriction }),
          );
          await files.get(meeting.fileId)?.extract();
        }
      }
      return found.length > 0;
    },
    async shown() {
      const views = await Array.fromAsync(await meetings(), async ({ record, version }) =>
        readPublicView(await assumeProtected(store), record, version),
      );
      return names.filter((one) => JSON.stringify(views).includes(one));
    },
  };
}

describe.each(['mask', 'close'] as const)('a %s', (how) => {
  it('keeps images that were stored singly from being joined', async () => {
    const archive = await openArchive();
    await archive.import([archive.at(1), archive.at(2)]);
    await archive.protect(how, 'Thackeray');
    expect(await archive.import()).toEqual([]);
    expect(await archive.meetings()).toHaveLength(2);
    expect(await archive.import([archive.folder], { joinPages: true })).toEqual([]);
    expect([(await archive.meetings()).length, await archive.shown()]).toEqual([4, ['Pemberton']]);
  });
});

it.each([false, true])('a mask withholds other pages for its volume (of an earlier release: %s)', async (isOld) => {
  const archive = await openArchive();
  await archive.import();
  await archive.protect('mask', 'Thackeray');
  if (isOld) fs.rmSync(path.join(archive.store.place, 'scans', 'parts'), { recursive: true });
  const moved = writeFiles(emptyFolder(), exportOf(pages.slice(0, 3)));
  for (const number of [1, 2]) archive.putPage(number, 1);
  for (const given of [moved, path.join(moved, '1.jpg'), archive.folder]) {
    expect(await archive.import([given])).toEqual([]);
    expect(await archive.shown()).toEqual(['Pemberton']);
  }
});

it('a mask of the whole archive does not', async () => {
  const archive = await openArchive();
  await archive.import();
  await archive.protect('mask', 'Thackeray');
  await putArchiveMask(archive.store, 'Thackeray', 'Zelda');
  expect(await archive.import([writeFiles(emptyFolder(), exportOf(pages.slice(0, 3)))])).toEqual([]);
  expect(await archive.shown()).toEqual(['Pemberton', 'Hargreaves']);
});

it('a restriction passes to the volume with an added page', async () => {
  const archive = await openArchive();
  await archive.import();
  await archive.protect('restrict', 'Thackeray');
  archive.putPage(3);
  expect(await archive.import()).toEqual([]);
  expect([(await archive.meetings()).length, await archive.shown()]).toEqual([5, []]);
});

it('cleared exports and the site have no file name or address of a volume with a mask', async () => {
  const archive = await openArchive('case-Thack');
  await archive.import();
  const values = { sourceUrl: 'https://example.org/DThack' };
  await appendInput(archive.store, (await archive.meetings())[0]?.fileId ?? '', (inputs) =>
    nextInput(inputs, { fromPath: {}, values }),
  );
  await archive.import();
  for (const meeting of await archive.meetings()) await archive.correct(meeting, { op: 'clear' });
  const words = async (format: string) =>
    (
      await everyWord(format, await exported(archive.store, format, { onlyPublic: true, onlyCleared: true }))
    ).toLowerCase();
  expect(await words('ndjson')).toMatch(/case-thack.{0,9999}dthack/s);
  await archive.protect('mask', 'Thackeray');
  for (const format of publicFormats.filter((one) => one !== 'pdf')) {
    const all = await words(format);
    expect([format, all.includes('bench'), all.includes('thack')]).toEqual([format, true, false]);
  }
  const out = emptyFolder();
  expect((await publish(archive.store, out, { unreviewed: true })).published).toBe(2);
  expect(everyText(out).toLowerCase()).not.toContain('thack');
});

it.each([1, 2, 3])('no import publishes a protected name (seed %i)', async (seed) => {
  const random = chanceOf(seed);
  const archive = await openArchive();
  const [hidden, steps] = [new Set<string>(), [] as string[]];
  let [count, published] = [2, 0];
  for (let round = 0; round < 8; round++) {
    const number = random.int(1, count);
    const change = random.pick(['none', 'add', 'image', 'wording', 'format'] as const);
    const form = random.pick(['folder', 'folder', 'joined', 'singles'] as const);
    const how = random.pick(['mask', 'mask', 'close', 'restrict', null, null] as const);
    steps.push(`${change} ${number}, import ${form}, ${how}`);
    const wording = pageXml(pageAt(number), `${number}.jpg`).replace('A letter', `Letter ${round}`);
    if (change === 'add' && count < names.length) archive.putPage(++count);
    else if (change === 'image') archive.putPage(number, round + 1);
    else if (change !== 'none')
      writeFiles(archive.folder, { [`page/${number}.xml`]: change === 'wording' ? wording : alto(pageAt(number)) });
    const singles = Array.from({ length: count }, (_, index) => archive.at(index + 1));
    await archive.import(form === 'singles' ? singles : [archive.folder], { joinPages: form === 'joined' });
    const shown = await archive.shown();
    published += shown.length;
    expect(
      shown.filter((name) => hidden.has(name)),
      steps.join('\n'),
    ).toEqual([]);
    const name = names[number - 1] ?? '';
    if (how && !hidden.has(name) && (await archive.protect(how, name))) hidden.add(name);
  }
  const out = emptyFolder();
  await publish(archive.store, out, { unreviewed: true });
  expect(
    [...hidden].filter((name) => fs.existsSync(out) && everyText(out).includes(name)),
    steps.join('\n'),
  ).toEqual([]);
  expect([published > 0, hidden.size > 0]).toEqual([true, true]);
});
