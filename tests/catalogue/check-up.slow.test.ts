import path from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { checkUpText } from '#apps/cli/check-up/view.ts';
import { countOpenQuestions } from '#catalogue/browse/open-questions.ts';
import { updatedCheckUp } from '#catalogue/check-up/after-import.ts';
import { idsToDismiss } from '#catalogue/check-up/check-up.ts';
import { inAskingOrder, summaryText } from '#catalogue/check-up/wording.ts';
import { undoEdit } from '#catalogue/links/edits/undo.ts';
import { deferredStore } from '#operations/archive/deferred-store.ts';
import { checkUpAfterImport } from '#operations/runs/check-up.ts';
import { dismiss } from '#pipeline/store/edits/dismissals.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { reading, rowsOf, testFolder } from './archive.ts';
import { archiveOf, board, listed, minutes, months, series } from './check-ups.ts';
import { decision, item, section } from './invented.ts';

describe('the check-up', () => {
  it('says what was understood, and doubts nothing in a regular series', async () => {
    const archive = await archiveOf(...series(), minutes('2018-12-10'));
    expect(summaryText(archive)).toBe('1 organisation, 1 body, 10 meetings from 2018 to 2019, 4 members');
    expect(archive.doubts).toEqual([]);
  });

  it('lists a doubtful wording once, with the most frequent first, until it is dismissed', async () => {
    const decided = (at: number, text: string, confidence: number) =>
      item(at, `Matter ${at}`, { decisions: [decision(at, text, { confidence, outcome: 'adopted' })] });
    const archive = await archiveOf(
      ...months(2019, 4).map((date, i) =>
        minutes(date, {
          items: [
            decided(1, 'The hedge stays.', i < 3 ? 0.4 : 0.9),
            decided(2, `Permission ${i} granted to ${board[i]}.`, 0.4),
            decided(3, 'The gate stays.', i < 2 ? 0.4 : 0.9),
          ],
        }),
      ),
    );
    expect(archive.recurringDoubts).toMatchObject([
      { fact: 'i2.d1', places: 4 },
      { fact: 'i1.d1', places: 3 },
    ]);
    expect(checkUpText(archive, { store: 'store' })).toContain('is in doubt in 4 places in 4 meetings');
    await dismiss(archive.store, archive.recurringDoubts[0]?.id ?? '');
    expect((await archive.check()).recurringDoubts).toEqual(archive.recurringDoubts.slice(1));
  });

  it('names an unknown organization in all its bodies at once', async () => {
    const committee = ['2019-02-20', '2019-04-20', '2019-06-20'].map((date) =>
      minutes(date, { organization: null, body: 'Finance Committee' }),
    );
    const archive = await archiveOf(...series({ organization: null }), ...committee);
    expect(archive.doubts).toMatchObject([{ kind: 'unknown-organization', meetings: 12 }]);
    for (const answer of [undefined, 'NAME', '…']) expect(() => archive.settlement(answer)).toThrow(/name/);
    expect(await archive.settle('Elm Park Trust')).toMatchObject({ organizations: 1, bodies: 2, doubts: [] });
    expect(rowsOf(archive.file, 'SELECT DISTINCT organization FROM bodies')).toEqual([
      { organization: 'Elm Park Trust' },
    ]);
  });

  it('names an unnamed body', async () => {
    const archive = await archiveOf(...series({ body: null }));
    expect(archive.doubts).toMatchObject([{ kind: 'unnamed-body', meetings: 9 }]);
    expect((await archive.settle('Trustees')).doubts).toEqual([]);
    expect(rowsOf(archive.file, 'SELECT name FROM bodies')).toEqual([{ name: 'Trustees' }]);
  });

  it('merges a body that changed its name', async () => {
    const earlier = months(2018, 12).map((date) => minutes(date, { body: 'Management Committee' }));
    const archive = await archiveOf(...earlier, ...series({ body: 'Executive Council' }));
    expect(archive.doubts).toMatchObject([{ kind: 'duplicate-body', meetings: 9 }]);
    expect(await archive.settle()).toMatchObject({ bodies: 1, doubts: [] });
  });

  it('offers two names as one body if the members stay when the name changes, although they change over the years', async () => {
    const others = listed('Finn Oakes', 'Gwen Lowe', 'Hugo Stern', 'Ivy Brook');
    const body = 'Management Committee';
    const earlier = months(2018, 12).map((date, at) => minutes(date, { body, ...(at < 8 && { attendance: others }) }));
    expect((await archiveOf(...earlier, ...series({ body: 'Executive Council' }))).doubts).toMatchObject([
      { kind: 'duplicate-body', names: [body, 'Executive Council'] },
    ]);
  });

  it.each([
    ['05', 1],
    ['11', 0],
  ])('offers two names as one body if they follow each other in one month of each year: %s', async (month, offers) => {
    const yearly = (body: string, ...dates: string[]) => dates.map((date) => minutes(date, { body, attendance: [] }));
    const { doubts } = await archiveOf(
      ...yearly('Annual Meeting', '2011-05-10', '2012-05-12', '2013-05-09'),
      ...yearly('Owners Forum', `2014-${month}-11`, `2015-${month}-14`),
    );
    expect(doubts.filter(({ kind }) => kind === 'duplicate-body')).toHaveLength(offers);
  });

  it('asks for a date that is missing, inferred, contradicted or far from the others', async () => {
    const cases = [
      ['missing-date', minutes(null)],
      ['inferred-dates', minutes(null, { name: 'board-2019-10-10' })],
      ['doubtful-date', minutes('2019-10-24', { name: 'board-2019-10-10' })],
      ['doubtful-date', minutes('1991-10-10', { name: 'autumn' })],
    ] as const;
    for (const [kind, record] of cases) {
      const archive = await archiveOf(...series(), record);
      expect(archive.doubts).toMatchObject([{ kind, documents: [{ id: record.id }] }]);
      const answer = kind === 'inferred-dates' ? undefined : '2019-10-10';
      expect(archive.settlement(answer).dates).toEqual([{ id: record.id, date: '2019-10-10', needsCorrection: false }]);
      expect(() => archive.settlement('2019-02-30')).toThrow(/answer/);
    }
  });

  it('reports two documents of one day that both count', async () => {
    const business = (name: string, ...titles: string[]) =>
      minutes('2019-10-10', {
        name,
        items: titles.map((title, at) => item(at + 1, title, { sections: [section(title)] })),
      });
    const pair = [business('one', 'Pond dredging', 'New gate'), business('two', 'Annual fair', 'Insurance claim')];
    const archive = await archiveOf(...series(), ...pair);
    expect(archive.doubts).toMatchObject([{ kind: 'same-day', dates: ['2019-10-10'] }]);
    expect(() => archive.settlement('2019-10-10')).toThrow(/Dismiss/);
  });

  const sameDay = (name: string, titles: string[], more = (record: MinutesRecord) => record) =>
    more(
      minutes('2019-10-10', {
        name,
        items: titles.map((title, at) => item(at + 1, title, { sections: [section(title)] })),
      }),
    );
  const inFolder = (folder: string) => (record: MinutesRecord) => ({
    ...record,
    file: { ...record.file, name: 'Minutes.pdf', path: `${folder}/Minutes.pdf` },
  });

  it('shows the folders of two files of one name, and counts one meeting while the answer is that one is a copy', async () => {
    const archive = await archiveOf(
      ...series(),
      sameDay('one', ['Pond dredging', 'New gate'], inFolder('signed')),
      sameDay('two', ['Annual fair', 'Insurance claim'], inFolder('old')),
    );
    const text = checkUpText(archive, { store: 'store' });
    expect(text).toMatch(/(signed|old)\/Minutes.pdf and (signed|old)\/Minutes.pdf both count/);
    expect(text).toContain(`If one is a copy: minutebook check-up settle ${archive.doubt().id} yes`);
    expect(archive.meetings).toBe(11);
    expect(await archive.settle('Yes')).toMatchObject({ doubts: [], meetings: 10 });
    expect(rowsOf(archive.file, 'SELECT version_reason FROM meetings WHERE superseded_by NOT NULL')).toEqual([
      { version_reason: 'a user says that it is a copy' },
    ]);
    await undoEdit(archive.store, 'copy');
    expect(await archive.check()).toMatchObject({ doubts: [{ kind: 'same-day' }], meetings: 11 });
  });

  it.each([
    [11, 'en', 'One Hundred and Forty-Second Meeting', 'One Hundred and Forty-Third Meeting'],
    [11, 'en', 'Fortieth Meeting', 'Forty-First Meeting'],
    [11, 'en', 'Thirty-First Meeting', 'Forty-First Meeting'],
    [11, 'de', 'Vierzigste Sitzung', 'Einundvierzigste Sitzung'],
    [11, 'da', 'Det fyrretyvende møde', 'Det enogfyrretyvende møde'],
    [11, 'fr', 'Quarantième séance', 'Quarante et unième séance'],
    [11, 'de', 'Protokoll über die dritte Sitzung', 'Protokoll über die vierte Sitzung'],
    [11, 'pt', 'Ata da Terceira Reunião Ordinária', 'Ata da Quarta Reunião Ordinária'],
    [10, 'en', 'Forty-Second Meeting', 'Forty-Second Meeting, continued'],
    [10, 'de', 'Vierzigste Sitzung', 'Anlage zur vierzigsten Sitzung'],
    [10, 'en', 'Fortieth Meeting, Part One', 'Fortieth Meeting, Part Two'],
  ])('counts %i meetings if two titles of one day in %s are "%s" and "%s"', async (meetings, language, one, other) => {
    const titled = (title: string) => (own: MinutesRecord) => ({
      ...own,
      language,
      meeting: { ...own.meeting, title },
    });
    const day = [sameDay('one', ['Pond', 'New gate'], titled(one)), sameDay('two', ['Annual fair'], titled(other))];
    const doubts = meetings === 11 ? [{ kind: 'same-day' }] : [];
    expect(await archiveOf(...series(), ...day)).toMatchObject({ meetings, doubts });
  });

  it('asks about copies, then dates, then people', async () => {
    const archive = await archiveOf(
      ...series(),
      ...months(2020, 3).map((date) => minutes(date, { body: 'Boards' })),
      minutes('2019-11-10', { attendance: listed(...board.with(1, 'Boris Plume')) }),
      minutes(null),
      sameDay('one', ['Pond dredging', 'New gate']),
      sameDay('two', ['Annual fair', 'Insurance claim']),
    );
    const kinds = inAskingOrder(archive).map(({ kind }) => kind);
    expect(kinds.slice(0, 3)).toEqual(['same-day', 'missing-date', 'duplicate-person']);
  });

  it('counts doubts about wording apart, leaves out those of papers, and dismisses them together', async () => {
    const unsure = (...titles: string[]) => titles.map((title, at) => item(at + 1, title, { confidence: 0.3 }));
    const statutes = [1, 2, 3].map((at) =>
      minutes(null, {
        name: `statute-${at}`,
        attendance: [],
        items: unsure('Purpose of the trust'),
        more: { documentKind: 'other' },
      }),
    );
    const archive = await archiveOf(
      ...series({ items: unsure('Any other business', 'Date of the next meeting') }),
      ...statutes,
    );
    expect(archive.recurringDoubts.map(({ text }) => text).sort()).toEqual([
      'Any other business',
      'Date of the next meeting',
    ]);
    const open = (...dismissed: string[]) => reading(archive.file, (db) => countOpenQuestions(db, new Set(dismissed)));
    expect(open()).toMatchObject({ doubts: 2, wordings: 2 });
    const id = archive.recurringDoubts[0]?.id ?? '';
    expect(reading(archive.file, (db) => idsToDismiss(db, id, true))).toEqual([id]);
    const ids = reading(archive.file, (db) => idsToDismiss(db, id, false, true));
    expect(open(...ids)).toMatchObject({ doubts: 0, wordings: 0 });
    expect(checkUpText(archive, { store: 'store' })).toContain(`check-up dismiss ${id} --all-wordings`);
    expect(() => reading(archive.file, (db) => idsToDismiss(db, 'other', false, true))).toThrow(/id of one of them/);
  });

  it('reports a gap until it is dismissed, but no summer recess', async () => {
    const dates = [...months(2018, 12).toSpliced(6, 2), ...months(2020, 6)];
    const archive = await archiveOf(...dates.map((date) => minutes(date)));
    expect(archive.doubts).toMatchObject([{ kind: 'gap', dates: ['2018-12-10', '2020-01-10'], meetings: 12 }]);
    await dismiss(archive.store, archive.doubt().id);
    expect((await archive.check()).doubts).toEqual([]);
    expect((await archive.check(true)).doubts).toMatchObject([{ kind: 'gap', dismissed: true }]);
  });

  it('asks once about many gaps, which can be dismissed one by one or together', async () => {
    const archive = await archiveOf(
      ...[2010, 2012, 2014, 2016, 2018, 2020, 2022].flatMap((year) => months(year, 6).map((date) => minutes(date))),
    );
    expect(archive.doubts.map(({ kind, similar }) => [kind, similar?.length])).toEqual([['gap', 5]]);
    const { id } = archive.doubt();
    await dismiss(archive.store, id);
    expect((await archive.check()).doubts.map(({ similar }) => similar?.length)).toEqual([4]);
    for (const each of reading(archive.file, (db) => idsToDismiss(db, id, true))) await dismiss(archive.store, each);
    expect((await archive.check()).doubts).toEqual([]);
  });

  it('lists few doubts, those with the widest effect first', async () => {
    const undated = ['a', 'b', 'c', 'd'].map((name) =>
      minutes(null, { name, organization: null, items: [item(1, name)] }),
    );
    const { doubts, moreDoubts } = await archiveOf(...series({ organization: null }), ...undated);
    expect(doubts.map(({ kind }) => kind)).toEqual(['unknown-organization', 'missing-date', 'missing-date']);
    expect(moreDoubts).toBe(2);
  });
});

