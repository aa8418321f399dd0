// "What was decided, who voted against, and how much money?" in search results, totals and the workbook.

import readExcelFile from 'read-excel-file/node';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { foundText } from '#apps/cli/views/search-view.ts';
import { amountTable } from '#catalogue/browse/spending.ts';
import { search } from '#catalogue/search/search.ts';
import { exportLimits } from '#exports/limits.ts';
import { moneyText } from '#exports/money.ts';
import { resultCells, resultLines } from '#exports/result-lines.ts';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { publicView } from '#pipeline/public/view.ts';
import { withStoredConfirmations } from '#pipeline/store/records/confirmations.ts';
import { type Amount, type Decision, type MinutesRecord, minutesRecord, type Vote } from '#schemas/record.ts';
import { catalogueOf, reading, rowsOf } from '../catalogue/archive.ts';
import { ballot, decision, inventedRecord, item, on, person, section, storeOf, vote } from '../catalogue/invented.ts';
import { documentOf } from '../extractors/typeset.ts';
import { exported, removeFolders } from './exporting.ts';

afterAll(removeFolders);

const sum = (value: number, kind: NonNullable<Amount['kind']>, currency = 'DKK'): Amount => ({
  value,
  currency,
  verbatim: `${value} kr.`,
  kind,
  confidence: 0.9,
});
const counts = (yes: number, no: number) => ({ yes, no, abstain: null, absent: null });
const amendment = vote(1, [ballot('Holm', 'p1', 'no')], { result: 'fail', counts: counts(2, 7) });
const final = vote(1, [ballot('Ek', 'p2', 'no')], { id: 'i1.v2', result: 'pass', counts: counts(8, 1) });
const granted = decision(1, 'Der bevilges 900 kr. til broen. Der overføres 70 kr. til fonden. Sagen om 5 kr. lukkes.', {
  outcome: 'adopted',
  votes: ['i1.v1', 'i1.v2'],
  amounts: [sum(900, 'expenditure'), sum(70, 'other'), { ...sum(5, 'other'), confidence: 0.5 }],
  dissent: [
    { person: 'Bo Ek', personId: 'p2', group: null, text: 'Ek', evidence: on(3) },
    { person: null, group: 'Venstre', text: 'Venstre tog forbehold.', evidence: on(3, 50, 60) },
  ],
});
const meeting = (decisions: Decision[], votes: Vote[] = [amendment, final]) =>
  inventedRecord({
    name: 'harbour',
    attendance: [person(1, 'Anna Holm'), person(2, 'Bo Ek', { party: 'F' })],
    items: [item(1, 'Havnen', { decisions, votes })],
    more: { closures: [] },
  });
const found = async (record: MinutesRecord, query = 'havnen') =>
  reading(await catalogueOf(record), (db) => search(db, query, {}, 1));
const lines = async (record: MinutesRecord, query?: string) =>
  (await found(record, query)).hits.flatMap((hit) => resultLines(hit, 'en'));

it('shows the deciding vote, each opponent once, and the amounts', async () => {
  const facts = {
    Vote: '8 for, 1 against',
    'Voted against': 'Ek (F)',
    Dissent: 'Venstre',
    Expenditure: '900 DKK',
    'Amounts mentioned': '70 DKK; 5 DKK',
  };
  expect(await lines(meeting([granted]))).toEqual([{ about: '', facts: Object.entries(facts) }]);
  expect(foundText(await found(meeting([granted])))).toContain('8 for, 1 against');
});

it.each([
  ['adopted', ['i1.v1'], undefined],
  ['adopted', [], undefined],
  ['rejected', ['i1.v1', 'i1.v2'], undefined],
  ['rejected', ['i1.v1'], ['Motion failed', '2 for, 7 against']],
  ['rejected', ['i1.v2'], ['Vote to reject', '8 for, 1 against']],
] as const)('gives a decision that is %s with the votes %j the tally %j', async (outcome, votes, tally) => {
  const all = await lines(meeting([decision(1, 'Afgjort.', { outcome, votes: [...votes] })]));
  expect(all.find(({ about }) => about === '')?.facts[0]).toEqual(tally);
});

