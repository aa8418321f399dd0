// Which publication answer an update gives a file, and which imports make a source.
import fs from 'node:fs';
import { expect, it } from 'vitest';
import { isFrom } from '#operations/updates/sources.ts';
import type { Place } from '#schemas/updates.ts';
import { everyText } from '#tests/exports/site/publishing.ts';
import { sitePage, startCouncilSite } from '#tests/servers/council-site.ts';
import { pdfOf, type Wording } from '../revisions.ts';
import { meetings } from './clerk.ts';
import { openDesk } from './desk.ts';

it('leaves a file the answer that a person gave it later, and remembers a list that partly needs JavaScript', async () => {
  await using desk = await openDesk();
  const council = await startCouncilSite();
  const [first, second] = await Promise.all([pdfOf(meetings.december), pdfOf(meetings.january)]);
  const links = [first, second].map(
    ({ bytes, id }) => `<p><a href="${council.put(`2024/${id}.pdf`, bytes)}">Minutes</a>`,
  );
  council.route('/list', { body: sitePage('Minutes', `<a href="javascript:year()">2023</a>${links.join('')}`) });
  await desk.take(`${council.origin}/list`, { byWording: true });
  await desk.archive.run('answerPublication', { documents: [first.id], answer: 'none' });
  await desk.archive.run('answerPublication', { documents: [second.id], answer: 'already-public' });
  await desk.update();
  expect(await desk.answersOf(first.id)).toEqual(['by-wording', 'none']);
  expect(await desk.answersOf(second.id)).toEqual(['by-wording', 'already-public']);
});

it('keeps the new files of a withdrawn subfolder from the public, until it is public again', async () => {
  await using desk = await openDesk();
  await desk.save('in/closed/december.pdf', meetings.december);
  await desk.take(desk.at('in'), { alreadyPublic: true });
  await desk.archive.run('answerPublication', { paths: ['closed'], answer: 'needs-approval' });
  const closed = await desk.save('in/closed/january.pdf', meetings.january);
  const open = await desk.save('in/february.pdf', meetings.february);
  await desk.update();
  expect([await desk.answersOf(closed), await desk.answersOf(open)]).toEqual([['needs-approval'], ['already-public']]);
  expect((await desk.sources())[1]).toMatchObject({
    kind: 'subfolder',
    place: desk.at('in/closed'),
    answer: 'needs-approval',
  });
  const named = await desk.save('in/closed/march.pdf', { day: '11 March 2025' });
  await desk.take(desk.at('in/closed'), { alreadyPublic: true, remember: false });
  expect(await desk.answersOf(named)).toEqual(['needs-approval']);
  await desk.archive.run('answerPublication', { paths: [desk.at('in/closed')], answer: 'already-public' });
  expect(await desk.sources()).toMatchObject([{ kind: 'folder', answer: 'already-public' }]);
});

