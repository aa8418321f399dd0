// Sources inside sources, the default answer, and the list of what will be public.
import fs from 'node:fs';
import { expect, it, vi } from 'vitest';
import { answerAfter } from '#pipeline/store/edits/publication-answers.ts';
import type { AnswerRequest } from '#schemas/edits/publication-answer.ts';
import { startCouncilSite } from '#tests/servers/council-site.ts';
import { pdfOf } from '../revisions.ts';
import { meetings } from './clerk.ts';
import { openDesk } from './desk.ts';

it('gives a new file the answer of its nearest source, until a folder around it is restricted', async () => {
  await using desk = await openDesk();
  await desk.save('in/1.pdf', meetings.december);
  await desk.take(desk.at('in'), { needsApproval: true });
  await desk.save('in/web/2.pdf', meetings.january);
  await desk.take(desk.at('in/web'), { alreadyPublic: true });
  const inner = await desk.save('in/web/3.pdf', meetings.february);
  const twice = await desk.save('in/web/4.pdf', { day: '11 March 2025' });
  fs.copyFileSync(desk.at('in/web/4.pdf'), desk.at('in/4.pdf'));
  await desk.update();
  expect([await desk.answersOf(inner), (await desk.answersOf(twice)).at(-1)]).toEqual([
    ['already-public'],
    'needs-approval',
  ]);
  await desk.archive.run('answerPublication', { paths: [desk.at('in')], answer: 'needs-approval' });
  const { sources } = await desk.archive.run('answerPublication', { all: true, answer: 'already-public' });
  expect(sources?.map(({ answer }) => answer)).toEqual(['needs-approval', 'needs-approval']);
  const later = await desk.save('in/web/5.pdf', { day: '8 April 2025', subject: 'pond' });
  await desk.update();
  expect(await desk.answersOf(later)).toEqual(['needs-approval']);
});

it('restricts the sources inside a folder that the app adds', async () => {
  await using desk = await openDesk();
  await desk.save('in/web/1.pdf', meetings.december);
  await desk.archive.run('addSource', { place: desk.at('in/web'), answer: 'already-public' });
  await desk.archive.run('addSource', { place: desk.at('in'), answer: 'needs-approval' });
  expect((await desk.sources()).map(({ answer }) => answer)).toEqual(['needs-approval', 'needs-approval']);
});

it('restricts the stored files of a source that a sheet restricts, and no others of its site', async () => {
  await using desk = await openDesk();
  const site = await startCouncilSite();
  const ids = [await desk.save('in/1.pdf', meetings.december)];
  await desk.take(desk.at('in'), { alreadyPublic: true });
  for (const month of ['january', 'february'] as const) {
    const { bytes, id } = await pdfOf(meetings[month]);
    ids.push(id);
    site.route(`/minutes/${month}/minutes.pdf`, (_, response) =>
      response.setHeader('content-type', 'application/pdf').end(bytes),
    );
    await desk.take(`${site.url}/${month}/minutes.pdf`, { alreadyPublic: true });
  }
  const bytes = Buffer.from(`address,answer\n${desk.at('in')},no\n${site.url}/january/minutes.pdf,no\n`);
  await desk.archive.run('addSources', { name: 'list.csv', bytes, allowPrivateAddresses: true });
  const answers = await Array.fromAsync(ids, async (id) => (await desk.answersOf(id)).at(-1));
  expect(answers).toEqual(['needs-approval', 'needs-approval', 'already-public']);
});

