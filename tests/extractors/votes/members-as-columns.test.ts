import { expect, it } from 'vitest';
import { extractPages } from '../../../pipeline/run/extract-pages.ts';
import { plainStyle, type TableStyle, tableMinutes } from '../table-minutes.ts';

async function voteIn(lines: readonly string[], style: Partial<TableStyle> = {}, breaks: number[] = []) {
  const rows = lines.map((line) => line.split('|'));
  const { record } = await extractPages(tableMinutes('votes', rows, { ...plainStyle, ...style }, breaks));
  const votes = record.items.flatMap((item) => item.votes);
  const nameOf = (id: string | null) => record.attendance.find((person) => person.id === id)?.name;
  const ballots = votes.flatMap((vote) => vote.ballots.map(({ person, option }) => `${nameOf(person)} ${option}`));
  return { ballots, counts: votes[0]?.counts };
}

const expected = ['Anna Holm yes', 'Bruno Berger no', 'Clara Lund yes', 'David Winter abstain'];

it.each<[string, string[], Partial<TableStyle>, number[]?]>([
  ['surnames', ['|Holm|Berger|Lund|Winter', 'Aye|X||X|', 'Nay||X||', 'Abstain||||X'], {}],
  [
    'full names, ticks and a label in the corner',
    ['Mitglied|Anna Holm|Bruno Berger|Clara Lund|David Winter', 'Ja|✓||✓|', 'Nein||✓||', 'Enthaltung||||✓'],
    { language: 'de', ruled: true, centred: 'all' },
  ],
  [
    'names on two lines',
    ['|Anna|Bruno|Clara|David', '|Holm|Berger|Lund|Winter', 'For|x||x|', 'Imod||x||', 'Undlod||||x'],
    { language: 'da', pitch: 14, centred: 'marks' },
  ],
  ['an empty first row', ['|Holm|Berger|Lund|Winter', 'Absent||||', 'Aye|X||X|', 'Nay||X||', 'Abstain||||X'], {}],
  ['the votes in words', ['Member|Holm|Berger|Lund|Winter', 'Vote|Aye|Nay|Aye|Abstain'], { centred: 'all' }],
  ['a page break', ['|Holm|Berger|Lund|Winter', 'Aye|X||X|', 'Nay||X||', 'Abstain||||X'], { footer: true }, [2]],
  [
    'a page break and a repeated header',
    ['|Holm|Berger|Lund|Winter', 'Aye|X||X|', 'Nay||X||', 'Abstain||||X'],
    { repeatsHeader: true },
    [3],
  ],
])('reads members as columns, with %s', async (_, lines, style, breaks) => {
  expect((await voteIn(lines, style, breaks)).ballots).toEqual(expected);
});

it('takes the counts from a column of totals', async () => {
  const { ballots, counts } = await voteIn(['|Holm|Berger|Lund|Total', 'Aye|X||X|2', 'Nay||X||1', 'Abstain||||0']);
  expect(ballots).toEqual(expected.slice(0, 3));
  expect(counts).toMatchObject({ yes: 2, no: 1, abstain: 0 });
});

it('gives no ballot to a member with two marks', async () => {
  const { ballots } = await voteIn(['|Holm|Berger|Lund|Winter', 'Aye|X||X|X', 'Nay||X||X']);
  expect(ballots).toEqual(expected.slice(0, 3));
});
