// Imports from stand-in agenda systems with the command line, and updates.
import { expect, it } from 'vitest';
import { openArchive } from '../../index.ts';
import { everyText } from '../exports/site/publishing.ts';
import { clerkIn } from '../operations/updates/clerk.ts';
import { danishMeetings, plainPdf, startFirstAgenda } from '../servers/firstagenda.ts';
import { startMock } from '../servers/mock.ts';

it('lists FirstAgenda, makes documents of its replies, and remembers the filters', async () => {
  const { council, culture, coming, later } = danishMeetings();
  const meetings = [council, culture, coming];
  const portal = await startFirstAgenda(meetings);
  const { must, run, column, update, at } = clerkIn();
  expect((await must('import', portal.url, '--list')).split('\n').slice(0, 6)).toEqual([
    'Byrådet: 1',
    '  2023 (1)',
    'Kulturudvalget: 1',
    '  2022 (1)',
    '2 documents would be taken. Nothing was downloaded.',
    'Left out by kind, date or name: 1 document.',
  ]);
  expect((await run('import', portal.url, '--from', '2023-02-30')).stderr).toContain('There is no such day');
  expect((await run('import', '.', '--exclude', 'kultur')).stderr).toContain('are for web addresses');

  await must('import', portal.url, '--already-public', '--exclude', 'kultur', '--from', '2022');
  expect(await column("select organization || ' ' || body || ' ' || date from meetings")).toEqual([
    'Elmeby Kommune Byrådet 2023-03-14',
  ]);
  expect(await column("select number || ' ' || coalesce(case_number, title) from items order by number")).toEqual([
    '1 21-009701',
    '2 21-009711',
    expect.stringMatching(/^3 .*Salg af grund$/),
    '4 21-009731',
  ]);
  expect(await column("select name from attendance where status != 'present'")).toEqual(['Valdemar Ravnkilde']);
  expect(await column('select outcome from decisions order by id')).toEqual(['adopted', 'adopted', 'postponed']);
  expect(await column('select name from attachments order by name')).toEqual([
    'Høringssvar fra skolen',
    'Kort over Mosevej',
  ]);
  expect(everyText(at('minutes-store'))).not.toContain('SECRET');
  expect(await must('sources')).toContain('Meetings from 2022-01-01. Without kultur.');

  meetings.push(later);
  portal.asked();
  expect(await update()).toMatchObject({ code: 0, problems: [], sources: [{ count: 1 }] });
  expect(portal.asked()).toEqual([coming.id, later.id]);

  const other = clerkIn();
  await other.must('import', `${portal.url}api/agenda/udvalgsliste`, '--by-wording', '--max-documents', '9');
  expect(await other.column('select id from documents')).toEqual(
    expect.arrayContaining(await column('select id from documents')),
  );
});

it('keeps the attachments and case numbers that FirstAgenda states', async () => {
  const { council } = danishMeetings();
  const attachments = [
    'Bilag 1. Kort - endelig version (2).pdf',
    '2. Notat om stiens forløb mellem skolen og hallen, med bemærkninger fra lodsejerne langs Mosevej og forvaltningens svar på hver af dem',
    'Godkendt',
    'Pris & <vilkår> 23-004711',
  ];
  const item = { text: 'Stien er lang.', decision: 'Godkendt.' };
  council.items = [
    { ...item, title: 'Lokalplan LP21-0042 for Mosevej', caseNumber: '2023 - 17', attachments },
    { ...item, title: 'Ny hal', caseNumber: '2022-23' },
  ];
  const portal = await startFirstAgenda([council]);
  const { must, column } = clerkIn();
  await must('import', portal.url, '--already-public');
  expect(await column('select case_number from items order by number')).toEqual(['2023 - 17', '2022-23']);
  const rows = await must('query', 'select name, url from attachments order by id', '--format', 'json');
  expect(JSON.parse(rows)).toEqual(
    attachments.map((name, at) => ({ name, url: `${portal.url}vis/pdf/bilag/a1-0-${at}` })),
  );
});

