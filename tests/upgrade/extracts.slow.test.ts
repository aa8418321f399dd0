// The frozen store 0.15.0 (see fixtures/stores/README.md). These expectations must hold for every later release.
import { expect, it } from 'vitest';
import { withAnswers } from '../answers.ts';
import { cliFor, copyFrozen } from './frozen-store.ts';

it('keeps the further names of files, their folders, and a mask that an extract has passed on', async () => {
  const open = () => cliFor(withAnswers(copyFrozen('0.15.0')));
  let { json } = open();
  const publicHits = async (words: string) => (await json('search', words, '--public')).hits.length;
  const expectEffects = async () => {
    expect((await json('papers', 'list', 'march.txt')).links).toMatchObject([
      { paperName: '0041.txt', attachmentName: 'Appendix A - Survey of the bus shelter' },
      { paperName: '0042.txt', attachmentName: 'Appendix B - Statement of rent arrears' },
    ]);
    const rows = await json('query', 'SELECT date, parts, decisions FROM held_meetings ORDER BY date');
    expect(rows).toEqual([
      { date: '2019-03-12', parts: 1, decisions: 2 },
      { date: '2019-04-09', parts: 2, decisions: 2 },
    ]);
    expect(await json('publication')).toMatchObject({ alreadyPublic: 3, byWording: 3 });
    expect(await publicHits('rafters OR leaking')).toBe(2);
    expect(await publicHits('Yarrow OR Quill OR lodge')).toBe(0);
  };
  await expectEffects();
  // Public output has read that copy again.
  const untouched = open();
  json = untouched.json;
  await untouched.upgrade('0.15.0');
  await expectEffects();
  expect(await json('publication', '/tmp/archive/minutes', '--needs-approval')).toMatchObject({ changed: 3 });
  expect(await publicHits('rafters')).toBe(0);
  expect(await json('verify')).toMatchObject({ faults: [], unverified: [] });
});