it('names each of several decisions, keeps the match, and calls no rejected sum expenditure', async () => {
  const decisions = ['Bro', 'Mole', 'Kran', 'Fyr'].map((text, i) =>
    decision(1, text, { id: `i1.d${i + 1}`, outcome: 'rejected', amounts: [sum(9, 'expenditure')] }),
  );
  expect(await lines(meeting(decisions, []), 'bro')).toEqual([
    ...['Bro', 'Kran', 'Fyr'].map((text) => ({ about: `Rejected: ${text}`, facts: [['Amounts mentioned', '9 DKK']] })),
    { about: 'Other decisions and votes: 1', facts: [] },
  ]);
});

it('marks a vote that contradicts itself, and keeps its voters from the public', async () => {
  const record = meeting([granted], [{ ...final, ballots: [...final.ballots, ballot('Ek', 'p2', 'yes')] }]);
  expect(JSON.stringify(await lines(record))).toMatch(/check against the minutes.*Ek/);
  expect(JSON.stringify(await lines(minutesRecord.parse(publicView(record).record)))).not.toContain('Ek');
  expect((await sheetsOf(record, true)).Ballots).toEqual([]);
});

it('counts unknown amounts beside a total', async () => {
  const unclear = decision(1, 'Tilskud.', { id: 'i1.d2', outcome: 'unknown', amounts: [sum(3, 'expenditure', 'EUR')] });
  const file = await catalogueOf(meeting([granted, unclear]));
  const totals = (view: string) =>
    rowsOf(file, `SELECT currency, total, decisions, unknown, unknown_total FROM ${view}`).map(Object.values);
  expect(totals('expenditure_totals')).toEqual([
    ['DKK', 900, 1, 1, 5],
    ['EUR', null, 0, 1, 3],
  ]);
});

async function sheetsOf(record: MinutesRecord, onlyPublic = false) {
  const { folder } = await exported(await storeOf(record), 'xlsx', { onlyPublic });
  const sheets = await readExcelFile(`${folder}/minutebook.xlsx`);
  return Object.fromEntries(sheets.map(({ sheet, data }) => [sheet, data.slice(1)]));
}

it('gives the workbook a row for each amount, ballot and total', async () => {
  const { Amounts, Ballots, Totals } = await sheetsOf(meeting([granted]));
  expect(Amounts?.map((row) => row.slice(4, 9))).toEqual([
    [900, 'DKK', 'Expenditure', 'Yes', 'adopted expenditure'],
    [70, 'DKK', 'Other', 'No', 'not expenditure'],
    [5, 'DKK', 'Other', 'No', 'unknown'],
  ]);
  expect(Ballots?.map((row) => row.slice(4, 14))).toEqual([
    ['Anna Holm', null, 'Against', 'No', 1, null, 'Failed', 'Holm', null, 3],
    ['Bo Ek', 'F', 'Against', 'No', 2, null, 'Passed', 'Ek', null, 3],
  ]);
  expect(Totals).toEqual([
    ['2024', 'Byrådet', 0, 900, 5, 'DKK', 1, 1, expect.stringContaining('No transfers'), 'Klithede Kommune'],
  ]);
  await expect(exported(await storeOf(), 'xlsx', { since: '0' })).rejects.toThrow('Leave out --since');
});

it('quotes no sum that a person has typed', async () => {
  const typed = { ...sum(950, 'expenditure'), verbatim: '950', evidence: [] };
  const record = meeting([{ ...granted, amounts: [typed] }]);
  const file = await catalogueOf(record);
  expect(rowsOf(file, 'SELECT value, verbatim FROM decision_amounts')).toEqual([{ value: 950, verbatim: '' }]);
  const [header = [], row = []] = reading(file, (db) => amountTable(db, 'all'));
  expect(row[header.indexOf('line')]).toBe('');
  expect((await sheetsOf(record)).Amounts?.map((cells) => [cells[4], cells[9]])).toEqual([[950, null]]);
});