it('lets the new files of a source wait while a body is withdrawn, and leaves other sources alone', async () => {
  await using desk = await openDesk();
  const [staffing, planning] = [{ committee: 'Staffing Committee' }, { committee: 'Planning Committee' }];
  const first = await desk.save('in/1.pdf', { ...meetings.december, ...staffing });
  await desk.save('in/2.pdf', { ...meetings.january, ...planning });
  await desk.take(desk.at('in'), { alreadyPublic: true });
  await desk.save('other/1.pdf', { day: '10 June 2025', subject: 'clock', committee: 'Harbour Committee' });
  await desk.take(desk.at('other'), { alreadyPublic: true });
  const said = await desk.must('publication', '--body', 'Staffing', '--needs-approval', '--store', desk.at('store'));
  expect(said).toContain(`${desk.at('in')}: New files need approval.`);
  expect(said).not.toContain(desk.at('other'));
  // A repeated import does not end the wait.
  await desk.take(desk.at('in'), { alreadyPublic: true });
  await desk.archive.run('publish', { out: desk.at('site'), pdf: false });
  const ids = [
    await desk.save('in/3.pdf', { ...meetings.february, ...staffing }),
    await desk.save('in/4.pdf', { day: '11 March 2025', resident: 'Abe Thorne', ...planning }),
    await desk.save('in/5.pdf', {
      day: '8 April 2025',
      subject: 'pond',
      resident: 'Cy Rooke',
      committee: 'Appeals Panel',
    }),
  ];
  const other = await desk.save('other/2.pdf', {
    day: '8 July 2025',
    resident: 'Dot Vane',
    committee: 'Harbour Committee',
  });
  const { news } = await desk.update();
  expect((await Array.fromAsync(ids, desk.answersOf)).flat()).toEqual(Array(3).fill('needs-approval'));
  expect(await desk.answersOf(other)).toEqual(['already-public']);
  expect(news.waiting.total).toBe(4);
  const site = everyText(desk.at('site'));
  expect(
    ['Una Birch', 'Abe Thorne', 'Cy Rooke', 'Ivo Marsh', 'Dot Vane'].filter((name) => site.includes(name)),
  ).toEqual(['Ivo Marsh', 'Dot Vane']);

  await desk.archive.run('answerPublication', { body: 'Staffing Committee', answer: 'already-public' });
  const later = await desk.save('in/6.pdf', { day: '13 May 2025', subject: 'pond', ...staffing });
  await desk.update();
  expect([(await desk.answersOf(first)).at(-1), await desk.answersOf(later)]).toEqual([
    'already-public',
    ['already-public'],
  ]);
});

it('lets a download wait from the start, also if the update is interrupted, and forgets an undone answer', async () => {
  await using desk = await openDesk();
  const council = await startCouncilSite();
  const put = async (wording: Wording) => {
    const { bytes, id } = await pdfOf({ ...wording, committee: 'Staffing Committee' });
    council.put(`2024/${id}.pdf`, bytes);
    return id;
  };
  await put(meetings.december);
  await desk.take(council.url, { alreadyPublic: true });
  await desk.archive.run('answerPublication', { body: 'Staffing Committee', answer: 'needs-approval' });
  const second = await put(meetings.january);
  const stop = new AbortController();
  const onOutcome = ({ id }: { id: string | null }) => id === second && stop.abort();
  await expect(desk.update({ signal: stop.signal, onOutcome })).rejects.toThrow();
  expect(await desk.answersOf(second)).toEqual(['needs-approval']);
  await desk.update();
  expect(await desk.answersOf(second)).toEqual(['needs-approval']);

  await desk.archive.run('answerPublication', { body: 'Staffing Committee', answer: 'undo' });
  const third = await put(meetings.february);
  await desk.update();
  expect(await desk.answersOf(third)).toEqual(['already-public']);
});

it('gives a file the answer of a stricter source inside its own, even if that source fails', async () => {
  await using desk = await openDesk();
  await desk.save('in/closed/december.pdf', meetings.december);
  fs.writeFileSync(desk.at('list.csv'), 'file,shelf mark\ndecember.pdf,A1\n');
  await desk.take(desk.at('in/closed'), { needsApproval: true, metadata: desk.at('list.csv') });
  await desk.take(desk.at('in'), { alreadyPublic: true });
  fs.rmSync(desk.at('list.csv'));
  const id = await desk.save('in/closed/january.pdf', meetings.january);
  expect((await desk.update()).sources.map(({ state }) => state)).toEqual(['failed', 'updated']);
  expect(await desk.answersOf(id)).toEqual(['needs-approval']);
});

