// What nobody has decided on is named when a document is cleared or published. The tests build on each other.
import { hash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { emptyFolder, removeFolders } from '../exports/exporting.ts';
import { everyText, meeting, storeWith } from '../exports/site/publishing.ts';
import { minutes } from '../operations/revisions.ts';
import { clerkIn } from '../operations/updates/clerk.ts';
import { makePdf, minutebook } from './command.ts';

const pdf = await makePdf([
  {
    lines: [
      'Hollowbrook Parish Council',
      'Minutes of the meeting of the Parish Council',
      'Date: 5 March 2024',
      'Present: Cornelia Burnett (Chair), Bruno Marlow, Cora Tennant',
      '1. Repair of the bench',
      'Resolved that the bench be repaired.',
      '2. Allotments',
      'Dexter Oakes is in arrears with the rent of his plot.',
    ],
  },
]);
const id = hash('sha256', pdf);
const folder = emptyFolder();
const site = path.join(folder, 'site');
const run = (...args: string[]) => minutebook([...args, '--store', path.join(folder, 'store')]);
const publish = (...args: string[]) => run('publish', '--out', site, '--no-pdf', '--people', ...args);
const people = () => fs.readFileSync(path.join(site, 'people.html'), 'utf8');

beforeAll(async () => {
  fs.writeFileSync(path.join(folder, 'minutes.pdf'), pdf);
  await run('import', path.join(folder, 'minutes.pdf'));
  await run('masks', 'add', 'Cornelia Barnett');
});
afterAll(removeFolders);

it('names a possible match and a sensitive matter when the document is cleared', async () => {
  const { code, stdout, stderr } = await run('corrections', 'clear', id, '--json');
  expect([code, JSON.parse(stdout).id]).toEqual([0, id]);
  expect(stderr).toMatch(/perhaps a masked name: Cornelia Burnett\..*sensitive matter: Dexter Oakes\./su);
});

it('names the match when it is published, even quietly, and gives it no page', async () => {
  const { code, stderr } = await publish('--quiet');
  expect([code, stderr]).toEqual([0, expect.stringContaining('minutes.pdf: Cornelia Burnett')]);
  expect(people()).toContain('Bruno Marlow');
  expect(people()).not.toContain('Burnett');
});

it('is silent once both are decided', async () => {
  const sensitive = async () => JSON.parse((await run('corrections', 'sensitive', id, '--json')).stdout);
  expect(await sensitive()).toMatchObject([{ text: 'Dexter Oakes', subject: 'arrears' }]);
  await run('corrections', 'dismiss-mask', id, 'Dexter Oakes', 'Cornelia Burnett');
  expect(await sensitive()).toEqual([]);
  expect(JSON.parse((await publish('--json')).stdout)).toMatchObject({ published: 1, undecided: [] });
  expect(people()).toContain('Cornelia Burnett');
});

it('protects a person with one command, which one undo takes back', async () => {
  await run('corrections', 'undo', id);
  const protect = (...args: string[]) => run('corrections', 'protect', id, ...args);
  const { stdout } = await run('corrections', 'suggest-masks', id);
  expect(stdout).toMatch(/name +Dexter Oakes\n +sentence +Dexter Oakes is in arrears.*corrections protect/su);
  expect((await protect('Edith Pryor', '--apply')).stderr).toContain('is not among the people to protect');
  expect((await protect('dexter oakes', '--apply')).code).toBe(0);
  await publish();
  expect(everyText(site)).not.toMatch(/Oakes|arrears/iu);
  await run('corrections', 'undo', id);
  expect(JSON.parse((await protect('--json')).stdout)).toMatchObject([{ text: 'Dexter Oakes', subject: 'arrears' }]);
  await protect('Dexter Oakes', '--dismiss');
  expect(JSON.parse((await protect('--json')).stdout)).toEqual([]);
});

it('warns of garbled text on every run of publish, without failing', async () => {
  const { extraction } = JSON.parse((await run('show', id, '--json')).stdout);
  const issue = { code: 'TEXT_LAYER_SUSPECT', severity: 'warning', path: '/extraction/pages/0/garbled' } as const;
  const store = await storeWith(
    meeting('blurred', { more: { extraction, issues: [{ ...issue, message: '', evidence: [] }] } }),
  );
  const args = ['publish', '--store', store.place, '--out', emptyFolder(), '--no-pdf'];
  // By its wording, the page would be unchecked and not published.
  expect((await minutebook(['publication', '--all', '--already-public', '--store', store.place])).code).toBe(0);
  expect(JSON.parse((await minutebook([...args, '--json'])).stdout).garbled).toMatchObject([{ pages: [1] }]);
  const { code, stderr } = await minutebook([...args, '--quiet']);
  expect([code, stderr]).toEqual([0, expect.stringMatching(/garbled text.*blurred.*: page 1/s)]);
});

it('names the garbled page whose items a mask withholds', async () => {
  const { must, run, update, at } = clerkIn();
  const word = (count: number) => `zq${String(1000 + count).replaceAll(/\d/g, (digit) => 'abdefgiklm'.charAt(+digit))}`;
  const garbled = Array.from(
    { length: 30 },
    (_, row) => `The ${[0, 40, 80].map((n) => word(row + n)).join(' ')} ended.`,
  );
  const lines = minutes();
  fs.mkdirSync(at('in'));
  fs.writeFileSync(at('in', 'a.pdf'), await makePdf([{ lines }, { lines: ['4. Footpaths', ...garbled] }]));
  await must('import', 'in', '--already-public', '--ocr', 'never');
  const publish = () => run('publish', '--out', 'site', '--no-pdf');
  expect([(await publish()).stderr, everyText(at('site'))]).toEqual([
    expect.stringMatching(/garbled text.*page 2/s),
    expect.stringContaining('Footpaths'),
  ]);
  await must('masks', 'add', 'Hester Quill');
  expect(await update()).toMatchObject({ code: 8, problems: ['new held'] });
  expect(everyText(at('site'))).toMatch(/^(?!.*Footpaths).*rafters/s);
  expect((await publish()).stderr).toMatch(/without the items on unchecked pages.*a\.pdf: page 2/s);
});
