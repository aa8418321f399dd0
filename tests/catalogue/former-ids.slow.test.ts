import { describe, expect, it } from 'vitest';
import { checkUpOf } from '#catalogue/check-up/check-up.ts';
import { currentBodyId, currentPersonId } from '#catalogue/current-ids.ts';
import { peopleNamed } from '#catalogue/person-account.ts';
import { bodiesNamed } from '#catalogue/search/filters.ts';
import { reading, rowsOf, updated } from './archive.ts';
import { archiveOf } from './edited-archive.ts';
import { item, person, type Said } from './invented.ts';

/** Two members have one name, and "Reed" may be either of two others. */
const series = (said: Partial<Said>, months = [1, 2, 3, 4, 5]): Said[] =>
  months.map((month) => ({
    name: `${month}`,
    language: 'de',
    organization: 'Aldorf',
    date: `2020-0${month}-10`,
    items: [item(1, `Sache ${month}`)],
    attendance: [
      person(1, 'Ada Finch', { party: 'A' }),
      person(2, 'Ada Finch', { party: 'V' }),
      person(3, 'Boris Plum'),
      person(4, 'Eva Stolt'),
      ...(month % 2 === 0 ? ['Reed'] : ['Cora Reed', 'Dirk Reed']).map((name, at) => person(at + 5, name)),
    ],
    ...said,
  }));

const idsIn = (file: string, table: string) =>
  rowsOf(file, `SELECT id FROM ${table} ORDER BY id`).map(({ id }) => String(id));

const inflected = (genitive: string, body: string, said: Partial<Said> = {}) =>
  [series({ ...said, body: genitive }), series({ ...said, body })] as const;

describe.each([
  ['a German genitive', ...inflected('Ortsrates', 'Ortsrat')],
  ['a genitive before other words', ...inflected('Ausschusses für Bau', 'Ausschuss für Bau')],
  ['a Finnish genitive', ...inflected('Kunnanhallituksen', 'Kunnanhallitus', { language: 'fi' })],
  ['a genitive and no organisation', ...inflected('Ortsrates', 'Ortsrat', { organization: null })],
  ['the longer of two spellings', series({ language: 'da' }), series({ language: 'da', body: 'Byråd' }, [3, 5])],
  ['a street', series({ organization: 'City of Elm 100 E. Main' }), series({ organization: 'City of Elm' }, [1, 3, 5])],
])('a body whose id had %s', (_, before, after) => {
  async function archiveToChange() {
    const archive = await archiveOf(...before);
    const [body = ''] = idsIn(archive.file, 'bodies');
    async function change() {
      for (const said of after) await archive.put(said);
      await updated(archive.store, archive.file);
      expect(idsIn(archive.file, 'bodies')).not.toContain(body);
    }
    return { ...archive, body, change };
  }
  const renamed = "SELECT DISTINCT a.party FROM people p JOIN attendance a ON a.person = p.id WHERE p.name = 'Ada Dam'";

  it('is found by that id, as are its people', async () => {
    const { file, body, change } = await archiveToChange();
    const people = idsIn(file, 'people');
    expect(people).toHaveLength(7);
    await change();
    expect(reading(file, (db) => bodiesNamed(db, body))).toEqual(idsIn(file, 'bodies'));
    const found = reading(file, (db) => people.flatMap((id) => peopleNamed(db, id).people));
    expect(found.map(({ id }) => id)).toEqual(idsIn(file, 'people'));
  });

  it.each(['before', 'after'])('follows edits that give that id %s the change', async (when) => {
    const { file, body, change, edit, list } = await archiveToChange();
    if (when === 'after') await change();
    await edit({ subject: 'body', action: 'rename', targets: [body], name: 'Rat' });
    await edit({ subject: 'person', action: 'rename', targets: [`${body}/ada-finch-v`], name: 'Ada Dam' });
    if (when === 'before') await change();
    expect(await list('body')).toEqual(['Rat: 12345']);
    expect(rowsOf(file, renamed)).toEqual([{ party: 'V' }]);
  });

  it('keeps its doubts dismissed', async () => {
    const { file, change } = await archiveToChange();
    const doubts = (...dismissed: string[]) => reading(file, (db) => checkUpOf(db, new Set(dismissed)).doubts);
    const ids = doubts().map(({ id }) => id);
    await change();
    expect(doubts('another').map(({ kind }) => kind)).toContain('ambiguous-name');
    expect(doubts(...ids)).toEqual([]);
  });
});

it('takes no id of another organisation, body or person for a former one', async () => {
  const { file } = await archiveOf(...series({ body: 'Ortsrat' }));
  const ids = ['bedorf/ortsrates', 'aldorf/ortsbeirates', 'aldorf/ortsrat.2', '-/ortsrates/0123456789ab', '/'];
  expect(reading(file, (db) => ids.map((id) => currentBodyId(db, id)))).toEqual(ids);
  expect(reading(file, (db) => currentPersonId(db, 'aldorf/ortsrates/ada-finch'))).toBeNull();
});