it('gives no answer in a source that has none, until an import answers for it', async () => {
  await using desk = await openDesk();
  await desk.save('in/december.pdf', meetings.december);
  await desk.take(desk.at('in'), { alreadyPublic: true });
  const draft = await desk.save('in/drafts/january.pdf', meetings.january);
  await desk.take(desk.at('in/drafts'));
  const later = await desk.save('in/drafts/february.pdf', meetings.february);
  await desk.update();
  expect([await desk.answersOf(draft), await desk.answersOf(later)]).toEqual([['none'], []]);
  await desk.take(desk.at('in'), { alreadyPublic: true, remember: false });
  expect(await desk.answersOf(draft)).toEqual(['none', 'already-public']);
  expect((await desk.sources()).map(({ answer }) => answer)).toEqual(['already-public', undefined]);
  await desk.take(desk.at('in'), { alreadyPublic: true });
  expect((await desk.sources()).map(({ answer }) => answer)).toEqual(['already-public', 'already-public']);
});

it('gives a download the answer of its site, and follows a folder of that site', async () => {
  await using desk = await openDesk();
  const council = await startCouncilSite();
  const put = async (folder: string, wording: Wording) => {
    const { bytes, id } = await pdfOf(wording);
    return { id, address: new URL(council.put(`${folder}/${id}.pdf`, bytes), council.url).href };
  };
  const first = await put('2024', meetings.december);
  await desk.take(council.url, { alreadyPublic: true });
  const second = await put('2025', meetings.january);
  expect((await desk.take(council.url)).warnings).toMatchObject([{ code: 'source_answer' }]);
  await desk.archive.run('answerPublication', { paths: [new URL('.', first.address).href], answer: 'needs-approval' });
  const [third, fourth] = [
    await put('2024', meetings.february),
    await put('2025', { day: '11 March 2025', committee: 'Planning Committee' }),
  ];
  await desk.update();
  const answers = await Array.fromAsync([second, third, fourth], ({ id }) => desk.answersOf(id));
  expect(answers).toEqual([['already-public'], ['needs-approval'], ['already-public']]);
  // The addresses do not lie in the working folder.
  const here = desk.archive.run('answerPublication', { paths: ['.'], answer: 'already-public' });
  await expect(here).rejects.toThrow('Nothing was imported from .');
});

it('respects a withdrawn subfolder and body in a repeated import, and says so', async () => {
  await using desk = await openDesk();
  const [staffing, planning] = [{ committee: 'Staffing Committee' }, { committee: 'Planning Committee' }];
  await desk.save('in/closed/1.pdf', { ...meetings.december, ...planning });
  await desk.save('in/2.pdf', { ...meetings.january, ...staffing });
  await desk.save('in/3.pdf', { ...meetings.february, ...planning });
  await desk.take(desk.at('in'), { alreadyPublic: true });
  await desk.archive.run('answerPublication', { paths: [desk.at('in/closed')], answer: 'needs-approval' });
  await desk.archive.run('answerPublication', { body: 'Staffing Committee', answer: 'needs-approval' });
  const ids = [
    await desk.save('in/closed/4.pdf', { day: '11 March 2025', subject: 'pond', ...planning }),
    await desk.save('in/5.pdf', { day: '8 April 2025', subject: 'clock', ...staffing }),
    await desk.save('in/6.pdf', { day: '13 May 2025', ...planning }),
  ];
  const { report } = await desk.take(desk.at('in'), { alreadyPublic: true });
  expect((await Array.fromAsync(ids, desk.answersOf)).flat()).toEqual([
    'needs-approval',
    'needs-approval',
    'needs-approval',
  ]);
  expect(report.stillNeedApproval?.map(({ name }) => name).sort()).toEqual([
    '1.pdf',
    '2.pdf',
    '4.pdf',
    '5.pdf',
    '6.pdf',
  ]);
});

