// What ModernGov lists and imports, from a stand-in.
import { expect, it } from 'vitest';
import { withSchemeOf } from '#sources/systems/moderngov-pages.ts';
import { everyText } from '../exports/site/publishing.ts';
import { clerkIn } from '../operations/updates/clerk.ts';
import { type StandInMeeting, startModernGov } from '../servers/moderngov.ts';
import { list } from './systems.ts';

const meetings = (): StandInMeeting[] => [
  { id: 1, body: 'Cabinet', day: '2024-05-02', isPrinted: true },
  { id: 2, body: 'Cabinet', day: '2024-04-03', status: 'Cancelled' },
  { id: 3, body: 'Cabinet', day: '2024-03-04', isPrinted: true },
  { id: 4, body: 'Audit Committee', day: '2024-02-05' },
  { id: 5, body: 'Audit Committee', day: '2024-01-06', isPublished: false },
];
const [may, march, february] = [
  '2024-05-02 Cabinet minutes',
  '2024-03-04 Cabinet minutes',
  '2024-02-05 Audit Committee minutes',
];
const service = '/mgWebService.asmx';

it.each([
  [service, [may, march, february]],
  ['/mgMemberIndex.aspx?bcr=1', [may, march, february]],
  ['/mgCommitteeDetails.aspx?ID=2', [february]],
  ['/ieListMeetings.aspx?CId=1&Year=0', [may, march]],
  ['/ieListDocuments.aspx?CId=1&MId=3&Ver=4', [march]],
])('lists the minutes at %s', async (path, rows) => {
  const { url } = await startModernGov(meetings());
  expect(await list(url + path)).toMatchObject({ rows, codes: [] });
});

it('takes a committee that has expired under its old name, and none that is deleted', async () => {
  const committee = (id: number, mark: string) =>
    `<committee><committeeid>${id}</committeeid><committeetitle>Old Audit</committeetitle><${mark}>True</${mark}></committee>`;
  const reply = `<committees>${committee(1, 'committeedeleted')}${committee(2, 'committeeexpired')}</committees>`;
  const { url } = await startModernGov(meetings(), { [`${service}/GetCommittees`]: reply });
  expect((await list(url + service)).rows).toEqual(['2024-02-05 Old Audit minutes']);
});

it.each([
  ['http://a.example/m.pdf', 'https://a.example/m.pdf'],
  ['http://b.example/m.pdf', 'http://b.example/m.pdf'],
])('takes the link %s of https://a.example for %s', (link, taken) => {
  expect(withSchemeOf(new URL('https://a.example'), new URL(link)).href).toBe(taken);
});

it('asks day first, and only about the meetings that are wanted', async () => {
  const { url, requests } = await startModernGov(meetings());
  expect((await list(url + service, { from: '2024-04-01', exclude: ['audit'] })).rows).toEqual([may]);
  const asked = (name: string) => requests.flatMap((each) => each.url.searchParams.get(name) ?? []);
  expect([asked('sFromDate')[0], asked('lMeetingId')]).toEqual(['01/04/2024', ['1']]);
});

it("takes the file under the item Minutes for a paper, and no restricted item's", async () => {
  const { url } = await startModernGov(meetings());
  const { entries, withdrawn } = await list(`${url}/ieListDocuments.aspx?CId=1&MId=1`, { papers: true });
  expect(entries.map(({ kind, name }) => `${kind} ${name.slice(11)}`)).toEqual([
    'minutes Minutes',
    'agenda Agenda frontsheet',
    'attachment Minutes',
    'attachment Pond & Weir',
  ]);
  expect([entries[0]?.url.search, withdrawn?.length]).toEqual(['?T=1', 1]);
});

it.each([404, 403, 500])(
  'reads the pages if the service answers %i, and names minutes that they do not give',
  async (status) => {
    const { url } = await startModernGov(meetings(), { [`${service}/GetCommittees`]: status });
    const { rows, gaps } = await list(`${url}/mgListCommittees.aspx`);
    expect([rows, gaps]).toMatchObject([
      [may, march],
      [{ message: expect.stringContaining('expired') }, { address: `${url}/ieListDocuments.aspx?CId=2&MId=4` }],
    ]);
    const cancelled = await list(`${url}/ieListDocuments.aspx?CId=1&MId=2`, { papers: true });
    expect(cancelled.rows).toEqual([]);
    expect((await list(`${url}/ieListDocuments.aspx?CId=1&MId=3`)).rows).toEqual([march]);
  },
);

