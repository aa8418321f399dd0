import { describe, expect, it } from 'vitest';
import { checkUpOf } from '#catalogue/check-up/check-up.ts';
import { doubtId } from '#catalogue/check-up/doubt-ids.ts';
import { settlementOf } from '#catalogue/check-up/settlement.ts';
import { appendEdit } from '#catalogue/links/edits/repository.ts';
import { reading, rowsOf } from './archive.ts';
import { archiveOf, board, listed, minutes, months, series } from './check-ups.ts';
import { ballot, item, person, vote } from './invented.ts';

describe('the check-up of people', () => {
  it('merges two spellings of a member, but not people who are listed together', async () => {
    const later = (...names: string[]) =>
      ['2019-10-10', '2019-11-10', '2019-12-10'].map((date) => minutes(date, { attendance: listed(...names) }));
    const archive = await archiveOf(...series(), ...later(...board.with(1, 'Boris Plume')));
    expect(archive.doubts).toMatchObject([{ kind: 'duplicate-person', names: ['Boris Plum', 'Boris Plume'] }]);
    expect(await archive.settle()).toMatchObject({ members: 4, doubts: [] });
    expect((await archiveOf(...series(), ...later(...board, 'Boris Plume'))).doubts).toEqual([]);
  });

  it('doubts a spelling that one meeting prints beside the usual one', async () => {
    const archive = await archiveOf(
      ...series(),
      minutes('2019-10-10', { attendance: listed(...board, 'Dirk Stoldt') }),
    );
    expect(archive.doubts).toMatchObject([{ kind: 'duplicate-person', names: ['Dirk Stolt', 'Dirk Stoldt'] }]);
    expect((await archive.settle()).doubts).toEqual([]);
  });

  const withGuests = (...names: string[]) => [
    ...listed(...board),
    ...names.map((name, at) => person(at + 5, name, { role: 'guest' })),
  ];

  it('lists the members before the guests, however often those come', async () => {
    const { doubts } = await archiveOf(
      ...series({ attendance: withGuests('Gail Finch') }),
      ...months(2019, 12)
        .slice(9)
        .map((date) => minutes(date, { attendance: listed(...board, 'Edwin Finch') })),
      minutes('2019-11-20', { attendance: listed('Finch', ...board.slice(1)) }),
    );
    expect(doubts).toMatchObject([{ suggestions: ['Ada Finch', 'Edwin Finch', 'Gail Finch'], guests: ['Gail Finch'] }]);
  });

  it('does not offer to merge a guest with a member', async () => {
    const attendance = withGuests('Boris Plume').toSpliced(1, 1);
    const later = ['2019-10-10', '2019-11-10', '2019-12-10'].map((date) => minutes(date, { attendance }));
    expect((await archiveOf(...series(), ...later)).doubts).toEqual([]);
  });

  it('keeps the dismissal of a merge that is now asked as a name', async () => {
    const guest = (date: string) =>
      minutes(date, { attendance: [...listed(...board), person(5, 'Nell Quiste', { role: 'guest', title: 'Ms' })] });
    const member = (date: string) => minutes(date, { attendance: listed(...board, 'Nell Quist') });
    const dates = months(2019, 9);
    const { doubts, file } = await archiveOf(...dates.slice(0, 6).map(guest), ...dates.slice(6).map(member));
    expect(doubts).toMatchObject([{ kind: 'ambiguous-name', names: ['Nell Quist'], guests: ['Nell Quiste'] }]);
    const subjects = ['nell-quiste', 'nell-quist'].map((name) => `elm-park-trust/board/${name}`);
    const dismissed = new Set([doubtId({ kind: 'duplicate-person', meetings: 1, action: 'merge', subjects })]);
    expect(reading(file, (db) => checkUpOf(db, dismissed)).doubts).toEqual([]);
  });

  it('asks who an ambiguous name is', async () => {
    const attendance = listed('Finch', ...board.slice(1));
    const archive = await archiveOf(
      ...series({ attendance: listed(...board, 'Edwin Finch') }),
      minutes('2019-05-20', { attendance }),
    );
    expect(archive.doubts).toMatchObject([{ kind: 'ambiguous-name', suggestions: ['Ada Finch', 'Edwin Finch'] }]);
    expect((await archive.settle('Edwin Finch')).doubts).toEqual([]);
    expect(rowsOf(archive.file, "SELECT person FROM attendance WHERE name = 'Finch'")).toEqual([
      { person: 'elm-park-trust/board/edwin-finch' },
    ]);
  });

  it.each(['Cora Reed', 'Nell Quist'])('gives the votes of an unknown voter to %s', async (name) => {
    const items = [item(1, 'Fence', { votes: [vote(1, [ballot('Quist', null, 'no')])] })];
    const archive = await archiveOf(...series(), minutes('2019-10-10', { items }));
    expect(archive.doubts).toMatchObject([{ kind: 'unknown-voter', names: ['Quist'] }]);
    expect((await archive.settle(name)).doubts).toEqual([]);
    expect(rowsOf(archive.file, 'SELECT name FROM voting_record')).toEqual([{ name }]);
  });

  const movedBy = (mover: string) => [item(1, 'Fence', { votes: [vote(1, [], { mover })] })];

  it.each([
    ['AQ', 'A Quill (AQ)', ['Al Quist']],
    ['AMQ', 'A Quill (AMQ)', []],
    ['A.Q.', 'A Quill', []],
  ])('does not ask about %s if the minutes list %s', async (initials, verbatim, others) => {
    const attendance = [...listed(...board, ...others), person(9, 'A Quill', { verbatim })];
    const archive = await archiveOf(minutes('2019-10-10', { attendance, items: movedBy(initials) }));
    expect(archive.doubts).toEqual([]);
    expect(rowsOf(archive.file, 'SELECT mover_person AS id FROM votes')).toEqual([
      { id: 'elm-park-trust/board/a-quill' },
    ]);
  });

  it('can merge a mover whose initials were given a name', async () => {
    const archive = await archiveOf(...series(), minutes('2019-10-10', { items: movedBy('CMR') }));
    const { doubts } = await archive.settle('C Reed');
    expect(doubts).toMatchObject([{ kind: 'duplicate-person', names: ['Cora Reed', 'C Reed'] }]);
    const edits = reading(archive.file, (db) => doubts.flatMap((doubt) => settlementOf(db, doubt, undefined).edits));
    for (const edit of edits) await appendEdit(archive.store, edit);
    expect((await archive.check()).doubts).toEqual([]);
    expect(rowsOf(archive.file, 'SELECT mover_person AS id FROM votes')).toEqual([
      { id: 'elm-park-trust/board/cora-reed' },
    ]);
  });
});
