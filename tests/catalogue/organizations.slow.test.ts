// A user's answer to "Whose minutes are these?": what it changes now, and for later deliveries.
import { describe, expect, it } from 'vitest';
import {
  type Answer,
  checkedDefaults,
  type Defaults,
  editForAnswer,
  editForSeries,
  seriesOf,
} from '#catalogue/links/edits/organization-requests.ts';
import { listProposals } from '#catalogue/links/edits/proposals.ts';
import { appendEdit, readEdits } from '#catalogue/links/edits/repository.ts';
import { undoEdit } from '#catalogue/links/edits/undo.ts';
import { search } from '#catalogue/search/search.ts';
import { saveDefaults } from '#operations/defaults.ts';
import { reading } from './archive.ts';
import { board, lines, strangers } from './club.ts';
import { archiveOf } from './edited-archive.ts';
import { decision, item, person, type Said, sha256 } from './invented.ts';

type Archive = Awaited<ReturnType<typeof archiveOf>>;

const listed = (names: readonly string[]) => names.map((name, at) => person(at + 1, name));
/** One meeting a month for each letter. */
const minutes = (letters: string, more: Partial<Said> = {}): Said[] =>
  Array.from(letters, (name) => ({
    name,
    language: 'en',
    organization: null,
    body: null,
    date: new Date(Date.UTC(2020, name.charCodeAt(0) - 97, 10)).toISOString().slice(0, 10),
    attendance: listed(board),
    ...more,
  }));
const paying = (value: number, currency: string | null): Partial<Said> => {
  const amounts = [{ value, currency, verbatim: `$${value}`, kind: 'expenditure' as const }];
  return {
    items: [item(1, `Bill ${value}`, { decisions: [decision(1, `Pay $${value}.`, { outcome: 'adopted', amounts })] })],
  };
};
const elm = { organization: 'Elm Park Owners', body: 'Board' };
const oak = { organization: 'Oak Rowing Club', body: 'Committee', attendance: listed(strangers) };

async function proposed({ store, file }: Archive) {
  const edits = await readEdits(store);
  return reading(file, (db) => listProposals(db, edits));
}
async function answer(archive: Archive, given: Partial<Answer>) {
  const proposals = (await proposed(archive)).slice(0, 1).map(({ id }) => id);
  const edits = await readEdits(archive.store);
  await appendEdit(
    archive.store,
    reading(archive.file, (db) => editForAnswer(db, { proposals, ...given }, edits)),
  );
}
async function deliver(archive: Archive, ...meetings: Said[]) {
  for (const meeting of meetings) await archive.put(meeting);
}
/** Also checks that a rebuild gives the same. */
async function filing(archive: Archive) {
  await archive.list('body');
  return lines(
    archive.file,
    `SELECT b.organization, b.name, group_concat(char(96 + substr(m.date, 6, 2)), '' ORDER BY m.date)
      FROM meetings m LEFT JOIN bodies b ON b.id = m.body_id GROUP BY b.id ORDER BY 3`,
  );
}

it('proposes what the minutes print, and confirming that changes no id', async () => {
  const archive = await archiveOf(...minutes('abc', { ...elm, ...paying(40, 'CAD') }));
  const ids = () => lines(archive.file, 'SELECT id FROM bodies UNION SELECT id FROM people');
  const before = ids();
  expect(await proposed(archive)).toMatchObject([{ ...elm, currency: 'CAD', meetings: 3, confirmed: false }]);
  await answer(archive, elm);
  expect(await filing(archive)).toEqual(['Elm Park Owners | Board | abc']);
  expect(await proposed(archive)).toMatchObject([{ confirmed: true }]);
  expect(ids()).toEqual(before);
});

it('takes the meetings of the board out of the annual meeting, and can be undone', async () => {
  const archive = await archiveOf(...minutes('abcd'), ...minutes('ef', { body: 'Annual Meeting' }));
  const before = await filing(archive);
  await answer(archive, elm);
  expect(await filing(archive)).toEqual(['Elm Park Owners | Board | abcd', 'Elm Park Owners | Annual Meeting | ef']);
  await undoEdit(archive.store, 'organization');
  expect(await filing(archive)).toEqual(before);
});

it('holds for later deliveries, except those that name another body or organization', async () => {
  const archive = await archiveOf(...minutes('abc'));
  await answer(archive, elm);
  await deliver(
    archive,
    ...minutes('d'),
    ...minutes('e', { attendance: [] }),
    ...minutes('f', { body: 'Finance Committee' }),
    ...minutes('gh', oak),
  );
  expect(await filing(archive)).toEqual([
    'Elm Park Owners | Board | abcde',
    'Elm Park Owners | Finance Committee | f',
    'Oak Rowing Club | Committee | gh',
  ]);
});

