// Roll calls printed as tables with one column for each member.
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { plainStyle, type TableStyle, tableMinutes } from '../extractors/table-minutes.ts';
import { type Case, testFacts } from './table.ts';

const ballots = ['Anna Holm yes', 'Bruno Berger no', 'Clara Lund yes', 'David Winter abstain'];
const surnames = ['|Holm|Berger|Lund|Winter', 'Aye|X||X|', 'Nay||X||', 'Abstain||||X'];

async function votesIn(lines: readonly string[], style: Partial<TableStyle> = {}, breaks: number[] = []) {
  const rows = lines.map((line) => line.split('|'));
  const { record } = await extractPages(tableMinutes('votes', rows, { ...plainStyle, ...style }, breaks));
  const nameOf = (id: string | null) => record.attendance.find((person) => person.id === id)?.name;
  return record.items
    .flatMap(({ votes }) => votes)
    .map((vote) => ({
      counts: vote.counts,
      ballots: vote.ballots.map(({ person, option }) => `${nameOf(person)} ${option}`),
    }));
}

function roll(name: string, ...table: Parameters<typeof votesIn>): Case {
  return [name, async () => (await votesIn(...table)).flatMap((vote) => vote.ballots), ballots];
}

testFacts([
  roll('surnames', surnames),
  roll(
    'full names, ticks and a label in the corner',
    ['Mitglied|Anna Holm|Bruno Berger|Clara Lund|David Winter', 'Ja|✓||✓|', 'Nein||✓||', 'Enthaltung||||✓'],
    { language: 'de', ruled: true, centred: 'all' },
  ),
  roll(
    'names on two lines',
    ['|Anna|Bruno|Clara|David', '|Holm|Berger|Lund|Winter', 'For|x||x|', 'Imod||x||', 'Undlod||||x'],
    { language: 'da', pitch: 14, centred: 'marks' },
  ),
  roll('an empty first row', surnames.toSpliced(1, 0, 'Absent||||')),
  roll('votes in words', ['Member|Holm|Berger|Lund|Winter', 'Vote|Aye|Nay|Aye|Abstain'], { centred: 'all' }),
  roll('a page break', surnames, { footer: true }, [2]),
  roll('a page break and a repeated header', surnames, { repeatsHeader: true }, [3]),
  [
    'a column of totals',
    () => votesIn(['|Holm|Berger|Lund|Total', 'Aye|X||X|2', 'Nay||X||1', 'Abstain||||0']),
    [{ counts: { yes: 2, no: 1, abstain: 0, absent: null }, ballots: ballots.slice(0, 3) }],
  ],
  [
    'a member with two marks has no ballot',
    async () =>
      (await votesIn(['|Holm|Berger|Lund|Winter', 'Aye|X||X|X', 'Nay||X||X'])).flatMap((vote) => vote.ballots),
    ballots.slice(0, 3),
  ],
]);