it('leaves out a detail sheet past the row limit, and refuses more rows than that in the others', async () => {
  const limit = (workbookRows: number) => void Object.assign(exportLimits, { workbookRows });
  const { workbookRows } = exportLimits;
  onTestFinished(() => limit(workbookRows));
  const record = meeting([granted]);
  const { Amounts: _amounts, ...kept } = await sheetsOf(record);
  limit(Object.values({ ...kept, Totals: [] }).flat().length);
  expect(await sheetsOf(record)).toEqual(kept);
  expect((await exported(await storeOf(record), 'xlsx')).problems).toEqual([
    expect.stringContaining('Amounts is left out'),
  ]);
  limit(2);
  await expect(sheetsOf(record)).rejects.toThrow('at most 2 rows. Choose CSV');
});

it('shows a vote without a decision, and a consent vote under the items that it covers', async () => {
  const items = [
    item(1, 'Havnen', { votes: [{ ...final, ballots: [], appliesTo: ['i2'] }] }),
    item(2, 'Molen'),
    item(3, 'Fyret'),
  ];
  const record = inventedRecord({ name: 'consent', items });
  const facts = [['Vote', '8 for, 1 against']];
  expect(await lines(record)).toEqual([{ about: 'Vote under this item · Passed', facts }]);
  expect(await lines(record, 'molen')).toEqual([{ about: 'Consent vote on several items · Passed', facts }]);
  expect(await lines(record, 'fyret')).toEqual([]);
});

it('says that a motion without counts was to reject', async () => {
  const uncounted = { ...final, counts: { ...final.counts, yes: null, no: null } };
  const [line] = await lines(meeting([{ ...granted, outcome: 'rejected', votes: [final.id] }], [uncounted]));
  expect(line?.facts[0]).toEqual(['Vote to reject', 'no tally']);
});

it('gives a download every amount, and names the vote of each opponent', async () => {
  const amounts = [5, 4, 3, 2, 1].map((value) => sum(value, 'expenditure'));
  const { hits } = await found(meeting([{ ...granted, votes: [final.id], amounts }]));
  expect(hits.flatMap(resultCells)).toEqual([
    'Vote: 8 for, 1 against\nMotion failed: 2 for, 7 against [Vote under this item · Failed]',
    'Voted against: Ek (F)\nDissent: Venstre\nVoted against: Holm [Vote under this item · Failed]',
    'Expenditure: 5 DKK; 4 DKK; 3 DKK; 2 DKK; 1 DKK',
    '',
  ]);
});

it('marks an outcome that the website withholds', async () => {
  const doubtful = { ...granted, outcome: 'rejected' as const, confidence: 0.4, votes: [final.id] };
  const { hits } = await found(meeting([doubtful], [final]));
  expect(hits[0]?.decisions.map(({ uncertain }) => uncertain)).toEqual([true]);
  expect(hits.flatMap(resultCells).at(-1)).toBe('rejected');
});

it("counts a grant once if the meeting's schedule lists its cheque", async () => {
  const paragraphs = [
    '!Minutes of Oakley Parish Council',
    'Date: 14 May 2024',
    '!1. Grants',
    'Resolved to grant £200 to the Oakley Cricket Club.',
    '!2. Finance',
    'Resolved that the following payments be approved:',
    'Chq 1042      Oakley Football Club      donation      £200.00',
    'Chq 1043      Oakley Cricket Club       donation      £200.00',
    'Chq 1044      Oakley Cricket Club       mowing        £200.00',
  ];
  const { record } = await extractPages(documentOf(paragraphs.flatMap((line) => [line, ''])));
  const rows = rowsOf(await catalogueOf(record), 'SELECT counted FROM amounts ORDER BY id');
  expect(rows.map(({ counted }) => counted)).toEqual([1, 1, 0, 1]);
}, 120_000);

