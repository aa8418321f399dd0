// What a site says about decisions and people, and what it leaves unsaid.
import { afterAll, expect, it } from 'vitest';
import { peopleNamed } from '../../../catalogue/person-account.ts';
import { paths } from '../../../exports/site/paths.ts';
import { catalogueOf, reading } from '../../catalogue/archive.ts';
import { decision, item, person, section } from '../../catalogue/invented.ts';
import { emptyFolder, removeFolders } from '../exporting.ts';
import { filesOf, meeting, publish, read, storeWith } from './publishing.ts';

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
  reading(await catalogueOf(...meetings), (db) => {
    expect(
      db.prepare('SELECT name, meetings, present, percent, doubtful FROM attendance_rate ORDER BY 1').all(),
    ).toEqual([
      { name: 'Anna Holm', meetings: 1, present: 1, percent: 100, doubtful: 2 },
      { name: 'Grøn Pulje', meetings: 0, present: 0, percent: null, doubtful: 1 },
    ]);
    expect(peopleNamed(db, 'Holm').people[0]?.attendance).toEqual([
      { year: '2024', meetings: 1, present: 1, doubtful: 2 },
    ]);
  });
});
