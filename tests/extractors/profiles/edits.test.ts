// The editable lists of a profile work without any learned part.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { withProfile } from '#extractors/annotators/profile/apply.ts';
import { withVocabulary } from '#extractors/annotators/profile/vocabulary.ts';
import { assemble } from '#extractors/assemble/assemble.ts';
import type { Annotated } from '#extractors/assemble/draft.ts';
import { statementsIn } from '#extractors/parse/statements/text-statements.ts';
import { extractPages, extractRuleFacts } from '#pipeline/jobs/workers/extract-pages.ts';
import { type Profile, profile } from '#schemas/learning/profile.ts';
import { documentOf } from '../typeset.ts';

const lines = [
  'Saltmere Quayfolk',
  '!Minutes of the Board',
  'Date: 4 Haymonth 2021',
  'On deck: Alma Quill, Bruno Marlow',
  'With us was also Cora Tennant, who has the keys of the hall.',
  '!1. Budget',
  'Upshot (final): The budget of the club gets a green light.',
  '!2. Staff (closed session)',
  'The wages of the warden are too low.',
  '!3. Roof',
  'Upshot (final): The roof does not get a green light.',
  'Odds and ends',
  'There is a boat for sale in the harbour.',
];
const rules = await extractRuleFacts(documentOf(lines.flatMap((line) => [line, ''])));
const applyProfile = (ruled: Annotated, lists: Profile) => assemble(withProfile({ rules: ruled, tagged: [] }, lists));
const applied = (lists: Partial<Profile>) =>
  applyProfile(rules, profile.parse({ formatVersion: '1.0.0', name: 'a', ...lists }));

it('an empty profile changes no fact', () => {
  const { meeting, attendance, items, attachments } = assemble(rules);
  expect(applied({})).toMatchObject({ meeting, attendance, items, attachments, profile: { disagreement: 0 } });
});

it('labels and outcome phrases are read, and a negated phrase adopts nothing', () => {
  const { items, attendance } = applied({
    labels: { decision: ['UPSHOT (final):'], present: ['On deck'] },
    outcomes: { 'adopted-amended': ['green light'] },
  });
  expect(attendance.slice(0, 2)).toMatchObject([{ name: 'Alma Quill', status: 'present' }, { name: 'Bruno Marlow' }]);
  expect(items[0]?.decisions).toMatchObject([{ outcome: 'adopted-amended' }]);
  expect(items[2]?.decisions[0]?.outcome).not.toMatch(/adopted/);
});

it('a person of the roster who is named in the header is listed, without a guessed status', () => {
  const { attendance } = applied({ roster: ['cora tennant', 'Zeno Nobody'] });
  expect(attendance).toMatchObject([{ name: 'Cora Tennant', status: 'unknown' }]);
});

it('month names belong to their own profile', () => {
  const dates = [7, 8].map((month) => applied({ months: { Haymonth: month } }).meeting.date);
  expect(dates).toEqual(['2021-07-04', '2021-08-04']);
});

it('a listed name is used as it is printed', () => {
  expect(applied({ organizations: ['Elsewhere', 'saltmere quayfolk'] }).meeting.organization).toBe('Saltmere Quayfolk');
});

it('headings are added and removed, and closed text stays closed', () => {
  const { items } = applied({ headings: ['Odds and ends'], notHeadings: [assemble(rules).items[1]?.title ?? ''] });
  expect(items.map(({ title }) => title)).toEqual(['Budget', 'Roof', 'Odds and ends']);
  expect(assemble(rules).items[0]?.public).not.toBe(false);
  expect(items[0]?.public).toBe(false);
});

it('a new heading inside a closed item starts another closed item', async () => {
  const marked = lines.flatMap((line) =>
    line === '!3. Roof' ? [line, '', 'This item was taken in private.', ''] : [line, ''],
  );
  const offer = { profiles: [profile.parse({ formatVersion: '1.0.0', name: 'a', headings: ['Odds and ends'] })] };
  const { record } = await extractPages(documentOf(marked), undefined, undefined, offer);
  expect(record.items.at(-1)).toMatchObject({ title: 'Odds and ends', public: false });
});

it('a decision outside the items survives a change of the outline', async () => {
  const stray = lines.toSpliced(5, 0, 'The agenda was approved unanimously.').flatMap((line) => [line, '']);
  const lists = profile.parse({ formatVersion: '1.0.0', name: 'a', headings: ['Odds and ends'] });
  const { items } = applyProfile(await extractRuleFacts(documentOf(stray)), lists);
  expect(items[0]?.decisions).toMatchObject([{ text: 'The agenda was approved unanimously.' }]);
});

it('no label acts as a pattern', async () => {
  const label = fc.string({ unit: fc.constantFrom(...'a1 .*+?|\\()[]{}#…^$'), maxLength: 12 });
  const labels = (await fc.sample(fc.tuple(label, label), { seed: 1, numRuns: 200 })).map((parts) => parts.join('q'));
  const { items } = applied({ labels: { decision: labels, present: labels, attachments: labels } });
  expect(items).toEqual(assemble(rules).items);
});

it('a month name of the profile ends no sentence, although the text was first read without it', async () => {
  const own = [...lines.slice(0, 2), 'Date: 4 May 2021', '!1. Hall', 'It was agreed to open on 4. Haymonth at noon.'];
  const ruled = await extractRuleFacts(documentOf([...own, '!2. Roof', 'It leaks.'].flatMap((line) => [line, ''])));
  const sentencesOf = ({ segmented, reading }: Annotated) =>
    segmented.items
      .flatMap(({ body }) => statementsIn(body, segmented, reading.context))
      .map(({ unit }) => unit.folded);
  expect(sentencesOf(ruled)).toContain('it was agreed to open on 4.');
  expect(sentencesOf(withVocabulary(ruled, { months: { Haymonth: 7 } }))).toContain(
    'it was agreed to open on 4. haymonth at noon.',
  );
});