it('keeps the answer of a body when single files are opened or removed, until all are public', async () => {
  await using desk = await openDesk();
  const save = (name: string, wording: Wording) => desk.save(name, { ...wording, committee: 'Staffing Committee' });
  const first = await save('in/1.pdf', meetings.december);
  await desk.take(desk.at('in'), { alreadyPublic: true });
  await desk.archive.run('answerPublication', { body: 'Staffing Committee', answer: 'needs-approval' });
  await desk.archive.run('answerPublication', { documents: [first], answer: 'already-public' });
  const second = await save('in/2025/2.pdf', meetings.january);
  await desk.take(desk.at('in/2025'), { alreadyPublic: true });
  await desk.must('remove', first, '--yes', '--store', desk.at('store'));
  const third = await save('in/3.pdf', meetings.february);
  await desk.update();
  expect([await desk.answersOf(second), await desk.answersOf(third)]).toEqual([['needs-approval'], ['needs-approval']]);
  await desk.archive.run('answerPublication', { all: true, answer: 'already-public' });
  const fourth = await save('in/4.pdf', { day: '11 March 2025' });
  await desk.update();
  expect(await desk.answersOf(fourth)).toEqual(['already-public']);
});

it('keeps what a person said of one file through further imports', async () => {
  await using desk = await openDesk();
  const withdrawn = await desk.save('in/december.pdf', meetings.december);
  const opened = await desk.save('in/closed/january.pdf', meetings.january);
  await desk.take(desk.at('in'), { alreadyPublic: true });
  await desk.archive.run('answerPublication', { paths: [desk.at('in/closed')], answer: 'needs-approval' });
  await desk.archive.run('answerPublication', { documents: [opened], answer: 'already-public' });
  await desk.archive.run('answerPublication', { documents: [withdrawn], answer: 'needs-approval' });
  await desk.save('in/december.pdf', { ...meetings.december, sum: 1900 });
  await desk.take(desk.at('in'));
  await desk.take(desk.at('in'), { alreadyPublic: true });
  await desk.archive.run('publish', { out: desk.at('site'), pdf: false });
  const site = everyText(desk.at('site'));
  expect(['Hester Quill', 'Ivo Marsh'].filter((name) => site.includes(name))).toEqual(['Ivo Marsh']);
});

it('takes no download for a file of the working folder', () => {
  const here = { kind: 'folder', place: process.cwd() } as Place;
  expect(['a.pdf', 'https://example.org/a.pdf', 's3://scans/a.pdf'].filter((file) => isFrom(here, file))).toEqual([
    'a.pdf',
  ]);
});

it('reports a published search that a mask has taken off the website', async () => {
  await using desk = await openDesk();
  await desk.save('in/january.pdf', meetings.january);
  await desk.take(desk.at('in'), { alreadyPublic: true });
  await desk.must('follow', 'Wetland', 'marsh', '--publish', '--store', desk.at('store'));
  await desk.archive.run('publish', { out: desk.at('site'), pdf: false });
  await desk.must('masks', 'add', 'Ivo Marsh', '--store', desk.at('store'));
  expect((await desk.update()).outputs).toMatchObject([{ problems: [{ code: 'withheld_text', isNew: true }] }]);
  expect(everyText(desk.at('site'))).not.toContain('Wetland');
});

it('remembers no interrupted import, and no public answer without its finding aid', async () => {
  await using desk = await openDesk();
  await desk.save('in/december.pdf', meetings.december);
  const stop = new AbortController();
  await desk.take(desk.at('in'), { alreadyPublic: true }, { signal: stop.signal, onOutcome: () => stop.abort() });
  expect(await desk.sources()).toEqual([]);
  fs.writeFileSync(desk.at('list.csv'), 'file,shelf mark\ndecember.pdf,A1\n');
  await desk.take(desk.at('in'), { alreadyPublic: true, metadata: desk.at('list.csv') });
  await desk.take(desk.at('in'));
  expect((await desk.sources()).map(({ answer }) => answer)).toEqual([undefined]);

  // Nothing else has changed, so this is all that the update has to say.
  fs.symlinkSync(desk.at('away'), desk.at('in/2025'), 'junction');
  expect((await desk.update()).sources).toMatchObject([{ problems: [{ path: desk.at('in/2025'), isNew: true }] }]);
});
