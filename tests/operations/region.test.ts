// An archive of several organizations: the filter in each task, and the comparison.
import { afterAll, expect, it } from 'vitest';
import { comparisonRows } from '#exports/csv/comparison.ts';
import { openArchive } from '#operations/archive/archive.ts';
import { calling, stating } from '../assist/asking.ts';
import { budget, elm, northElm, oak, region } from '../catalogue/region.ts';
import { removeFolders } from '../exports/exporting.ts';
import { storeWith } from '../exports/site/publishing.ts';
import { startScriptedModel } from '../servers/model.ts';

const archive = await openArchive({ store: (await storeWith(...region)).place });
afterAll(async () => {
  await archive.close();
  await removeFolders();
});

it('counts decisions by organization, and takes a whole name for that organization alone', async () => {
  const { counts } = await archive.run('decisions', { countBy: 'organization' });
  expect(counts?.organization).toMatchObject([
    { value: elm, count: 3 },
    { value: oak, count: 2 },
    { value: northElm, count: 2 },
  ]);
  const total = async (organization: string) => (await archive.run('decisions', { organization })).total;
  expect([await total('elmby kommune'), await total('nørre elmby'), await total('Elmby')]).toEqual([3, 2, 5]);
});

it.each([
  'spending',
  'news',
  'peopleSpellings',
  'checkUp',
  'overview',
  'documents',
  'openMatters',
  'statistics',
] as const)('names the known organizations if %s gets another', (task) =>
  expect(archive.run(task, { organization: 'Havnby' })).rejects.toThrow(/Known names include: "Egeskov/),
);

it('limits spending, and finds a body among those of the organization', async () => {
  const found = await archive.run('spending', { organization: northElm, body: 'Byrådet', countBy: 'payee' });
  expect(found).toMatchObject({
    years: [{ organization: northElm, total: 7_000 }],
    coverage: [{ meetings: 2 }],
    payees: [{ total: 7_000 }],
  });
  expect((await archive.run('spending', { organization: elm, countBy: 'topic' })).topics).toMatchObject([
    { total: 50_000 },
  ]);
  expect(await archive.run('spending', { organization: oak })).toMatchObject({ years: [], currencies: [] });
  const { currencies } = await archive.run('largestByCurrency', { organization: elm });
  expect(currencies).toMatchObject([{ sums: [{ value: 50_000, organization: elm }] }]);
  expect(await archive.run('amountRows', { organization: elm })).toHaveLength(2);
});

it('limits people, matters, documents and the counts', async () => {
  const organization = elm;
  expect((await archive.run('peopleSpellings', { organization })).people).toMatchObject(
    ['Anna Holm', 'Bo Lind', 'Carl Dam'].map((name) => ({ name, organization })),
  );
  expect((await archive.run('peoplePage', { organization, q: 'holm' })).people).toMatchObject([{ name: 'Anna Holm' }]);
  expect((await archive.run('findPeople', { organization, name: 'Holm' })).people).toHaveLength(1);
  expect((await archive.run('openMatters', { organization: oak })).matters).toMatchObject([{ title: 'Cykelsti' }]);
  expect((await archive.run('latestBusiness', { organization: oak })).decisions).toHaveLength(2);
  const counts = { meetings: 3, minutes: 3, papers: 1, members: 3 };
  expect(await archive.run('overview', { organization })).toMatchObject({ documents: 4, counts, bodies: [{}] });
  expect(await archive.run('checkUp', { organization })).toMatchObject({ organizations: 1, bodies: 1, ...counts });
  const { documents, counts: states } = await archive.run('publicationList', { organization });
  expect([documents.length, states.public + states.waiting + states.withheld]).toEqual([4, 4]);
});

it('divides every count of the statistics among the organizations', async () => {
  const whole = await archive.run('statistics', {});
  const parts = await Promise.all(
    [elm, northElm, oak].map((organization) => archive.run('statistics', { organization })),
  );
  expect(parts[0]).toMatchObject({
    rows: { documents: 4, meetings: 3, decisions: 3, people: 3, attendance: 9 },
    outcomes: [{ count: 1 }, { count: 1 }, { count: 1 }],
    years: [
      { name: '2023', count: 1 },
      { name: '2024', count: 2 },
    ],
    bodies: [{ organization: elm, meetings: 3 }],
  });
  const figuresOf = ({ rows, pages, business }: typeof whole) => Object.entries({ ...rows, ...pages, business });
  const sumAt = (at: number) => parts.reduce((sum, part) => sum + Number(figuresOf(part)[at]?.[1]), 0);
  expect(figuresOf(whole).map(([name], at) => [name, sumAt(at)])).toEqual(figuresOf(whole));
});

it("gives a linked paper its meeting's organization", async () => {
  const found = async (organization: string) =>
    (await archive.run('search', { query: 'anlægsramme', organization })).hits.map(({ document }) => document);
  expect([await found(elm), await found(northElm)]).toEqual([[budget.id], []]);
});

it('says whose each doubt is, and lists only those of the organization', async () => {
  const undated = { ...budget, ...region[5], id: 'f'.repeat(64) };
  const record = { ...undated, file: { ...undated.file, sha256: undated.id, name: 'uden dato.pdf' } };
  const store = await storeWith(...region, { ...record, meeting: { ...record.meeting, date: null } });
  await using other = await openArchive({ store: store.place });
  const missingDates = async (organization?: string) =>
    (await other.run('checkUp', { organization })).doubts.filter(({ kind }) => kind === 'missing-date');
  expect(await missingDates()).toMatchObject([{ organization: oak }]);
  expect([(await missingDates(oak)).length, (await missingDates(elm)).length]).toEqual([1, 0]);
});

it('compares a search, and says which period each organization covers', async () => {
  const comparison = await archive.run('compare', { q: 'solceller' });
  expect(comparison.organizations).toMatchObject([
    { organization: oak, meetings: 2, from: '2019-01-07', to: '2019-02-04', hits: 0, outcomes: {}, first: null },
    {
      ...{ organization: elm, meetings: 3, from: '2023-02-06', to: '2024-10-07', hits: 2 },
      outcomes: { postponed: 1, adopted: 1 },
      first: { title: 'Solceller på hallen', date: '2023-02-06' },
      latest: { title: 'Solceller på skolen', date: '2024-03-04' },
    },
    { organization: northElm, hits: 1, outcomes: { rejected: 1 } },
  ]);
  expect(comparisonRows(comparison).map((row) => row.slice(0, 9).join())).toEqual([
    'organization,meetings,from,to,missing_meetings,hits,adopted,rejected,postponed',
    `${oak},2,2019-01-07,2019-02-04,,0,0,0,0`,
    `${elm},3,2023-02-06,2024-10-07,,2,1,0,1`,
    `${northElm},2,2024-04-08,2024-05-06,,1,0,1,0`,
  ]);
});

it('compares a followed search within its own period, and limits its timeline', async () => {
  await archive.run('followSearch', { name: 'Sol', query: { q: 'solceller', from: '2024' } });
  const { organizations } = await archive.run('compare', { followed: 'sol' });
  expect(organizations.map(({ meetings, hits }) => `${hits} in ${meetings}`)).toEqual(['0 in 0', '1 in 2', '1 in 2']);
  expect(await archive.run('searchTimeline', { search: 'Sol', organization: northElm })).toMatchObject({ total: 1 });
});

it("answers a question from one organization's minutes only", async () => {
  const quoteOf = (at: number) => ({ id: `${region[at]?.id}.i1`, quote: region[at]?.items[0]?.decisions[0]?.text });
  using model = await startScriptedModel((_, earlier) =>
    earlier === 0
      ? calling(
          ['search', { query: 'solceller', organization: elm }],
          ['sql', { sql: 'SELECT title FROM items' }],
          ['item', { id: quoteOf(0).id }],
          ['meeting', { id: region[0]?.id }],
          ['meeting', { id: region[4]?.id }],
        )
      : stating({ text: 'Åen kom op.', quotes: [quoteOf(3)] }, { text: 'Hallen kom op.', quotes: [quoteOf(0)] }),
  );
  const options = { model: 'm', modelUrl: model.url, sendConfidential: true };
  const answer = await archive.run('ask', { ...options, question: 'Solceller?', organization: northElm });
  expect(answer).toMatchObject({
    statements: [{ text: 'Åen kom op.', citations: [{ organization: northElm }] }],
    leftOut: 1,
    coverage: { bodies: [{ organization: northElm, meetings: 2 }] },
  });
  expect(model.received[1]?.text).toContain('Solceller ved åen');
  expect(model.received[1]?.text).toContain('Ny legeplads');
  expect(model.received[1]?.text).not.toContain('på hallen');
});

it('gives an assistant the case of one organization, where two use its number', async () => {
  const numbered = region.map((record) => ({
    ...record,
    items: record.items.map((each) => ({ ...each, caseNumber: '24/101' })),
  }));
  await using other = await openArchive({ store: (await storeWith(...numbered)).place });
  const reply = (organization?: string) => other.run('tool', { name: 'case', input: { id: '24/101', organization } });
  expect(await reply()).toContain('på hallen');
  expect(await reply(northElm)).toContain('ved åen');
  expect(await reply(northElm)).not.toContain('på hallen');
});