it('takes the attachments of open items with --papers', async () => {
  const portal = await startFirstAgenda([danishMeetings().council], (id) =>
    plainPdf([`Notat ${id}`, 'Stien er lang.']),
  );
  const { must, column } = clerkIn();
  await must('import', `${portal.url}api/agenda/udvalgsliste`, '--papers', '--already-public');
  expect(await column("select kind || ' ' || path from documents order by 1")).toEqual([
    'minutes Byrådet/2023-03-14 Referat.html',
    'other Byrådet/2023-03-14 Høringssvar fra skolen.pdf',
    'other Byrådet/2023-03-14 Kort over Mosevej.pdf',
  ]);
});

it('follows a draft to its final state, and takes down what Legistar hides', async () => {
  let status = 'Draft';
  const minutes = plainPdf([
    'Minutes',
    'Present: Ada Finch, Boris Plum',
    '1. The pond',
    'RESOLVED that the pond be dredged.',
  ]);
  const { url, requests } = await startMock(({ url: { pathname, origin } }) => {
    if (pathname.endsWith('.pdf')) return { body: minutes };
    const attachment = { MatterAttachmentName: 'Minutes', MatterAttachmentHyperlink: `${origin}/copy.pdf` };
    if (pathname.endsWith('eventitems'))
      return { body: [{ EventItemMatterAttachments: pathname.includes('/2/') ? [attachment] : [] }] };
    const event = {
      EventAgendaStatusName: status,
      EventBodyName: 'Parks Board',
      EventAgendaFile: null,
      EventMinutesLastPublishedUTC: '2024-03-20',
    };
    const events = [
      {
        ...event,
        EventId: 1,
        EventDate: '2024-03-11',
        EventMinutesFile: `${origin}/1.pdf`,
        EventMinutesStatusName: status,
      },
      { ...event, EventId: 2, EventDate: '2024-04-08', EventMinutesFile: null, EventAgendaFile: `${origin}/copy.pdf` },
    ];
    return pathname === '/v1/elm/events' ? { body: events } : { status: 404 };
  });
  const { must, column, update, at } = clerkIn();
  const state = () =>
    column("select kind || ' ' || date || ' ' || body || ' ' || approval from documents join meetings using (id)");
  await must('import', `${url}/v1/elm/events`, '--already-public', '--papers');
  expect(await state()).toEqual(['minutes 2024-03-11 Parks Board draft']);
  await must('publish', '--out', at('site'));
  expect(everyText(at('site'))).toContain('dredged');
  status = 'Final';
  requests.length = 0;
  await update();
  expect(await state()).toEqual(['minutes 2024-03-11 Parks Board unknown']);
  expect(requests.filter(({ url }) => url.pathname === '/1.pdf')).toEqual([]);
  status = 'Hidden';
  await update();
  expect(everyText(at('site'))).not.toContain('dredged');
});

it('remembers a system whose list broke off after it had given minutes', async () => {
  const { url } = await startMock(({ url: { pathname, origin, search } }) => {
    if (pathname.includes('FileStream')) return { body: plainPdf(['Minutes', '1. The pond', 'It was dredged.']) };
    if (pathname !== '/v1/Events' || search.includes('skip')) return { status: 404 };
    const event = { startDateTime: '2024-03-11', publishedFiles: [{ fileId: 1, type: 'Minutes' }] };
    return { body: { value: [event], '@odata.nextLink': `${origin}/v1/Events?$skip=1` } };
  });
  const { run, must } = clerkIn();
  expect((await run('import', `${url}/v1/Events`, '--already-public')).code).toBe(8);
  expect(await must('sources')).toContain(`${url}/v1/Events`);
});

it('lists and filters through the library', async () => {
  const { council, culture } = danishMeetings();
  const portal = await startFirstAgenda([council, culture]);
  const archive = await openArchive(clerkIn().at('store'));
  await using _open = { [Symbol.asyncDispose]: archive.close };
  expect((await archive.list(portal.url, { from: '2023' })).bodies).toEqual([
    { name: 'Byrådet', count: 1, years: [{ year: 2023, count: 1 }] },
  ]);
  const { documents } = await archive.import(portal.url, { excludeBodies: ['Byrådet'], jobs: 1 });
  expect(documents.map(({ path }) => path)).toEqual([`${portal.url}vis/pdf/dagsorden/${culture.id}`]);
});