it('leaves narrower restrictions when a folder or all are opened, until each is named', async () => {
  await using desk = await openDesk();
  const answer = (request: AnswerRequest) => desk.archive.run('answerPublication', request);
  const [folder, closed] = [desk.at('in'), desk.at('in/closed')];
  const open = await desk.save('in/1.pdf', meetings.december);
  const inner = await desk.save('in/closed/2.pdf', meetings.january);
  const withdrawn = await desk.save('in/3.pdf', meetings.february);
  const unapproved = await desk.save('in/4.pdf', { day: '11 March 2025' });
  const current = () =>
    Array.fromAsync(
      [open, inner, withdrawn, unapproved],
      async (id) => answerAfter(await desk.answersOf(id)) === 'already-public',
    );
  await desk.take(folder, { alreadyPublic: true });
  await answer({ paths: [closed], answer: 'needs-approval' });
  await answer({ documents: [withdrawn], answer: 'needs-approval' });
  await answer({ paths: [folder], answer: 'needs-approval' });
  for (const args of [
    ['clear', unapproved],
    ['undo', unapproved, '1'],
  ])
    await desk.must('corrections', ...args, '--store', desk.at('store'));
  for (const selection of [{ paths: [folder] }, { all: true }, { answered: 'needs-approval' }] as const) {
    const { stillRestricted, lifted } = await answer({
      ...structuredClone<object>(selection),
      answer: 'already-public',
    });
    expect(stillRestricted).toContainEqual({ place: closed, files: [inner] });
    expect(stillRestricted).toContainEqual({ files: [withdrawn, unapproved].sort() });
    expect([lifted, await current()]).toEqual([undefined, [true, false, false, false]]);
    await answer({ paths: [folder], answer: 'undo' });
    expect(await current()).toEqual([false, false, false, false]);
  }
  expect(await answer({ paths: [folder, closed], answer: 'already-public' })).toMatchObject({ lifted: [closed] });
  await answer({ paths: [desk.at('in/3.pdf')], answer: 'already-public' });
  expect(await current()).toEqual([true, true, true, false]);
});

it('opens after a pause only what was open before it', async () => {
  await using desk = await openDesk();
  const answer = (request: AnswerRequest) => desk.archive.run('answerPublication', request);
  const open = await desk.save('web/1.pdf', meetings.december);
  const closed = await desk.save('staffing/2.pdf', meetings.january);
  const current = () => Array.fromAsync([open, closed], async (id) => answerAfter(await desk.answersOf(id)));
  await desk.take(desk.at('web'), { alreadyPublic: true });
  await desk.take(desk.at('staffing'), { needsApproval: true });
  await answer({ all: true, answer: 'needs-approval' });
  for (const _ of ['resumed', 'repeated']) {
    const { stillRestricted } = await answer({ all: true, answer: 'already-public' });
    expect(stillRestricted).toEqual([{ place: desk.at('staffing'), files: [closed] }]);
    expect(await current()).toEqual(['already-public', 'needs-approval']);
  }
  await answer({ paths: [desk.at('staffing')], answer: 'already-public' });
  expect(await current()).toEqual(['already-public', 'already-public']);
});

it('keeps a source restricted that came during a pause, but opens what an open source brought meanwhile', async () => {
  await using desk = await openDesk();
  const answer = (request: AnswerRequest) => desk.archive.run('answerPublication', request);
  const open = await desk.save('web/1.pdf', meetings.december);
  await desk.take(desk.at('web'), { alreadyPublic: true });
  await answer({ all: true, answer: 'needs-approval' });
  const closed = await desk.save('staffing/2.pdf', meetings.january);
  const meanwhile = await desk.save('web/3.pdf', meetings.february);
  for (const folder of ['staffing', 'web']) await desk.take(desk.at(folder), { needsApproval: true });
  const current = () => Array.fromAsync([open, meanwhile, closed], async (id) => answerAfter(await desk.answersOf(id)));
  for (const _ of ['resumed', 'repeated']) {
    const { stillRestricted } = await answer({ all: true, answer: 'already-public' });
    expect(stillRestricted).toEqual([{ place: desk.at('staffing'), files: [closed] }]);
    expect(await current()).toEqual(['already-public', 'already-public', 'needs-approval']);
  }
  await answer({ paths: [desk.at('staffing')], answer: 'already-public' });
  expect((await current()).at(-1)).toBe('already-public');
});

