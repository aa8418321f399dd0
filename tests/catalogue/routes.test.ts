// Linking a matter by its text, and what became of it.
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { listDecisions } from '#catalogue/decisions/list.ts';
import { decisionsQuery } from '#catalogue/decisions/options.ts';
import { matterEditFor } from '#catalogue/links/edits/items.ts';
import { appendEdit } from '#catalogue/links/edits/repository.ts';
import { factsOf } from '#exports/decisions/facts.ts';
import type { Amount, Item, MinutesRecord, Outcome } from '#schemas/record.ts';
import { catalogueOf, dumped, reading, rowsOf, testFolder, updated } from './archive.ts';
import { decision, inventedRecord, item, keep, referral, section, storeOf } from './invented.ts';

const [harbour, culture, finance, council] = ['Havneudvalget', 'Kulturudvalget', 'Økonomiudvalget', 'Byrådet'];

/** Two of them share all their numbers but as many as their beginnings differ by. */
const paper = (first: number, length = 80): string => Array.from({ length }, (_, at) => `kaj ${first + at}`).join(' ');

interface Step extends Partial<Item> {
  readonly text?: string;
  readonly sum?: number | undefined;
}

function step(
  body: string,
  day: string,
  outcome: Outcome,
  { text = paper(100), sum, ...more }: Step = {},
): MinutesRecord {
  const amounts: Amount[] = sum ? [{ value: sum, currency: 'DKK', verbatim: `${sum} kr.`, kind: 'expenditure' }] : [];
  const decisions = [decision(1, sum ? `Der bevilges ${sum} kr.` : 'Besluttet.', { outcome, amounts })];
  const items = [item(1, 'Uddybning og ny mole i lystbådehavnen', { sections: [section(text)], decisions, ...more })];
  return inventedRecord({ name: `${body} ${day}`, body, date: `2024-${day}`, items });
}

const casesIn = (file: string): unknown[] =>
  rowsOf(
    file,
    'SELECT group_concat(substr(date, 6), \' \' ORDER BY date) AS days FROM case_threads GROUP BY "case" ORDER BY 1',
  ).map(({ days }) => days);

const listed = (file: string, filters = {}) =>
  reading(file, (db) => listDecisions(db, decisionsQuery.parse({ sort: 'oldest', ...filters }))).decisions;

describe('a case', () => {
  it.each<[string, Step, Step, boolean]>([
    ['the same words', {}, {}, true],
    [
      'the same words under another title',
      { text: `${paper(100)} havnens fremtid` },
      { title: 'Havnens fremtid' },
      true,
    ],
    ['a rare title and some of the words', {}, { text: paper(135) }, true],
    ['a rare title and only the summary', { text: paper(100, 200) }, { text: paper(100, 25) }, true],
    ['a rare title and no text', { text: '' }, { text: '' }, true],
    ['a title with another text', {}, { text: paper(500) }, false],
    ['a short title and no text', { title: 'Ansøgninger', text: '' }, { title: 'Ansøgninger', text: '' }, false],
    ['the stock title of a closed item', { text: '', public: false }, { text: '', public: false }, false],
    [
      'a formal item without a decision',
      { title: 'Navneopråb', classification: 'formal', decisions: [] },
      { title: 'Navneopråb', classification: 'formal', decisions: [] },
      false,
    ],
    ['one template for two streets', { title: 'Salg af Elmevej' }, { title: 'Salg af Egevej' }, false],
    ['other case numbers', { caseNumber: '24/101' }, { caseNumber: '24/102' }, false],
    [
      "each committee's own edition",
      { title: 'Mødeplan for Havneudvalget', text: `${paper(100)} Kulturudvalget` },
      { title: 'Mødeplan for Kulturudvalget' },
      false,
    ],
  ])('of two committees, with %s', async (_, first, second, isOne) => {
    const file = await catalogueOf(step(harbour, '03-04', 'noted', first), step(culture, '03-05', 'noted', second));
    expect(casesIn(file).includes('03-04 03-05')).toBe(isOne);
  });

  it('ends after some months', async () => {
    expect(casesIn(await catalogueOf(step(harbour, '01-08', 'noted'), step(council, '11-04', 'noted')))).toEqual([]);
  });

  it("has one quarter's report, also while the council has not had the last", async () => {
    const reports = [1, 4, 7].flatMap((month) => {
      const report = { title: 'Kvartalsrapport for havnen', text: paper(100 + 4 * month) };
      return [step(harbour, `0${month}-08`, 'noted', report), step(council, `0${month}-29`, 'noted', report)];
    });
    expect(casesIn(await catalogueOf(...reports.slice(0, -1)))).toEqual(['01-08 01-29', '04-08 04-29']);
  });

  it('is not made of a text that every meeting prints', async () => {
    const meetings = [1, 2, 3].flatMap((month) => [
      step(harbour, `0${month}-08`, 'noted'),
      step(council, `0${month}-22`, 'noted'),
    ]);
    expect(casesIn(await catalogueOf(...meetings))).toEqual([]);
  });

  it('stays apart once a person has separated it, also when the next step arrives', async () => {
    const first = step(harbour, '03-04', 'noted');
    const [store, file] = [await storeOf(first, step(finance, '03-11', 'noted')), path.join(testFolder(), 'a.sqlite')];
    await updated(store, file);
    await appendEdit(
      store,
      reading(file, (db) => matterEditFor(db, 'separate', [`${first.id}.i1`])),
    );
    await keep(store, step(council, '03-25', 'noted'));
    await updated(store, file);
    expect(casesIn(file)).toEqual(['03-04', '03-11 03-25']);
    expect(listed(file).map(({ matter }) => matter?.status)).toEqual(['final', 'later', 'final']);
    expect(dumped(file)).toEqual(dumped((await updated(store, path.join(testFolder(), 'b.sqlite'))).file));
  });
});

