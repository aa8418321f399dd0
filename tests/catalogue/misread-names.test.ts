// Names of people, organizations and bodies that OCR has misread.
import { describe, expect, it } from 'vitest';
import { currentBodyId, currentPersonId } from '#catalogue/current-ids.ts';
import { spellingsIn } from '#catalogue/protection/spellings.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { catalogueOf, reading } from './archive.ts';
import { board, lines, meeting, months, strangers } from './club.ts';

type Page = Partial<MinutesRecord['extraction']['pages'][number]>;

const scanned = (record: MinutesRecord, page: Page = { textSource: 'ocr', textTrust: 0 }): MinutesRecord => ({
  ...record,
  extraction: { ...record.extraction, pages: record.extraction.pages.map((each) => ({ ...each, ...page })) },
});

/** The person of each entry in the last meeting, after the board. */
async function lastPeople(members: readonly string[], last: MinutesRecord) {
  const file = await catalogueOf(...months(0, 3, [...board, ...members]).map((each) => scanned(each)), last);
  const sql = `SELECT p.name FROM attendance a JOIN people p ON p.id = a.person WHERE a.meeting = '${last.id}' ORDER BY a.position`;
  return lines(file, sql).slice(board.length);
}

describe('a misread name', () => {
  it.each([
    ['Oskar T. Lindbloch', 'Mre Oo Te Lindblooh'],
    ['Oskar T. Lindbloch', 'Oskor Lindbloeh V'],
    ['E. W. Winter', 'B. W. Viinter'],
    ['R. C. Falk', 'Robert Falk'],
    ['Søren Møller', 'Soren Mollcr'],
    ['Jürgen Böhm', 'Jurgen Bohrn'],
    ['K1ABO', 'KITABQ'],
  ])('is linked to %s from %s', async (member, misread) => {
    expect(await lastPeople([member], scanned(meeting(3, [...board, misread])))).toEqual([member]);
  });

  it.each([
    ['Maria Winter', 'Mario Winter'],
    ['Anna Winter', 'Bert Wintor'],
    ['J. O. Winter', 'E. L. Winter'],
    ['A. Karlsson', 'A. Larsson'],
    ['Bo A. Winter', 'Ann Winter'],
    ['K1ABO', 'K1ABX'],
  ])('does not make %s of %s', async (member, other) => {
    expect(await lastPeople([member], scanned(meeting(3, [...board, other])))).toEqual([other]);
  });

  it('is linked in the text layer of a scan, but not in a text file', async () => {
    const last = meeting(3, [...board, 'Oskar Lindbiooh']);
    expect(await lastPeople(['Oskar Lindbloch'], scanned(last, { textTrust: 0.88 }))).toEqual(['Oskar Lindbloch']);
    expect(await lastPeople(['Oskar Lindbloch'], last)).toEqual(['Oskar Lindbiooh']);
  });

  it('is another person if the member is listed too', async () => {
    const both = ['Oskar Lindbloch', 'Oskar Lindbiooh'];
    expect(await lastPeople(['Oskar Lindbloch'], scanned(meeting(3, [...board, ...both])))).toEqual(both);
  });

  it('is not linked if two members fit', async () => {
    const last = scanned(meeting(3, [...board, 'A. Eolm']));
    expect(await lastPeople(['A. Bolm', 'A. Folm'], last)).toEqual(['A. Eolm']);
  });

  it('keeps its former id, and is masked with the member', async () => {
    const last = scanned(meeting(3, [...board, 'Oskar Lindbiooh']));
    const file = await catalogueOf(...months(0, 3, [...board, 'Oskar Lindbloch']), last);
    const body = 'elm-rowing-club/board';
    expect(reading(file, (db) => currentPersonId(db, `${body}/oskar-lindbiooh`))).toBe(`${body}/oskar-lindbloch`);
    expect(reading(file, (db) => spellingsIn(db, [{ quote: 'Oskar Lindbloch' }]))).toContainEqual(
      expect.objectContaining({ id: last.id, name: 'Oskar Lindbiooh' }),
    );
  });

  it('makes no member of a fragment', async () => {
    const listed = board.toSpliced(1, 0, 'Mre Jo').toSpliced(3, 0, 'Oskar').toSpliced(5, 0, 'Nora Falk');
    const file = await catalogueOf(...[...months(0, 3, board), meeting(3, listed)].map((each) => scanned(each)));
    expect(lines(file, 'SELECT name FROM members ORDER BY 1')).toEqual([...board, 'Nora Falk']);
  });
});

describe('a misread organization or body', () => {
  const bodiesOf = async (...records: MinutesRecord[]) =>
    lines(await catalogueOf(...records), 'SELECT id FROM bodies ORDER BY 1');
  const misread = { organization: 'Eim Rowlng Ciub', body: 'Bcard' };

  it('does not split the archive, and keeps its former id', async () => {
    const file = await catalogueOf(...months(0, 2, board), scanned(meeting(2, board, misread)));
    expect(lines(file, 'SELECT id, names FROM bodies')).toEqual(['elm-rowing-club/board | ["Board","Bcard"]']);
    expect(reading(file, (db) => currentBodyId(db, 'eim-rowlng-ciub/bcard'))).toBe('elm-rowing-club/board');
  });

  it('joins meetings that name no organization by their misread members', async () => {
    const unnamed = { organization: null };
    const misreadBoard = ['Ada Fineh', 'Boris Plurn', 'Cora Recd', 'Dan Qulll', 'Eve Morsh'];
    const records = [meeting(0, board, unnamed), meeting(1, misreadBoard, unnamed)];
    expect(await bodiesOf(...records.map((each) => scanned(each)))).toHaveLength(1);
  });

  it.each([
    ['Sogneraadet', 'Sogncraadot'],
    ['Gemeinderat', 'Gernein derat'],
  ])('joins %s with %s', async (body, other) => {
    const last = scanned(meeting(2, board, { body: other }));
    expect(await bodiesOf(...months(0, 2, board, { body }), last)).toHaveLength(1);
  });

  it.each([
    ['other members', scanned(meeting(2, strangers, { organization: 'Elk Rowing Club', name: 'other' }))],
    ['another number', scanned(meeting(2, board, { body: 'Board 2' }))],
    ['a text file', meeting(2, board, { body: 'Bcard' })],
  ])('is not assumed with %s', async (_, last) => {
    expect(await bodiesOf(...months(0, 2, board), last)).toHaveLength(2);
  });
});