it('restricts every file that an address of a source has given', async () => {
  await using desk = await openDesk();
  const site = await startCouncilSite();
  const take = async (name: string, month: keyof typeof meetings) => {
    const { bytes, id } = await pdfOf(meetings[month]);
    site.route(`/minutes/${name}`, (_, response) => response.setHeader('content-type', 'application/pdf').end(bytes));
    await desk.take(`${site.url}/${name}`, { alreadyPublic: true });
    return id;
  };
  const ids = [
    await take('a/latest.pdf', 'december'),
    await take('a/latest.pdf', 'january'),
    await take('b/latest.pdf', 'february'),
  ];
  const bytes = Buffer.from(`address,answer\n${site.url}/a/latest.pdf,no\n`);
  await desk.archive.run('addSources', { name: 'list.csv', bytes, allowPrivateAddresses: true });
  const answers = await Array.fromAsync(ids, async (id) => (await desk.answersOf(id)).at(-1));
  expect(answers).toEqual(['needs-approval', 'needs-approval', 'already-public']);
});

it('restricts a subfolder again when its opening is undone', async () => {
  await using desk = await openDesk();
  await desk.save('in/closed/1.pdf', meetings.december);
  await desk.take(desk.at('in'), { alreadyPublic: true });
  for (const answer of ['needs-approval', 'already-public', 'undo'] as const)
    await desk.archive.run('answerPublication', { paths: [desk.at('in/closed')], answer });
  const later = await desk.save('in/closed/2.pdf', meetings.january);
  await desk.update();
  expect(await desk.answersOf(later)).toEqual(['needs-approval']);
});

it('stores the default of the environment with a file and its source, and changes no answer with it', async () => {
  await using desk = await openDesk();
  const open = await desk.save('in/1.pdf', meetings.december);
  await desk.take(desk.at('in/1.pdf'), { alreadyPublic: true });
  const first = await desk.save('in/2.pdf', meetings.january);
  vi.stubEnv('MINUTEBOOK_PUBLICATION', 'by-wording');
  await desk.take(desk.at('in'));
  vi.stubEnv('MINUTEBOOK_PUBLICATION', 'already-public');
  const second = await desk.save('in/3.pdf', meetings.february);
  await desk.update();
  vi.stubEnv('MINUTEBOOK_PUBLICATION', '');
  expect((await Array.fromAsync([open, first, second], desk.answersOf)).flat()).toEqual([
    'already-public',
    'by-wording',
    'by-wording',
  ]);
});

it('lists under "public" exactly the documents of the website', async () => {
  await using desk = await openDesk();
  const draft = await desk.save('in/draft.pdf', meetings.december);
  const withdrawn = await desk.save('in/january.pdf', meetings.january);
  const kept = await desk.save('in/february.pdf', meetings.february);
  await desk.take(desk.at('in'), { alreadyPublic: true });
  const signed = await desk.save('in/draft.pdf', { ...meetings.december, sum: 1900 });
  const later = await desk.save('in/january.pdf', { ...meetings.january, sum: 1900 });
  await desk.update();
  await desk.archive.run('answerPublication', { documents: [later], answer: 'needs-approval' });
  await desk.archive.run('publish', { out: desk.at('site'), pdf: false });
  const { documents, counts } = await desk.archive.run('publicationList', {});
  const reasons = [draft, signed, withdrawn, later, kept].map((id) => documents.find((each) => each.id === id)?.reason);
  expect(reasons).toEqual(['superseded', 'already-public', 'superseded', 'needs-approval', 'already-public']);
  expect(counts).toEqual({ public: 2, waiting: 1, withheld: 2 });
  const listed = (await desk.archive.run('publicationList', { publication: 'public' })).documents;
  // The address of an earlier version has the record of the last.
  const onSite = fs
    .globSync(desk.at('site/meetings/*.json'))
    .map((file) => JSON.parse(fs.readFileSync(file, 'utf8')).id);
  expect(new Set(listed.map(({ id }) => id))).toEqual(new Set(onSite));
});