describe('the check-up in the terminal', () => {
  it('keeps the text of a document out of its commands and away from the terminal', async () => {
    const checkUp = await archiveOf(...series({ organization: null }));
    const textOf = (name: string) => {
      const doubts = [
        {
          ...checkUp.doubt(),
          kind: 'inferred-organization' as const,
          action: 'name' as const,
          names: [name],
          suggestions: [name],
        },
      ];
      return checkUpText({ ...checkUp, doubts }, { store: 'my store' });
    };
    expect(textOf("St. Olaf's Sogneråd")).toMatch(/settle \w+ "St\. Olaf's Sogneråd" --store ['"]my store['"]\n/);
    for (const name of [
      'A$(b)',
      'A`b`',
      'A%B%',
      'A!',
      'A" b',
      'A” b',
      'A&b',
      '--store=b',
      'A\nb',
      'A\u001b[2J\u202e',
    ]) {
      expect(textOf(name)).toMatch(/settle \w+ "NAME" --store/);
      expect(textOf(name)).not.toMatch(/\u202e|\[2J|A\nb/);
    }
  });
});

describe('the check-up after an import', () => {
  it('equals that of the catalogue, and leaves a large store unread', async () => {
    const { store, check } = await archiveOf(...series({ organization: null }));
    const onProgress = () => undefined;
    vi.stubEnv('XDG_CACHE_HOME', testFolder());
    expect(await updatedCheckUp(store, 9, onProgress)).toEqual(await check());
    expect(await updatedCheckUp({ ...store, get: () => Promise.reject(new Error('read')) }, 8, onProgress)).toBeNull();
  });

  it('is left out if it fails', async () => {
    const address = path.join(testFolder(), 'gone');
    expect(
      await checkUpAfterImport({ store: deferredStore(address), address }, [], new AbortController().signal),
    ).toBeNull();
  });
});
