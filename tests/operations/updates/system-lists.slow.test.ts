// An agenda system's list is its word on a meeting's minutes, although their old address still answers.
import fs from 'node:fs';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { everyText } from '#tests/exports/site/publishing.ts';
import { startMock } from '#tests/servers/mock.ts';
import { pdfOf } from '../revisions.ts';
import { clerkIn, meetings } from './clerk.ts';

beforeEach(() => {
  const now = new Date('2025-03-07T09:00');
  vi.useFakeTimers({ now, toFake: ['Date'], shouldAdvanceTime: true, advanceTimeDelta: 1 });
  return () => void vi.useRealTimers();
});

const wordings = [
  meetings.december,
  meetings.january,
  meetings.february,
  { day: '2 April 2024', committee: 'Staffing Committee', resident: 'Hobart Quennell', subject: 'pond', sum: 77 },
] as const;

interface Row {
  id: number;
  day: string;
  body: string;
  /** The index of a wording, which is also in the file's address. */
  file?: number | undefined;
}

const filesOf = <File>({ file }: Row, make: (number: number) => File): File[] =>
  file === undefined ? [] : [make(file)];

/** For each system: the address to import, the number in a file's address, and its replies. */
const systems: Record<string, [string, RegExp, (rows: Row[], url: URL) => object | string | false]> = {
  Legistar: [
    '/v1/elm/events',
    /(\d)\.pdf/,
    (rows, { pathname, origin }) =>
      pathname.endsWith('events') &&
      rows.map(({ id, day, body, file }) => ({
        ...{ EventId: id, EventDate: day, EventBodyName: body, EventAgendaFile: null },
        EventMinutesFile: file === undefined ? null : `${origin}/${file}.pdf`,
      })),
  ],
  CivicClerk: [
    '/v1/Events',
    /fileId=(\d)/,
    (rows) => ({
      value: rows.map((row) => ({
        ...{ id: row.id, startDateTime: row.day, categoryName: row.body },
        publishedFiles: filesOf(row, (fileId) => ({ fileId, type: 'Minutes' })),
      })),
    }),
  ],
  PrimeGov: [
    '/api/v2/PublicPortal/ListArchivedMeetings',
    /meetingTemplateId=(\d)/,
    (rows, { searchParams }) =>
      rows
        .filter(({ day }) => day.slice(0, 4) === searchParams.get('year'))
        .map((row) => ({
          ...{ id: row.id, title: row.body },
          date: new Date(row.day).toLocaleDateString('en-US', { dateStyle: 'medium', timeZone: 'UTC' }),
          documentList: filesOf(row, (id) => ({
            ...{ id, templateId: id, templateName: 'Minutes', compileOutputType: 1, publishStatus: 1 },
          })),
        })),
  ],
  CivicPlus: [
    '/AgendaCenter',
    /Minutes\/_\d{8}-(\d)/,
    (rows) => {
      const link = (kind: string, day: string, id: number) =>
        `<a href="/AgendaCenter/ViewFile/${kind}/_${day.replace(/(.{4})-(..)-(..)/, '$2$3$1')}-${id}">x</a>`;
      const cells = rows.map(
        (row) =>
          `<tr class="catAgendaRow"><td>${link('Agenda', row.day, 90 + row.id)}${filesOf(row, (file) => link('Minutes', row.day, file))}`,
      );
      return `<div id="cat1"><h2>Parish Council</h2><table>${cells.join('')}</table></div>`;
    },
  ],
  OParl: [
    '/oparl/body/1',
    /(\d)\.pdf/,
    (rows, { pathname, origin }) =>
      pathname.endsWith('body/1')
        ? { type: 'https://schema.oparl.org/1.1/Body', name: 'Elmfield', meeting: `${origin}/meetings` }
        : rows.map((row) => ({
            ...{ id: `${origin}/meeting/${row.id}`, type: 'Meeting', name: row.body, start: row.day },
            resultsProtocol: filesOf(row, (id) => ({ id: `${id}`, name: 'Minutes', accessUrl: `${origin}/${id}.pdf` })),
          })),
  ],
};