it('makes one body, with one set of people, of two that get the same name', async () => {
  const archive = await archiveOf(...minutes('ace', elm), ...minutes('bdf', { ...elm, body: 'Management Committee' }));
  const bodies = (await proposed(archive)).flatMap((each) => each.bodies).map(({ id }) => ({ id, name: 'Trustees' }));
  expect(bodies).toHaveLength(2);
  await answer(archive, { bodies });
  await deliver(archive, ...minutes('g', elm));
  expect(await filing(archive)).toEqual(['Elm Park Owners | Trustees | abcdefg']);
  expect(await archive.list('person')).toHaveLength(board.length);
});

it('gives the currency only to sums without one', async () => {
  const archive = await archiveOf(...minutes('a', paying(100, null)), ...minutes('b', paying(20, 'USD')));
  await answer(archive, { ...elm, currency: ' usd' });
  await deliver(archive, ...minutes('c', paying(3, null)), ...minutes('d', paying(7, 'EUR')));
  await filing(archive);
  expect(lines(archive.file, 'SELECT currency, total FROM expenditure_totals ORDER BY 1')).toEqual([
    'EUR | 7',
    'USD | 123',
  ]);
});

it('does not give the currency to a sum whose sign it does not use', async () => {
  const archive = await archiveOf(...minutes('a', paying(900, null)), ...minutes('b', paying(20, 'GBP')));
  await answer(archive, { ...elm, currency: 'GBP' });
  await filing(archive);
  expect(lines(archive.file, 'SELECT currency, value FROM amounts ORDER BY 2')).toEqual(['GBP | 20', 'null | 900']);
});

it('keeps the deliveries of two organizations apart, and saves a repeated one once', async () => {
  const archive = await archiveOf(...minutes('abc'));
  const save = (letters: string, { organization, body }: typeof elm) =>
    saveDefaults(
      archive.store,
      { organization, body },
      { catalogue: archive.file, files: new Set(Array.from(letters, sha256)) },
    );
  expect([await save('abc', elm), await save('abc', elm)]).toEqual([true, false]);
  await deliver(archive, ...minutes('de', { attendance: oak.attendance }));
  await save('de', oak);
  await deliver(archive, ...minutes('f'), ...minutes('g', { attendance: oak.attendance }));
  expect(await filing(archive)).toEqual(['Elm Park Owners | Board | abcf', 'Oak Rowing Club | Committee | deg']);
});

it('files a series, with its later meetings, under another body', async () => {
  const misnamed = { ...elm, body: 'Annual Meeting' };
  const archive = await archiveOf(
    ...minutes('abc', misnamed),
    ...minutes('de', { ...oak, organization: elm.organization }),
  );
  const others = reading(archive.file, (db) => seriesOf(db, sha256('a')));
  expect(others).toEqual([sha256('b'), sha256('c')]);
  await appendEdit(
    archive.store,
    reading(archive.file, (db) => editForSeries(db, [sha256('a'), ...others], 'Board')),
  );
  await deliver(archive, ...minutes('f', misnamed));
  expect(await filing(archive)).toEqual(['Elm Park Owners | Board | abcf', 'Elm Park Owners | Committee | de']);
});

