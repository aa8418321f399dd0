// Teaching changes roles and names only as the reviews did, and the preview names such changes.
import { expect, it } from 'vitest';
import { exampleOf } from '#learning/profile/example.ts';
import { train } from '#learning/profile/train.ts';
import { identityChanges } from '#learning/store/lessons.ts';
import { goldOf } from '#pipeline/jobs/review/corrections/gold.ts';
import { extractPages, extractRuleFacts } from '#pipeline/jobs/workers/extract-pages.ts';
import type { GoldRecord } from '#schemas/learning/gold.ts';
import { documentOf } from '../extractors/typeset.ts';

const minutes = (name: string, visitors: string) =>
  documentOf(
    [
      `!${name}`,
      'Minutes of the meeting held on 4 March 2021',
      'Present: Cllr Alma Quill (Chair), Cllr Bo Marlow, Cllr Cora Tennant,',
      `Cllr Dexter Oakes, Cllr Edith Pryor, ${visitors}`,
      '!1. The pier',
      'It was resolved to paint the pier.',
    ].flatMap((line) => [line, '']),
  );
const reviewed = minutes('Saltmere Parish Council', 'Cllr Ida Lund (WDC)');
const other = minutes('Elm and Saltmere Parish Council', 'Cllr Ida Lund (WDC), Cllr Tom Rusk (WCC)');

async function taught(roles: Record<string, string> = {}, meeting: GoldRecord['meeting'] = {}) {
  const gold = goldOf((await extractPages(reviewed)).record);
  for (const person of gold.attendance ?? []) Object.assign(person, { role: roles[person.name] ?? person.role });
  const example = await exampleOf(
    { ...gold, meeting: { ...gold.meeting, ...meeting } },
    await extractRuleFacts(reviewed),
  );
  const profile = train([example, { ...example }])({ formatVersion: '1.1.0', name: 'parish' });
  return (await extractPages(other, undefined, undefined, { profiles: [profile], force: true })).record;
}

it.each([
  [{}, ['guest', 'guest']],
  [{ 'Bo Marlow': 'vice-chair' }, ['guest', 'guest']],
  [{ 'Ida Lund': 'member' }, ['member', 'guest']],
])('after the corrections %j, reads two visitors as %j', async (roles, expected) => {
  expect((await taught(roles)).attendance.slice(5).map(({ role }) => role)).toEqual(expected);
});

it('changes the name of an organisation only if a review has corrected it', async () => {
  const { organization, body, evidence } = (await extractPages(other)).record.meeting;
  expect((await taught()).meeting).toMatchObject({
    organization,
    body,
    evidence: { organization: evidence.organization },
  });
  expect((await taught({}, { organization: 'Saltmere' })).meeting.organization).not.toBe(organization);
});

it('lists the new members and the changed names of a preview', () => {
  const facts = (value: string, ida: 'guest' | 'member', bo: 'member' | 'chair') => [
    { role: 'organization' as const, values: { value } },
    { role: 'attendee' as const, values: { name: 'Ida Lund', role: ida } },
    { role: 'attendee' as const, values: { name: 'Bo Marlow', role: bo } },
  ];
  const document = {
    id: 'a',
    name: 'a.pdf',
    date: null,
    removed: facts('Elm', 'guest', 'member'),
    added: facts('Oak', 'member', 'chair'),
  };
  expect(identityChanges([document, document])).toEqual({
    newMembers: ['Ida Lund'],
    renamed: [{ from: 'Elm', to: 'Oak' }],
  });
});