async function published(name: string, ...files: number[]) {
  const [path = '', pattern, replyTo] = systems[name] ?? [];
  const days = ['2024-12-10', '2025-01-14', '2025-02-11'];
  const rows: Row[] = files.map((file, at) => ({ id: at + 1, day: days[at] ?? '', body: 'Parish Council', file }));
  const { url } = await startMock(async ({ url }) => {
    const wording = wordings[Number(pattern?.exec(url.href)?.[1])];
    const body = wording ? (await pdfOf(wording)).bytes : url.pathname !== '/robots.txt' && replyTo?.(rows, url);
    return body ? { body } : { status: 404 };
  });
  const clerk = clerkIn();
  await clerk.must('import', url + path, '--already-public', '--ocr', 'never');
  await clerk.must('publish', '--out', 'site', '--no-pdf');
  const shown = () =>
    ['Quill', 'Marsh', 'Birch', 'Quennell'].filter((word) => everyText(clerk.at('site')).includes(word));
  const change = (at: number, facts: Partial<Row>) => Object.assign(rows[at] ?? {}, facts);
  async function look() {
    const { code, problems } = await clerk.update();
    return [code, problems.sort(), shown()];
  }
  return { ...clerk, rows, look, change };
}

describe.each(Object.keys(systems))('%s', (name) => {
  it('withdraws wrongly attached and retracted minutes, until they are listed again', async () => {
    const { change, look } = await published(name, 0, 1, 3);
    change(2, { file: 2 });
    expect(await look()).toEqual([8, ['new taken_down'], ['Quill', 'Marsh', 'Birch']]);
    change(1, { file: undefined, day: '2025-01-15', body: 'Town Council' });
    expect(await look()).toEqual([8, ['new taken_down', 'old taken_down'], ['Quill', 'Birch']]);
    change(1, { file: 1 });
    expect(await look()).toEqual([0, ['old taken_down'], ['Quill', 'Marsh', 'Birch']]);
  });
});

it('withdraws nothing for a meeting that leaves the list, minutes that move, or a list that loses most', async () => {
  const { change, look, rows } = await published('Legistar', 0, 1, 2);
  change(1, { day: rows[0]?.day ?? '' });
  change(2, { file: undefined });
  rows.push({ id: 9, day: '2025-02-11', body: 'Parish Council', file: 2 });
  expect(await look()).toEqual([0, [], ['Quill', 'Marsh', 'Birch']]);
  const [first] = rows.splice(0, 1) as [Row];
  expect(await look()).toEqual([0, ['new gone'], ['Quill', 'Marsh', 'Birch']]);
  rows.push(first);
  for (const row of rows) row.file = undefined;
  expect(await look()).toEqual([8, expect.arrayContaining(['new vanished']), ['Quill', 'Marsh', 'Birch']]);
});

it('knows a meeting that 0.20.0 has logged by its day and its body', async () => {
  const { at, change, look } = await published('Legistar', 0, 1, 2);
  for (const log of fs.globSync(at('minutes-store', 'runs', '*')))
    fs.writeFileSync(log, fs.readFileSync(log, 'utf8').replace(/,"meeting":"\w+"/g, ''));
  change(1, { file: undefined });
  expect(await look()).toEqual([8, ['new taken_down'], ['Quill', 'Birch']]);
  change(2, { file: undefined, body: 'Town Council' });
  expect((await look())[2]).toEqual(['Quill']);
});

it('withdraws nothing in a year in which no system changes', async () => {
  const all = await Array.fromAsync(Object.keys(systems), (name) => published(name, 0, 1));
  for (const days of [1, 6, 90, 100, 1, 167]) {
    vi.setSystemTime(Date.now() + days * 86_400_000);
    for (const { look } of all) expect(await look()).toEqual([0, [], ['Quill', 'Marsh']]);
  }
}, 300_000);