it('makes a document of the text if robots.txt forbids the printed minutes', async () => {
  const { url } = await startModernGov(meetings(), { '/robots.txt': 'User-agent: *\nDisallow: /documents/' });
  const { entries, codes } = await list(url + service);
  expect([entries.map(({ content }) => !!content), codes]).toEqual([[true, true, true], []]);
});

it('asks again after a 403, and has a gap instead of other text if that lasts', async () => {
  const pageOf = (id: number) => `/ieListDocuments.aspx?CId=1&MId=${id}`;
  const replies = { [`${service}/GetCommittees`]: [403], [pageOf(1)]: [403, 403], [pageOf(3)]: 403 };
  const { url } = await startModernGov(meetings(), replies);
  const { rows, entries, gaps } = await list(url + service);
  expect([rows, entries[0]?.url.search]).toEqual([[may, february], '?T=1']);
  expect(gaps).toMatchObject([{ address: url + pageOf(3), code: 'sign_in', isGap: true }]);
});

it('has a gap where the page of a meeting is a challenge for browsers', async () => {
  const { url } = await startModernGov(meetings().slice(0, 1), { '/ieListDocuments.aspx': '<title>Just a moment' });
  expect(await list(url + service)).toMatchObject({ rows: [], codes: ['unexpected_reply'] });
});

it.each(['--already-public', '--by-wording'])('shows with %s that items are missing from its text', async (answer) => {
  const { url } = await startModernGov([{ id: 4, body: 'Cabinet', day: '2024-02-05', isLong: true }]);
  const { must, column, at } = clerkIn();
  await must('import', url + service, answer);
  expect(await column("select number || ' ' || title from items where number > 'CL.055' order by 1")).toEqual([
    'CL.056 Restricted item',
    'CL.057 Depot',
    'CL.058 Bandstand',
  ]);
  const { missing } = JSON.parse(await must('export', '--to', 'json', '--out', 'dataset', '--json'));
  expect(missing).toMatchObject([{ reason: answer === '--by-wording' ? 'closed' : 'restricted', items: 1 }]);
  const text = everyText(at('dataset', 'meetings'));
  expect(text).toMatch(/"withheldItems":1|Restricted item/);
  expect([text.includes('be painted'), everyText(at('minutes-store')).includes('SECRET')]).toEqual([true, false]);
});

it('withdraws printed minutes that the page no longer links, although their address answers', async () => {
  const replies = { [`${service}/GetCommittees`]: 404 };
  const [first, , second] = meetings() as [StandInMeeting, StandInMeeting, StandInMeeting];
  const { url } = await startModernGov([first, second], replies);
  const { run } = clerkIn();
  const gone = async () =>
    JSON.parse((await run('import', `${url}/ieListMeetings.aspx?CId=1`, '--already-public', '--json')).stdout).gone;
  expect(await gone()).toBeUndefined();
  first.isPrinted = false;
  expect(await gone()).toMatchObject([{ path: 'Cabinet/2024-05-02 Minutes.pdf', state: 'taken-down' }]);
});

it('names the ban on a page that alone could give the minutes', async () => {
  const items =
    '<agendaitem><isrestricted>True</isrestricted></agendaitem><agendaitem><isrestricted>False</isrestricted></agendaitem>';
  const head = '<meetingid>1</meetingid><meetingdate>02/05/2024</meetingdate><minutepublished>True</minutepublished>';
  const { url } = await startModernGov(meetings().slice(0, 1), {
    '/robots.txt': 'User-agent: *\nDisallow: /ie',
    [`${service}/GetMeeting`]: `<meeting>${head}<agendaitems>${items}</agendaitems></meeting>`,
  });
  expect(await list(url + service)).toMatchObject({ codes: ['forbidden_by_robots'], withdrawn: [] });
});

