// What a stored scan hides because of its wording stays hidden when another version misreads that wording.
import { expect, it } from 'vitest';
import { readCorrections } from '#pipeline/jobs/review/corrections/state.ts';
import { publicView } from '#pipeline/public/view.ts';
import { appendCopy } from '#pipeline/stages/edits/mask-copies.ts';
import { appendInput, readInputs } from '#pipeline/store/edits/repository.ts';
import { openMemoryStore } from '#pipeline/store/objects/memory.ts';
import { readText } from '#pipeline/store/records/repository.ts';
import { type Configuration, defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import { correctionVersion } from '#schemas/edits/correction.ts';
import { readAs } from '../corrections/meeting.ts';
import { fileOf, importFile, meetingsIn } from './samples.ts';

const file = fileOf('parish.pdf', [
  [
    'Minutes of the Hollowbrook Parish Council',
    'Date: 12 March 1952',
    'Present: Alma Quill (Chair), Bruno Marlow, Cora Tennant',
    '!1. Repair of the bench',
    'A letter had come from Dexter Oakes about the bench.',
    'Resolved that the bench be repaired.',
    '!2. Salary of the clerk',
    'Resolved that the press and public be excluded from the meeting.',
    'Resolved that the salary be raised to ninety guineas.',
  ],
]);
const signature = { author: 'Zelda', time: '2024-04-01T10:00:00Z' };

function openScan() {
  const store = openMemoryStore();
  let version = 0;
  /** Other limits give another version, and their own cached pages. */
  async function read(scan = readAs()) {
    const configuration: Configuration = { ...defaultConfiguration, limits: { pages: 100 + version++ } };
    const document = { ...file.document, pages: file.document.pages.map(scan) };
    expect((await importFile(store, { ...file, document }, configuration))?.fault).toBeNull();
    const [found] = await meetingsIn(store);
    if (!found) throw new Error('The store has no record.');
    const { ref, ...record } = found;
    return JSON.stringify(
      publicView(record, Buffer.from(await readText(store, record, ref.version)).toString()).record,
    );
  }
  const maskName = () =>
    appendCopy(store, file.id, { id: '0123456789ab', quote: 'Dexter Oakes', applied: true, ...signature });
  return { store, read, maskName };
}

const misreadClosure = readAs({ press: { text: 'jmcoo' }, public: { text: 'jwhjjc' }, excluded: { text: 'cxcjwbcb' } });
const misreadName = readAs({ Dexter: { text: 'Bcxlcr' }, Oakes: { text: 'Qnhco' } });

it('keeps an item closed whose closing words are misread', async () => {
  expect(await openScan().read(misreadClosure)).toContain('guineas');
  const { read } = openScan();
  expect(await read()).not.toContain('guineas');
  expect(await read(misreadClosure)).toMatch(/^(?!.*guineas).*bench be repaired/s);
});

it('adds no correction if the new text closes the same', async () => {
  const { read, store } = openScan();
  await read();
  await read(misreadName);
  expect(await readInputs(store, file.id)).toEqual([]);
});

it('keeps an archive mask on a misread name until it is undone', async () => {
  const { read, store, maskName } = openScan();
  await maskName();
  expect(await read()).not.toContain('Oakes');
  for (let run = 0; run < 2; run++)
    expect(await read(misreadName)).toMatch(/^(?!.*(?:Bcxlcr|Qnhco)).*about the bench/s);
  expect((await readCorrections(store, file.id)).state.corrections).toHaveLength(1);
  const data = { formatVersion: correctionVersion, ...signature, changes: [{ op: 'undo', number: 1 }] };
  await appendInput(store, file.id, () => ({ kind: 'correction', at: null, data }));
  expect(await read(misreadName)).toContain('Bcxlcr Qnhco');
});

it('withholds a masked page that is now turned another way', async () => {
  const { read, maskName } = openScan();
  await maskName();
  await read();
  expect(await read(readAs({ Oakes: { text: 'Qnhco' } }, { rotation: 180 }))).toBe('null');
});
