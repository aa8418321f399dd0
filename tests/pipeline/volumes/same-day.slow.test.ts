// A store holds the meetings of one day as one record, as earlier releases made it, and `retry` divides them.
import { describe, expect, it } from 'vitest';
import { assistDocument } from '#assist/reading/assist.ts';
import { eachStored } from '#pipeline/jobs/intake/local/entries.ts';
import { saveCorrection } from '#pipeline/jobs/review/corrections/save.ts';
import { processTask } from '#pipeline/jobs/workers/parts.ts';
import { isCleared } from '#pipeline/public/clearance.ts';
import { publicDocumentOf } from '#pipeline/public/document.ts';
import { publicView } from '#pipeline/public/view.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import { openMemoryStore } from '#pipeline/store/objects/memory.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { readText } from '#pipeline/store/records/repository.ts';
import { requestImport } from '#pipeline/store/records/requests.ts';
import { selectForRetry } from '#pipeline/store/records/retry-selection.ts';
import { describeBuild } from '#pipeline/system/config/build.ts';
import { defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import { buildWith } from '#pipeline/system/config/current-build.ts';
import { stageLabels } from '#pipeline/system/config/stage-versions.ts';
import type { Edit } from '#schemas/edits/correction.ts';
import { answerTo, pointerTo, settings, textOf } from '#tests/assist/samples.ts';
import {
  closedBusiness,
  dayFile,
  heading,
  type Page,
  signed,
  sitting,
  talk,
} from '#tests/extractors/meetings/day-files.ts';
import { sampleContext, sha256 } from '../samples.ts';
import { fileOf, importFile, meetingsIn, runFile } from './samples.ts';

const regular = sitting('Regular Council', '7.00', 2);
const closed = sitting('Special Council', '6.00', 1, closedBusiness);
const grant = ['!1. Grant', 'RESOLVED that a grant be paid to Dexter Oakes.', 'Onlookers were shown the door.', ''];
const open = sitting('Harbour Commission', '9.00', 1, [...grant, ...talk(4)]);

const fileWith = (pages: Page[]) => ({
  ...fileOf(
    'day.pdf',
    pages.map(({ lines }) => [...lines]),
  ),
  document: dayFile(...pages),
});

/** The meetings of a store, each with all that is public of it. */
async function published(store: Store) {
  return Array.fromAsync(await meetingsIn(store), async ({ ref, ...record }) => {
    const text = Buffer.from(await readText(store, record, ref.version)).toString();
    const view = publicView(record, text);
    const shown = view.record ? `${JSON.stringify(view.record)} ${publicDocumentOf(record, view, text)?.text}` : '';
    return { ...record, shown };
  });
}

const shownIn = async (store: Store) => (await published(store)).map(({ shown }) => shown).join();

async function undivided(...pages: Page[]) {
  const [store, file] = [openMemoryStore(), fileWith(pages)];
  const labels = stageLabels.map((label) => (label.name === 'split' ? { ...label, version: '0' } : label));
  const build = describeBuild(labels, defaultConfiguration);
  const context = { ...sampleContext(store, { build, read: async () => file.document }), split: false };
  const rebuild = async () => {
    await requestImport(store, file.id, build.version);
    await processTask({ original: file.original, attemptsBefore: 0, deliver: false }, context);
  };
  await store.putIfAbsent(keys.original(file.id), file.bytes);
  await rebuild();
  expect(await meetingsIn(store)).toHaveLength(1);
  const suggest = async () => ({ textSha256: null, suggestions: [] });
  const archive = { store, rebuilder: { rebuild, suggest, close: async () => undefined } };
  return {
    ...archive,
    id: file.id,
    edit: (edit: Edit) => saveCorrection(archive, file.id, { author: 'A', edits: [edit] }),
    itemId: async (title: string) =>
      (await meetingsIn(store))[0]?.items.find((item) => item.title?.includes(title))?.id ?? '',
    async retry() {
      const build = buildWith(defaultConfiguration);
      const documents = await selectForRetry(store, build.version);
      for await (const entry of eachStored(documents, { store, build, maxBytes: 1e6, log: null }))
        if ('task' in entry) expect((await runFile(store, file)).fault).toBeNull();
      const meetings = await published(store);
      expect(meetings).toHaveLength(2);
      return meetings;
    },
  };
}

it.each([
  ['first', [...closed, ...regular]],
  ['last', [...regular, ...closed]],
])('a new import withholds the business of a closed meeting that comes %s, and no other', async (_, pages) => {
  const store = openMemoryStore();
  await importFile(store, fileWith(pages));
  expect(await meetingsIn(store)).toHaveLength(2);
  expect(await shownIn(store)).not.toContain('Dexter');
  expect(await shownIn(store)).toContain('roof');
});

describe('a new import does not publish a later title page', () => {
  const page = (...lines: string[]): Page => ({ lines, footer: 'Council Meeting' });
  const first = sitting('Council', '7.00')[0]?.lines ?? [];
  const unattended = page(...heading('Council', '9.10'), ...grant, ...signed);
  const excluded = page(...first.toSpliced(-signed.length, 0, 'RESOLVED that the press and public be excluded.'));
  const heard = ['Dexter Oakes was heard.', '', ...closedBusiness];

  it.each<[string, Page[]]>([
    ['of a confidential file', [page('!CONFIDENTIAL', ...first), unattended]],
    ['that lists attendees', [page('!CONFIDENTIAL', ...first), ...sitting('Staffing Committee', '9.00', 1, grant)]],
    [
      'after a marked sheet',
      [page(...first), page('!CONFIDENTIAL'), ...sitting('Staffing Committee', '9.00', 1, grant)],
    ],
    ['that repeats the title after the exclusion of the public', [excluded, ...sitting('Council', '9.10', 1, grant)]],
    ['with the same hour', [page('!CONFIDENTIAL', ...first), ...sitting('Staffing Committee', '7.00', 1, grant)]],
    ['with a closed session', [page('!CONFIDENTIAL', ...first), ...sitting('Staffing Committee', '9.00', 1, heard)]],
    ['below the heading of a closed part', [page(...first, '', '!PART II'), unattended]],
    ['after the public was excluded', [excluded, unattended]],
    [
      'that is announced as not for publication',
      [page(...first, '', 'The following minutes are not for publication.'), ...sitting('Council', '9.00', 1, grant)],
    ],
  ])('%s', async (_, pages) => {
    const store = openMemoryStore();
    await importFile(store, fileWith(pages));
    expect(await meetingsIn(store)).toHaveLength(1);
    expect(await shownIn(store)).not.toContain('Dexter');
  });

  it('of a private meeting', async () => {
    const store = openMemoryStore();
    await importFile(store, fileWith([page(...first), ...sitting('Private Council', '9.00', 1, grant)]));
    expect(await shownIn(store)).toContain('Tom Hale');
    expect(await shownIn(store)).not.toContain('Dexter');
  });
});

describe('a new import', () => {
  const shownAfter = async (...lines: string[]) => {
    const business = [...talk(0), ...lines, 'RESOLVED that they be signed.', '', ...talk(2), ...talk(3), ...talk(4)];
    const store = openMemoryStore();
    await importFile(store, fileWith(sitting('Council', '7.00', 1, business)));
    return shownIn(store);
  };

  it.each([
    [['!2. Minutes of the Private Council Meeting']],
    [['!2. Adoption of minutes', 'Minutes of the In Camera Council Meeting, 6 April 1987', '']],
  ])('publishes the items after %j', async (lines) => {
    expect(await shownAfter(...lines)).toContain('RESOLVED that the pump be repaired');
  });

  it.each(['!MINUTES OF THE PRIVATE COUNCIL MEETING', 'Minutes of the In Camera Council Meeting, 6 April 1987'])(
    'withholds all items after the heading "%s"',
    async (line) => expect(await shownAfter(line, '')).not.toMatch(/pump|gate|pond/u),
  );
});

describe('once the file is divided', () => {
  it('its id is that of the first meeting', async () => {
    const archive = await undivided(...regular, ...open);
    const meetings = await archive.retry();
    expect(meetings.map(({ id }) => id)).toEqual([archive.id, sha256(Buffer.from(`${archive.id}:3:0`))]);
    expect(meetings[1]?.shown).toContain('Dexter');
  });

  it('a closed meeting stays withheld', async () => {
    const archive = await undivided(...regular, ...closed);
    await archive.retry();
    expect(await shownIn(archive.store)).not.toContain('Dexter');
  });

  it('a closure that ran on into the next meeting still withholds it', async () => {
    const first = sitting('Special Council', '6.00', 1, ['!CLOSED SESSION', '', ...talk(0)]);
    const archive = await undivided(...first, ...open);
    expect(await shownIn(archive.store)).not.toMatch(/Dexter|pond/u);
    await archive.retry();
    expect(await shownIn(archive.store)).not.toMatch(/Dexter|pond/u);
  });

  const withLines = (pages: Page[], at: number, ...lines: string[]) =>
    pages.map((page, i) => (i === 0 ? { ...page, lines: page.lines.toSpliced(at, 0, ...lines) } : page));

  it('the header of the open meeting, which may describe the closed one, stays withheld', async () => {
    const note = 'The matter of Dexter Oakes was set down for the earlier sitting.';
    const archive = await undivided(...withLines(regular, 6, note, ''), ...closed);
    expect(await shownIn(archive.store)).not.toContain('Dexter');
    const [first] = await archive.retry();
    expect(await shownIn(archive.store)).not.toContain('Dexter');
    for (const fact of ['1987-05-04', 'Tom Hale', 'Repair of the wall']) expect(first?.shown).toContain(fact);
  });

  it('a closed title stays blacked out where the open meeting repeats it', async () => {
    const archive = await undivided(...withLines(regular, 10, 'She also named the claim of Dexter Oakes.'), ...closed);
    expect(await shownIn(archive.store)).toContain('named the ███');
    await archive.retry();
    expect(await shownIn(archive.store)).toContain('named the ███');
    expect(await shownIn(archive.store)).not.toContain('Dexter');
  });

  it.each<[string, (id: string) => Edit, boolean[]]>([
    ['mask', () => ({ op: 'mask', selection: { quote: 'Dexter Oakes' } }), [true, true]],
    // The header and footers of the first meeting can now be searched, but its PDF had these words already.
    ['closure', (fact) => ({ op: 'close', fact }), [true, true]],
  ])("a reviewer's %s holds in the later meeting, and so does the approval", async (_, edit, approved) => {
    const archive = await undivided(...regular, ...open);
    await archive.edit(edit(await archive.itemId('Grant')));
    await archive.edit({ op: 'clear' });
    const meetings = await archive.retry();
    expect(await shownIn(archive.store)).not.toContain('Dexter');
    expect(meetings[1]?.shown).toContain('pond');
    expect(meetings.map(({ review }) => review?.unanchored)).toEqual([[], []]);
    expect(meetings.map(isCleared)).toEqual(approved);
  });

  it("a reviewer's closure still withholds the start of the next meeting, which was part of the item", async () => {
    const next = sitting('Harbour Commission', '9.00', 1, ['Dexter Oakes spoke of his debts.', '', ...talk(4)]);
    const archive = await undivided(...regular, ...next);
    const [whole] = await meetingsIn(archive.store);
    const host = whole?.items.find((item) => JSON.stringify(item).includes('Dexter'));
    await archive.edit({ op: 'close', fact: host?.id ?? '' });
    expect(await shownIn(archive.store)).not.toContain('Dexter');
    await archive.retry();
    expect(await shownIn(archive.store)).not.toContain('Dexter');
  });

  it.each([false, true])('what a language model closed stays withheld (approved: %s)', async (isApproved) => {
    const archive = await undivided(...sitting('Regular Council', '7.00', 5), ...open);
    const answer = (text: string) => {
      const item = { number: '1', level: 1, decisions: [], votes: [], attachments: [] };
      const closed = pointerTo(text, 'shown the door');
      const titles = ['Repair of the wall', 'Grant'].map((words) => pointerTo(text, words) ?? '');
      const items = titles.map((title, i) => ({ ...item, title, closed: i === 1 ? closed : null }));
      return { ...answerTo(text), attendance: [], items };
    };
    const send = async (request: Parameters<typeof textOf>[0]) => ({ answer: answer(textOf(request)) });
    await assistDocument(archive.id, { ...archive, settings, send });
    if (isApproved) await archive.edit({ op: 'clear' });
    expect(await shownIn(archive.store)).not.toContain('Dexter');
    await archive.retry();
    expect(await shownIn(archive.store)).not.toContain('Dexter');
  });
});