it('withdraws a made document that is no longer published, and takes a meeting that was moved', async () => {
  const { url } = await startModernGov([
    ...meetings().slice(4),
    { id: 6, body: 'Audit Committee', day: '2024-02-05', status: 'Moved' },
  ]);
  const { rows, withdrawn } = await list(url + service, { isHeld: () => true });
  expect([rows, withdrawn]).toEqual([[february], [`${url}/ieListDocuments.aspx?CId=1&MId=5`]]);
});

it('stops asking about older meetings at the limit', async () => {
  const { url, requests } = await startModernGov(meetings().reverse());
  expect(await list(url + service, { maxDocuments: 1 })).toMatchObject({ rows: [may], codes: ['incomplete'] });
  expect(requests.flatMap((each) => each.url.searchParams.get('lMeetingId') ?? [])).toEqual(['1', '3']);
});

it('says once that a site refuses robots', async () => {
  const { url, requests } = await startModernGov(meetings(), { '/robots.txt': 'User-agent: *\nDisallow: /' });
  expect([(await list(url + service)).codes, requests.length]).toEqual([['forbidden_by_robots'], 1]);
});

it.each([
  ['is cut off', '<meeting><meetingid>1', /cannot be read/],
  ['defines an entity', '<!DOCTYPE a [<!ENTITY b "c">]><meeting>&b;</meeting>', /cannot be read/],
  ['has another form', '<meeting><meetingid>1</meetingid></meeting>', /unexpected form/],
  ['is too large', ' '.repeat(33 * 2 ** 20), /larger than 32 MB/],
])('loses only the meeting whose reply %s', async (_, reply, message) => {
  const { url } = await startModernGov(meetings(), { [`${service}/GetMeeting?lMeetingId=1`]: reply });
  expect(await list(url + service)).toMatchObject({
    rows: [march, february],
    gaps: [{ message: expect.stringMatching(message) }],
  });
});

it('has a gap where a list is shorter than its count', async () => {
  const short = '<getmeetings><meetingscount> 2</meetingscount></getmeetings>';
  const { url } = await startModernGov(meetings(), { [`${service}/GetMeetings`]: short });
  expect((await list(`${url}/mgCommitteeDetails.aspx?ID=1`)).gaps).toMatchObject([
    { message: expect.stringContaining('counts 2') },
  ]);
});

it('imports printed minutes and the text of open items, and follows what becomes of them', async () => {
  const [printed, , , made] = meetings() as [StandInMeeting, StandInMeeting, StandInMeeting, StandInMeeting];
  const replies: Record<string, number> = {};
  const { url } = await startModernGov([printed, made], replies);
  const { must, column, update, at } = clerkIn();
  await must('import', url + service, '--already-public');
  expect(await column("select date || ' ' || body from meetings order by 1")).toEqual([
    '2024-02-05 Audit Committee',
    '2024-05-02 Cabinet',
  ]);
  const ofMade = "join meetings m on m.id = meeting where m.date = '2024-02-05' order by 1";
  expect(await column(`select i.number || ' ' || i.title from items i ${ofMade}`)).toEqual([
    'CL.054 Minutes',
    'CL.055 Pond & Weir',
    'CL.056 Restricted item',
  ]);
  expect(await column(`select a.name || ' ' || a.status from attendance a ${ofMade}`)).toEqual([
    'Ada Finch present',
    'Boris Plum present',
    'Cora Lind excused',
  ]);
  expect(everyText(at('minutes-store'))).not.toContain('SECRET');
  await must('publish', '--out', at('site'));
  const shown = () => ['roof 1 be', 'pond 4 be', 'roof 4 be'].map((words) => everyText(at('site')).includes(words));

  replies[`${service}/GetMeeting`] = 500;
  expect((await update()).code).not.toBe(0);
  expect(shown()).toEqual([true, true, false]);

  delete replies[`${service}/GetMeeting`];
  [printed.isShown, made.isPrinted] = [false, true];
  await update();
  expect(shown()).toEqual([false, false, true]);
});
