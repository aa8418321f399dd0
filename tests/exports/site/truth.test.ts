// What a site says about decisions and people, and what it leaves unsaid.
import { afterAll, expect, it } from 'vitest';
import { referenceToItem } from '#catalogue/links/edits/items.ts';
import { appendEdit } from '#catalogue/links/edits/repository.ts';
import { peopleNamed } from '#catalogue/person-account.ts';
import { danish } from '#exports/site/pages/danish.ts';
import { paths } from '#exports/site/paths.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import { defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import { buildWith } from '#pipeline/system/config/current-build.ts';
import type { Item, Outcome } from '#schemas/record.ts';
import { catalogueOf, reading } from '#tests/catalogue/archive.ts';
import { decision, item, on, person, referral, section, sha256, vote } from '#tests/catalogue/invented.ts';
import { emptyFolder, removeFolders } from '../exporting.ts';
import { everyText, filesOf, meeting, publish, put, read, review, storeWith } from './publishing.ts';

afterAll(removeFolders);

it.each([
  ['in a section of its own', [section('Indstillingen blev godkendt.', { role: 'decision', heading: 'Beslutning' })]],
  ['in running text', [section('Sagen blev drøftet.\nIndstillingen blev godkendt.')]],
  ['in no section', []],
])('puts the operative text into the box of a decision %s', async (_, sections) => {
  const operative = ['At forslaget <afvises>.', 'At taksten fastholdes.'].map((text) => ({ text, evidence: [] }));
  const parking = item(1, 'Gratis parkering', {
    sections: [...sections, section('Parkering skal være gratis.', { role: 'proposal', evidence: [] })],
    decisions: [decision(1, 'Indstillingen blev godkendt.', { outcome: 'adopted', operative })],
  });
  const [record, out] = [meeting('parking', { items: [parking] }), emptyFolder()];
  await publish(await storeWith(record), out);
  const [box] = /<div class="decision">.*?<\/div><\/div><\/div>/s.exec(read(out, paths.meeting(record.id))) ?? [];
  expect(box).toMatch(/Vedtaget.*blev godkendt.*Beslutningen gælder.*&#60;afvises&#62;.*fastholdes/s);
  expect(box).not.toContain('være gratis');
});

it.each(['mismatch', 'consistent'] as const)('marks a vote only if its facts disagree: %s', async (status) => {
  const counts = { yes: 6, no: 0, abstain: null, absent: null };
  const votes = [vote(1, [], { counts, reconciliation: { status, notes: null } })];
  const [record, out] = [meeting('ferry', { items: [item(1, 'Færgen', { votes })] }), emptyFolder()];
  await publish(await storeWith(record), out);
  expect(read(out, paths.meeting(record.id)).includes(danish.doubtfulVote)).toBe(status === 'mismatch');
});

it.each([
  ['Byrådsmedlem', 'Byrådsmedlem</span>, formand/dirigent'],
  ['Borgmester', 'Borgmester</span>'],
])('shows who chaired, with the title %s', async (title, shown) => {
  const attendance = [person(1, 'Anna Holm', { role: 'chair', title })];
  const [record, out] = [meeting('chaired', { attendance }), emptyFolder()];
  await publish(await storeWith(record), out);
  expect(read(out, paths.meeting(record.id))).toMatch(
    new RegExp(`Anna Holm</span> <small><span ?[^>]*>${shown}</small>`),
  );
});

const member = (number: number, name: string, confidence: number, status: 'present' | 'absent' = 'present') =>
  person(number, name, { role: 'member', status, confidence });

const meetings = [
  meeting('march', { date: '2024-03-04', attendance: [member(1, 'Anna Holm', 0.7), member(2, 'Grøn Pulje', 0.4)] }),
  meeting('april', { date: '2024-04-08', attendance: [member(1, 'Anna Holm', 0.69, 'absent')] }),
  meeting('may', { date: '2024-05-06', attendance: [member(1, 'Anna Holm', 0.5)] }),
];

it('keeps doubtful attendance off the pages of people', async () => {
  const out = emptyFolder();
  await publish(await storeWith(...meetings), out, { people: true });
  const pages = filesOf(out, 'people/*').map((file) => read(out, file));
  expect(pages).toEqual([expect.stringContaining('4. marts 2024')]);
  expect(pages[0]).not.toMatch(/april|maj/);
  expect(read(out, paths.people)).not.toContain('Pulje');
  expect(meetings.map(({ id }) => read(out, paths.meeting(id)).includes('../people/'))).toEqual([true, false, false]);
});

it('counts doubtful attendance apart', async () => {
  const later = meeting('next year', { date: '2025-01-06', attendance: [member(1, 'Anna Holm', 0.4)] });
  reading(await catalogueOf(...meetings, later), (db) => {
    expect(
      db
        .prepare('SELECT name, meetings, present, percent, doubtful, all_doubtful FROM attendance_rate ORDER BY year')
        .all(),
    ).toEqual([
      { name: 'Anna Holm', meetings: 1, present: 1, percent: 100, doubtful: 2, all_doubtful: 0 },
      { name: 'Anna Holm', meetings: 1, present: 1, percent: 100, doubtful: 1, all_doubtful: 1 },
    ]);
    expect(peopleNamed(db, 'Holm').people[0]?.attendance).toEqual([
      { year: '2024', meetings: 1, present: 1, doubtful: 2, unknown: 0 },
    ]);
  });
});

it.each([
  ['open', true, /skovbryn/, /zylber|knold|tillægsbevilling|bevilling/i],
  ['closed', false, /pumpe/, /zylber|knold|skovbryn|kvorvaks|bevilling/i],
])(
  'with the last item %s, indexes no term of masked or withheld text, or of an appendix without a PDF',
  async (name, isOpen, shown, hidden) => {
    const text = 'Kopi til Zylberknolden og Skovbrynet\nNy pumpe\nKvorvaksklagen\nTillægsbevilling';
    const at = (words: string) => on(1, text.indexOf(words), text.indexOf(words) + words.length);
    const masks = at('Zylberknolden').map(({ start, end }) => ({ start, end, correction: 1 }));
    const record = meeting(name, {
      items: [
        item(1, 'Ny pumpe', { evidence: at('Ny pumpe') }),
        item(2, 'Kvorvaksklagen', { evidence: at('Kvorvaksklagen'), public: isOpen }),
      ],
      more: { review: review({ masks }) },
    });
    record.extraction = { ...record.extraction, textSha256: sha256(text) };
    const [store, out] = [await storeWith(record), emptyFolder()];
    await store.putIfAbsent(keys.text(record.id, buildWith(defaultConfiguration).version), Buffer.from(text));
    await publish(store, out, { unreviewed: true });
    expect(everyText(out).match(shown)).not.toBeNull();
    expect(everyText(out).match(hidden)?.[0]).toBeUndefined();
  },
);

it('lists a document that is not minutes apart from the meetings', async () => {
  const [budget, out] = [meeting('budget', { date: '2019-01-07', more: { documentKind: 'other' } }), emptyFolder()];
  await publish(await storeWith(budget, ...meetings), out, { people: true });
  const linking = filesOf(out, '**/*.html').filter((file) => read(out, file).includes(paths.meeting(budget.id)));
  expect(linking).toEqual([paths.documents]);
  expect(read(out, paths.home)).toMatch(/3 møder.*href="documents.html"/s);
  expect(read(out, paths.home)).not.toContain('2019');
  expect(read(out, paths.meeting(budget.id))).not.toContain('../bodies/');
  expect(read(out, 'downloads/2019-meetings.csv')).not.toContain(budget.id);
});

it('calls the person who took Danish minutes the referent', async () => {
  const record = meeting('june', { attendance: [person(1, 'Anna Holm', { role: 'secretary' })] });
  const out = emptyFolder();
  await publish(await storeWith(record), out);
  expect(read(out, paths.meeting(record.id))).toContain('<small>referent</small>');
});

it.each([
  ['en', '\uf0b7 Roof\no Tiles\n\uf0a7 Ridge', ['• Roof', '◦ Tiles', '• Ridge']],
  ['en', '☑ Roof\n☐ Wall', ['☑ Roof', '☐ Wall']],
  ['pt', 'Falou\no Presidente', ['o Presidente']],
])('shows the bullets of a word processor plainly: %s %j', async (language, text, expected) => {
  const record = meeting('repairs', { language, items: [item(1, 'Repairs', { sections: [section(text)] })] });
  const out = emptyFolder();
  await publish(await storeWith(record), out);
  for (const line of expected) expect(read(out, paths.meeting(record.id)).replaceAll(/<\/?span>/g, '')).toContain(line);
});

it('says whether a person has linked a matter', async () => {
  const about = (name: string, date: string, title: string) =>
    meeting(name, {
      date,
      items: [
        item(1, title, { decisions: [decision(1, 'Udsat.', { outcome: 'postponed' })] }),
        item(2, 'Skolen', { caseNumber: '24/1101' }),
      ],
    });
  const records = [about('first', '2024-03-04', 'Havnebroen'), about('second', '2024-04-08', 'Ny forbindelse')];
  const [store, out] = [await storeWith(...records), emptyFolder()];
  const targets = reading(await catalogueOf(...records), (db) =>
    records.map(({ id }) => referenceToItem(db, `${id}.i1`)),
  );
  await appendEdit(store, { subject: 'matter', action: 'link', targets });
  await publish(store, out);
  const pages = filesOf(out, 'matters/*').map((file) => read(out, file));
  expect(pages.find((page) => page.includes('Havnebroen'))).toContain(danish.linkedBy.user);
  expect(pages.find((page) => page.includes('Skolen'))).toContain(danish.linkedBy.program);
});

it('gives a member one page with all bodies and offices, and a speaker none', async () => {
  const chair = person(1, 'Anna Holm', { party: 'A', role: 'chair', title: 'Borgmester' });
  const records = [2021, 2022, 2023, 2024].map((year) =>
    meeting(`council-${year}`, {
      date: `${year}-03-04`,
      attendance: [chair, ...(year === 2022 ? [member(2, 'Bo Lind', 0.9)] : [])],
    }),
  );
  const out = emptyFolder();
  await publish(
    await storeWith(...records, meeting('committee', { body: 'Teknisk Udvalg', date: '2023-05-02' })),
    out,
    {
      people: true,
    },
  );
  const pages = filesOf(out, 'people/*').map((file) => read(out, file));
  expect(pages).toHaveLength(1);
  expect(pages[0]).toMatch(/Byrådet<\/dt><dd>2021–2024 · Borgmester 2021–2024<.*Teknisk Udvalg<\/dt><dd>2023</s);
});

it.each([
  ['Rørene i Elmevej skiftes i efteråret, og legepladsen får nyt sand til foråret.', '1 møde'],
  ['Kassereren fremlagde regnskabet, som viste et lille overskud efter sommerfesten.', '2 møder'],
])('compares two documents of one day without items by their text: %s', async (second, count) => {
  const texts = ['Rørene i Elmevej skiftes i efteråret, og legepladsen får nyt sand til foråret.', second];
  const [store, out] = [await storeWith(), emptyFolder()];
  for (const [at, text] of texts.entries()) {
    const record = meeting(`note-${at}`, { items: [], attendance: [] });
    put(store, { ...record, extraction: { ...record.extraction, textSha256: sha256(text) } });
    await store.putIfAbsent(keys.text(record.id, buildWith(defaultConfiguration).version), Buffer.from(text));
  }
  await publish(store, out);
  expect(read(out, 'index.html')).toContain(count);
});

it('says what became of a recommendation, once that is public', async () => {
  const text = Array.from({ length: 60 }, (_, at) => `kaj ${100 + at}`).join(' ');
  const mole = (body: string, date: string, outcome: Outcome, more: Partial<Item> = {}) => {
    const decisions = [decision(1, 'Besluttet.', { outcome })];
    return meeting(date, {
      body,
      date,
      items: [item(1, 'Ny mole', { sections: [section(text)], decisions, ...more })],
    });
  };
  const advice = mole('Havneudvalget', '2024-03-04', 'recommended', { referrals: [referral('Byrådet', null)] });
  const noted = mole('Kulturudvalget', '2024-03-05', 'noted');
  const closed = mole('Byrådet', '2024-03-25', 'rejected', { public: false });
  const [store, out] = [await storeWith(advice, noted, closed), emptyFolder()];
  await publish(store, out);
  expect(read(out, paths.meeting(advice.id))).toContain('Afventer: Byrådet (ingen senere behandling fundet)');
  expect(read(out, paths.meeting(noted.id))).not.toContain('Senere');
  expect(filesOf(out, 'matters/*').map((file) => read(out, file).includes('25. marts'))).toEqual([false]);

  put(store, mole('Byrådet', '2024-04-02', 'rejected'));
  await publish(store, out);
  for (const file of [paths.meeting(advice.id), paths.decisions])
    expect(read(out, file)).toMatch(/Senere: <a href="[^"]+#[^"]+">\p{L}+, Byrådet, 2\. april 2024<\/a>/u);
});