describe('a confirmed organization', () => {
  const give = (archive: Archive, defaults: Defaults, letters?: string) =>
    saveDefaults(archive.store, defaults, {
      catalogue: archive.file,
      ...(letters && { files: new Set(Array.from(letters, sha256)) }),
    });
  const rename = { subject: 'body', action: 'rename', targets: ['Board'], name: 'Trustees' } as const;
  const confirmBodies = async (archive: Archive, given: Partial<Answer> = {}) =>
    answer(archive, { bodies: (await proposed(archive)).flatMap((each) => each.bodies), ...given });

  it('keeps later names when only the currency is given, or a delivery repeats the first answer', async () => {
    const archive = await archiveOf(...minutes('a'));
    await give(archive, elm, 'a');
    await archive.edit({ ...rename, organization: 'Elm Park Trust' });
    await give(archive, { currency: 'USD' });
    await deliver(archive, ...minutes('b'));
    await give(archive, elm, 'b');
    expect(await filing(archive)).toEqual(['Elm Park Trust | Trustees | ab']);
    expect(await proposed(archive)).toMatchObject([
      { organization: 'Elm Park Trust', body: 'Trustees', currency: 'USD' },
    ]);
    await give(archive, elm);
    expect(await filing(archive)).toEqual(['Elm Park Owners | Board | ab']);
  });

  it('does not take in a neighbour that is delivered alone under its name', async () => {
    const archive = await archiveOf(...minutes('a', elm), ...minutes('b', oak));
    await give(archive, { organization: elm.organization }, 'ab');
    await deliver(archive, ...minutes('c', oak));
    await give(archive, { organization: elm.organization }, 'c');
    expect(await filing(archive)).toEqual(['Elm Park Owners | Board | a', 'Oak Rowing Club | Committee | bc']);
  });

  it('keeps the files that followed it when a second one is confirmed', async () => {
    const archive = await archiveOf(...minutes('ab'));
    await give(archive, elm, 'ab');
    await deliver(archive, ...minutes('c', { attendance: [] }), ...minutes('d', oak));
    await give(archive, { organization: oak.organization }, 'd');
    expect(await filing(archive)).toEqual(['Elm Park Owners | Board | abc', 'Oak Rowing Club | Committee | d']);
  });

  it.each([[elm], [{ body: 'Board of Directors' }]])(
    'keeps its names and ids when others outnumber %j',
    async (printed) => {
      const archive = await archiveOf(...minutes('ab', printed));
      const state = () => lines(archive.file, 'SELECT id, scope, name FROM bodies');
      const before = state();
      await confirmBodies(archive, { organization: elm.organization });
      const body = printed.body === 'Board' ? 'Board of Directors' : 'Board';
      await deliver(archive, ...minutes('cdefg', { organization: 'Elm Park Owners Association', body }));
      expect(await filing(archive)).toEqual([`Elm Park Owners | ${printed.body} | abcdefg`]);
      expect(state()).toEqual(before);
    },
  );

  it('keeps two confirmed bodies apart when the linking joins them', async () => {
    const short = { ...elm, attendance: [] };
    const long = { ...short, body: 'Board of Directors' };
    const archive = await archiveOf(...minutes('ab', short), ...minutes('c', long));
    await confirmBodies(archive);
    await deliver(archive, ...minutes('d', elm), ...minutes('e', { ...elm, body: long.body }));
    expect(await filing(archive)).toEqual([
      'Elm Park Owners | Board | abd',
      'Elm Park Owners | Board of Directors | ce',
    ]);
  });

  it('shows the confirmed names in search results', async () => {
    const archive = await archiveOf(...minutes('a', { ...elm, items: [item(1, 'Weir')] }));
    const bodies = [{ id: 'elm-park-owners/board', name: 'Trustees' }];
    await answer(archive, { organization: 'Elm Park Trust', bodies });
    await filing(archive);
    expect(reading(archive.file, (db) => search(db, 'weir', {}, 10)).hits).toMatchObject([
      { organization: 'Elm Park Trust', body: 'Trustees' },
    ]);
  });
});

it('refuses an answer to a proposal that is out of date', async () => {
  const archive = await archiveOf(...minutes('ab', elm));
  await expect(answer(archive, { proposals: ['gone'] })).rejects.toMatchObject({ code: 'conflict' });
});

it.each([{ currency: '$' }, { currency: 'dollars' }, { body: ' ' }, { organization: '–' }])('refuses %j', (given) => {
  expect(() => checkedDefaults(given)).toThrow(expect.objectContaining({ code: 'bad_args' }));
});

describe('minutes that print no organization and no attendance', () => {
  const bare = minutes('bcd', { body: 'Board', attendance: [] });

  it('belong to the organization of their delivery', async () => {
    const archive = await archiveOf(
      ...minutes('a', { organization: 'Elm Park Owners Association', body: 'Annual Meeting' }),
      ...bare,
    );
    expect(await filing(archive)).toEqual([
      'Elm Park Owners Association | Annual Meeting | a',
      'Elm Park Owners Association | Board | bcd',
    ]);
  });

  it('stay apart where two organizations were delivered together', async () => {
    const archive = await archiveOf(
      ...minutes('efg', { ...elm, body: 'Annual Meeting' }),
      ...minutes('hij', oak),
      ...bare,
    );
    expect(await filing(archive)).toEqual(
      expect.arrayContaining(['Elm Park Owners | Annual Meeting | efg', 'Oak Rowing Club | Committee | hij']),
    );
    expect((await filing(archive)).filter((row) => row.includes('| Board |') && !row.startsWith('null'))).toEqual([]);
  });
});
