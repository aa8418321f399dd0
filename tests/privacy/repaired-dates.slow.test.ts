// Public output has the catalogue's date, unless that needs a masked date or a document that is not public.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { paths } from '#exports/site/paths.ts';
import { clerkIn, meetings } from '../operations/updates/clerk.ts';

const misdated = { ...meetings.january, day: 'Tuesday 14 January 2024' };
const repaired = /2025-?01-?14|14 January 2025/;

async function office(answer: string, wording: object = misdated) {
  const clerk = clerkIn();
  const id = await clerk.save('in/2025-01-14.pdf', wording);
  await clerk.save('others/2024-12-10.pdf', meetings.december);
  await clerk.save('others/2025-02-11.pdf', meetings.february);
  await clerk.must('import', 'in', '--already-public', '--ocr', 'never');
  await clerk.must('import', 'others', answer, '--ocr', 'never');
  let run = 0;
  /** The outputs that have the repaired date. A record names its file, which is no date of the meeting. */
  async function showing(): Promise<string[]> {
    const out = `out-${++run}`;
    await clerk.must('publish', '--out', 'site', '--no-pdf');
    const texts: Record<string, string> = { site: textIn(clerk.at('site')) };
    for (const format of ['csv', 'oparl', 'popolo', 'akoma-ntoso', 'opensearch']) {
      await clerk.must('export', '--to', format, '--public', '--out', `${out}-${format}`);
      texts[format] = textIn(clerk.at(`${out}-${format}`));
    }
    texts.decisions = await clerk.must('decisions', '--public', '--json');
    texts.search = await clerk.must('search', 'pond', '--public', '--json');
    return Object.keys(texts).filter((name) => repaired.test(texts[name]?.replaceAll('2025-01-14.pdf', '') ?? ''));
  }
  const dates = () => clerk.column(`SELECT date FROM meetings WHERE id = '${id}'`);
  return { ...clerk, id, showing, dates };
}

const textIn = (folder: string): string =>
  fs
    .readdirSync(folder, { recursive: true, withFileTypes: true })
    .flatMap((entry) => (entry.isFile() ? fs.readFileSync(path.join(entry.parentPath, entry.name), 'utf8') : []))
    .join('\n');

it('shows the repaired date everywhere, with the printed one, until that is masked', async () => {
  const { at, id, must, showing } = await office('--already-public');
  expect(await showing()).toEqual([
    'site',
    'csv',
    'oparl',
    'popolo',
    'akoma-ntoso',
    'opensearch',
    'decisions',
    'search',
  ]);
  await must('publish', '--out', 'january', '--no-pdf', '--from', '2025-01', '--until', '2025-01');
  const page = fs.readFileSync(at('january', paths.meeting(id)), 'utf8');
  expect(page).toMatch(/<h1>.*14 January 2025.*<\/h1>[\s\S]*printed in the minutes<\/dt><dd>14 January 2024/);
  await must('corrections', 'mask', id, 'January 2024');
  expect(await showing()).toEqual([]);
});

it('keeps the repaired date when a mask takes the name of the file away', async () => {
  const { id, must, showing } = await office('--already-public', { ...misdated, remark: 'Hester Quill wrote.' });
  const everywhere = await showing();
  await must('corrections', 'mask', id, 'Hester Quill');
  expect([everywhere.length, await showing()]).toEqual([8, everywhere]);
  expect(await must('search', 'pond', '--public', '--json')).not.toContain('2025-01-14.pdf');
});

it('does not restore a date that is masked elsewhere in the minutes', async () => {
  const { id, must, showing, dates } = await office('--already-public', {
    ...misdated,
    remark: 'Signed on 14 January 2025.',
  });
  await must('corrections', 'mask', id, '14 January 2025');
  expect([await dates(), await showing()]).toEqual([['2025-01-14'], []]);
});

it('takes nothing from documents that are not approved, and follows when they are', async () => {
  const { at, id, must, showing, dates } = await office('--needs-approval');
  expect([await dates(), await showing()]).toEqual([['2025-01-14'], []]);
  await must('publication', 'others', '--already-public');
  await must('publish', '--out', 'site', '--no-pdf');
  expect(fs.readFileSync(at('site', paths.meeting(id)), 'utf8')).toMatch(repaired);
});

it('lets no unapproved document choose between two printed days', async () => {
  const wording = { ...meetings.january, day: '21 January 2025 (reference: 14 January 2025)' };
  const { id, must, at, dates } = await office('--needs-approval', wording);
  await must('publish', '--out', 'site', '--no-pdf');
  expect(await dates()).toEqual(['2025-01-14']);
  expect(fs.readFileSync(at('site', paths.meeting(id)), 'utf8')).toMatch(/<h1>.*21 January 2025.*<\/h1>/);
});