const spending = (text: string, id: number, value: number, more: Partial<Decision> = {}) =>
  decision(1, text, { id: `i1.d${id}`, outcome: 'adopted', amounts: [sum(value, 'expenditure')], ...more });
const totalOf = async (decisions: Decision[]) =>
  rowsOf(await catalogueOf(meeting(decisions)), 'SELECT total FROM expenditure_totals WHERE total NOT NULL').map(
    ({ total }) => total,
  );
const printedAt = (value: number, start: number) => ({
  amounts: [{ ...sum(value, 'expenditure'), evidence: on(3, start, start + 5) }],
});

it('counts a contract once if a budget amendment provides its sum', async () => {
  const [contract, amendment] = ['Kontrakten om kajen godkendes.', 'Budgetændring nr. 4 vedtages.'];
  expect(await totalOf([spending(contract, 1, 900), spending(amendment, 2, 900)])).toEqual([900]);
  expect(await totalOf([spending(amendment, 1, 900), spending(contract, 2, 900)])).toEqual([900]);
});

it('takes an unexplained amount of an older record as unknown, unless a person has set it', async () => {
  const amounts = [{ ...sum(5, 'other'), confidence: undefined }];
  const older = meeting([spending('Bro', 1, 5, { amounts }), spending('Mole', 2, 5, { amounts, typed: ['amounts'] })]);
  const file = await catalogueOf(withStoredConfirmations(older));
  expect(rowsOf(file, 'SELECT unknown FROM amounts ORDER BY id')).toEqual([{ unknown: 1 }, { unknown: 0 }]);
});

it('rounds a total to the unit of its currency', async () => {
  expect(await totalOf([spending('Bro', 1, 0.1), spending('Mole', 2, 0.2)])).toEqual([0.3]);
});

it('counts a sum once if a stored record has both the motion and its adoption, or two decisions on one list', async () => {
  const [moved, adopted] = [
    'Forslag: køb af ny kran til havnen for 900 kr.',
    'Køb af ny kran til havnen for 900 kr. godkendt.',
  ];
  const first = spending(moved, 1, 900, printedAt(900, 10));
  expect(await totalOf([first, spending(adopted, 2, 900, printedAt(900, 70))])).toEqual([900]);
  expect(await totalOf([first, spending('Regningen betales.', 2, 900, printedAt(900, 10))])).toEqual([900]);
  expect(await totalOf([first, spending(adopted.replace('kran', 'båd'), 2, 900, printedAt(900, 70))])).toEqual([1800]);
});

it('counts equal rows of two tables that are approved in the same words', async () => {
  const text = 'Betalingerne blev godkendt.';
  expect(await totalOf([spending(text, 1, 50, printedAt(50, 200)), spending(text, 2, 50, printedAt(50, 400))])).toEqual(
    [100],
  );
});

it('ranks an item with a decision above a shorter one without', async () => {
  const sections = [section('Formanden gennemgik de tre tilbud, som var kommet siden sidste møde. '.repeat(5))];
  const items = [
    item(1, 'Havnen', { sections: [section('Intet nyt.')] }),
    item(2, 'Havnen', { sections, decisions: [decision(2, 'Godkendt.', { outcome: 'adopted' })] }),
  ];
  expect((await found(inventedRecord({ name: 'ranked', items }))).hits).toMatchObject([{ outcomes: ['adopted'] }]);
});

it('prints the decision that matches once', async () => {
  const decisions = ['Broen males.', 'Molen forlænges.'].map((text, i) =>
    decision(1, text, { id: `i1.d${i + 1}`, outcome: 'adopted', amounts: [sum(9, 'expenditure')] }),
  );
  expect(foundText(await found(meeting(decisions, []), 'broen')).match(/males|forlænges/g)).toEqual([
    'males',
    'forlænges',
  ]);
});

it('writes money with both decimals', () => {
  expect([moneyText(330.1, 'GBP', 'en'), moneyText(1200.5, 'DKK', 'da'), moneyText(40, null, 'en')]).toEqual([
    '330.10 GBP',
    '1.200,50 DKK',
    '40',
  ]);
});
