import { expect, it } from 'vitest';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { documentOf } from './typeset.ts';

const given =
  'Ann Boris Cora David Emma Frank Grace Henry Irene Jack Karen Liam Mary Noah Olive Peter Rose Simon Tina Victor Wendy Alan Beth Carl Diana';
const family =
  'Holm Plum Tennant Baker Clark Dawson Evans Foster Green Harris Irving Jones King Lewis Morgan Nash Owen Parker Reed Scott';
const names = family.split(' ').flatMap((last) => given.split(' ').map((first) => `${first} ${last}`));

it.each([
  ['numbered', (name: string, at: number) => `${at + 1}. ${name}`],
  ['with their flats', (name: string, at: number) => `${name}, flat ${at + 1}`],
])('reads all of 500 attendees, %s, over many pages', async (_form, entry) => {
  const lines = [
    ...['!Oakley Housing Association', 'Minutes of the Annual General Meeting held on 14 May 2024', '', 'Present:'],
    ...names.map(entry),
    ...['', '!1. Annual Report', 'Resolved that the report be approved.', '', '!2. Roof', 'Resolved to repair it.'],
  ];
  const pages = Object.values(Object.groupBy(lines, (_line, at) => Math.floor(at / 40))) as string[][];
  const { record } = await extractPages(documentOf(...pages));
  expect(record.attendance.map(({ name, status }) => `${name} ${status}`)).toEqual(
    names.map((name) => `${name} present`),
  );
  expect(record.items.map(({ title }) => title)).toEqual(['Annual Report', 'Roof']);
});