describe('what became of a matter', () => {
  const route = { referrals: [referral(finance, null), referral(council, null)] };
  const advice = [step(harbour, '03-04', 'recommended', route), step(finance, '03-11', 'recommended', route)];

  it('is the refusal by the council, which alone is final', async () => {
    const refusal = step(council, '03-25', 'rejected');
    const file = await catalogueOf(...advice, refusal);
    const later = { item: `${refusal.id}.i1`, date: '2024-03-25', body: council, outcome: 'rejected' };
    const rows = listed(file);
    expect(rows.map(({ matter }) => matter)).toMatchObject([
      { status: 'later', later },
      { status: 'later', later },
      { status: 'final', later: null },
    ]);
    expect(rows.map((row) => factsOf(row, 'en'))[0]).toEqual([['Later', 'Rejected, Byrådet, 2024-03-25']]);
    expect(listed(file, { final: true })).toMatchObject([{ body: council, outcome: 'rejected' }]);
    expect(listed(file, { final: false })).toHaveLength(2);
  });

  it('is still to come, even if a committee on the side has noted it', async () => {
    const rows = listed(await catalogueOf(...advice, step(culture, '03-12', 'noted')));
    expect(rows.slice(0, 2).map(({ matter }) => matter)).toMatchObject([
      { status: 'pending', awaits: council, later: { body: finance } },
      { status: 'pending', awaits: council, later: null },
    ]);
    expect(rows.map((row) => factsOf(row, 'en'))[1]).toEqual([['Still to come', 'Byrådet (no later step found)']]);
  });

  it.each<[Outcome, string, Outcome, unknown[]]>([
    ['noted', culture, 'noted', ['later', 'final']],
    ['adopted', council, 'adopted', ['later', 'final']],
    ['adopted', council, 'noted', ['final', 'final']],
    ['adopted', culture, 'adopted', ['final', 'final']],
    ['adopted', council, 'postponed', ['pending', 'pending']],
    ['recommended', council, 'noted', ['later', 'final']],
    ['recommended', council, 'no-decision', ['pending', undefined]],
  ])('%s by a committee, and then in %s %s', async (first, body, second, statuses) => {
    const rows = listed(await catalogueOf(step(harbour, '03-04', first), step(body, '03-25', second)));
    expect(rows.map(({ matter }) => matter?.status)).toEqual(statuses);
  });

  it('follows a case number to the council, also where the text is closed', async () => {
    const closed = { caseNumber: '24/101', text: '', public: false };
    const file = await catalogueOf(
      step(harbour, '03-04', 'adopted', closed),
      step(council, '03-25', 'rejected', closed),
    );
    expect(listed(file, { final: true })).toMatchObject([{ body: council }]);
  });

  it('leaves a committee the point that it decides itself', async () => {
    const decisions = (['adopted', 'recommended'] as const).map((outcome, at) =>
      decision(1, `Ad ${at}.`, { id: `i1.d${at + 1}`, outcome }),
    );
    const file = await catalogueOf(
      step(harbour, '03-04', 'unknown', { decisions }),
      step(council, '03-25', 'rejected'),
    );
    expect(listed(file).map(({ matter }) => matter?.status)).toEqual(['final', 'later', 'final']);
  });

  it('is told for each point', async () => {
    const points = (...outcomes: Outcome[]): Step => ({
      decisions: outcomes.map((outcome, at) =>
        decision(1, `Ad ${at}.`, { id: `i1.d${at + 1}`, outcome, operative: [{ text: `at ${at}`, evidence: [] }] }),
      ),
    });
    const file = await catalogueOf(
      step(harbour, '03-04', 'unknown', points('recommended', 'recommended')),
      step(council, '03-25', 'unknown', points('adopted', 'rejected')),
    );
    expect(listed(file, { body: harbour }).map(({ matter }) => matter?.later?.outcome)).toEqual([
      'adopted',
      'rejected',
    ]);
  });
});

it.each<[string, string, Outcome, number | undefined, string[]]>([
  ['the same sum', council, 'adopted', 500, ['Byrådet 500']],
  ['another sum', council, 'adopted', 400, ['Byrådet 400']],
  ['a refusal', council, 'rejected', undefined, []],
  ['an approval that names no sum', council, 'adopted', undefined, ['Havneudvalget 500']],
  ["another committee's own sum", culture, 'adopted', 400, ['Havneudvalget 500', 'Kulturudvalget 400']],
])("counts a committee's sum that is followed by %s", async (_, body, outcome, sum, counted) => {
  const file = await catalogueOf(
    step(harbour, '03-04', 'adopted', { sum: 500 }),
    step(body, '03-25', outcome, { sum }),
  );
  const rows = rowsOf(file, 'SELECT body_name, total FROM expenditure_totals WHERE total NOT NULL ORDER BY 1');
  expect(rows.map((row) => Object.values(row).join(' '))).toEqual(counted);
});
