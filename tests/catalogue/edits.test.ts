import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { appendEdit, readEdits } from '#catalogue/links/edits/repository.ts';
import { undoEdit } from '#catalogue/links/edits/undo.ts';
import { purgeCatalogue } from '#catalogue/purge.ts';
import { dumped, rowsOf } from './archive.ts';
import { archiveOf } from './edited-archive.ts';
import { inventedRecord, item, person, type Said, section, storeOf } from './invented.ts';

const attended = (name: string, who: string, body = 'Byrådet'): Said => ({ name, body, attendance: [person(1, who)] });
const mergeCouncils = { subject: 'body', action: 'merge', targets: ['Byrådet', 'Sognerådet'] } as const;

describe('edits of bodies', () => {
  it('keep the spellings of a volume apart if they were edited apart', async () => {
    const file = { ...inventedRecord({ name: 'volume' }).file, part: { firstPage: 1, lastPage: 1 } };
    const loose = ['Sogneraadet', 'Elm Sogneraad'].map((body, at) => ({ name: `${at}`, body, date: `1940-01-1${at}` }));
    const bound = loose.map((said) => ({ ...said, more: { file } }));
    const archive = await archiveOf(...loose);
    await archive.edit({ subject: 'body', action: 'rename', targets: ['Elm Sogneraad'], name: 'Elm' });
    for (const said of bound) await archive.put(said);
    expect(await archive.list('body')).toEqual(['Elm: v', 'Sogneraadet: v']);
    expect(await (await archiveOf(...bound)).list('body')).toHaveLength(1);
  });

  it('survive imports, re-extraction and the removal of their documents', async () => {
    const archive = await archiveOf({ name: 'a' }, { name: 'b', body: 'Sognerådet' });
    await archive.edit(mergeCouncils);
    await archive.edit({ subject: 'body', action: 'rename', targets: ['Byrådet'], name: 'Rådet' });
    await archive.put({ name: 'c', body: 'Sognerådet' });
    await archive.put({ name: 'a', organization: 'Ny Klithede', body: 'Kommunalbestyrelsen' });
    expect(await archive.list('body')).toEqual(['Rådet: abc']);
    await archive.remove('b');
    expect(await archive.list('body')).toEqual(['Rådet: ac']);
  });

  it('do not follow a document that is corrected to another body', async () => {
    const archive = await archiveOf({ name: 'a' }, { name: 'b', body: 'Sognerådet' }, { name: 'c', body: 'Havnen' });
    await archive.edit(mergeCouncils);
    await archive.put({ name: 'b', body: 'Havnen' });
    expect(await archive.list('body')).toEqual(['Byrådet: a', 'Havnen: bc']);
  });

  it('split by spelling or document, and can be undone', async () => {
    const archive = await archiveOf({ name: 'a' }, { name: 'b' }, { name: 'c', body: 'Byråd' });
    await archive.edit({ subject: 'body', action: 'split', targets: ['Byrådet'], parts: ['byråd'] });
    await archive.edit({ subject: 'body', action: 'split', targets: ['Byrådet'], parts: ['b.pdf'], name: 'Udvalget' });
    await archive.put({ name: 'd', body: 'Byråd' });
    await archive.put({ name: 'e' });
    expect(await archive.list('body')).toEqual(['Byråd: cd', 'Byrådet: ae', 'Udvalget: b']);
    await appendEdit(archive.store, { subject: 'body', action: 'undo', targets: [] });
    expect(await archive.list('body')).toEqual(['Byråd: cd', 'Byrådet: abe']);
  });

  it('refuse unclear requests', async () => {
    const { edit } = await archiveOf({ name: 'a' }, { name: 'b', organization: 'Havby' });
    const targets = ['havby/byraadet'];
    await expect(edit(mergeCouncils)).rejects.toThrow(/Use an id: havby\/byraadet, klithede/);
    await expect(edit({ ...mergeCouncils, targets })).rejects.toThrow(/already one body/);
    await expect(edit({ subject: 'body', action: 'rename', targets, name: ' ' })).rejects.toThrow(/needs a letter/);
    await expect(edit({ subject: 'body', action: 'split', targets, parts: ['a.pdf'] })).rejects.toThrow(/No spelling/);
    await expect(edit({ subject: 'body', action: 'split', targets, parts: ['b.pdf'] })).rejects.toThrow(/Use rename/);
  });
});

describe('edits of people', () => {
  it('merge, split and rename, including unlinked entries and later imports', async () => {
    const archive = await archiveOf(
      attended('a', 'Anna Holm'),
      attended('b', 'Anna Lind'),
      attended('c', 'Holm'),
      attended('d', 'Anna Holm'),
    );
    await archive.edit({ subject: 'person', action: 'merge', targets: ['Anna Lind', 'Anna Holm', 'Holm'] });
    await archive.edit({ subject: 'person', action: 'split', targets: ['Anna Lind'], parts: ['d.pdf'] });
    await archive.edit({ subject: 'person', action: 'rename', targets: ['Anna Holm'], name: 'Anna Holm Sr.' });
    await archive.put({ ...attended('e', 'Anna Holm'), body: 'Byråd' });
    expect(await archive.list('person')).toEqual(['Anna Holm Sr.: d', 'Anna Lind: abce']);
  });

  it('link one person across bodies', async () => {
    const { edit, file } = await archiveOf(
      attended('a', 'Anna Holm'),
      attended('b', 'Anna Lind', 'Havnen'),
      attended('c', 'Anna Dam', 'Skolen'),
    );
    await edit({ subject: 'person', action: 'merge', targets: ['Holm', 'Lind'] });
    await edit({ subject: 'person', action: 'merge', targets: ['Lind', 'Dam'] });
    expect(rowsOf(file, 'SELECT DISTINCT across FROM people')).toEqual([{ across: 'merged:2' }]);
  });
});

describe('stored edits', () => {
  it('are stored and undone once when a request comes twice', async () => {
    const store = await storeOf();
    const rename = (name: string) => appendEdit(store, { subject: 'body', action: 'rename', targets: [], name });
    await rename('a');
    await Promise.all([rename('b'), rename('b')]);
    await rename('b');
    await Promise.allSettled([undoEdit(store, 'body', 2), undoEdit(store, 'body', 2)]);
    expect(await readEdits(store)).toMatchObject([{ name: 'a' }]);
    await rename('b');
    expect(await readEdits(store)).toMatchObject([{ name: 'a' }, { name: 'b' }]);
  });

  it('are all kept when written at once', async () => {
    const store = await storeOf();
    await Promise.all(
      ['a', 'b'].map((name) => appendEdit(store, { subject: 'body', action: 'rename', targets: [], name })),
    );
    expect((await readEdits(store)).map((edit) => edit.subject === 'body' && edit.name).sort()).toEqual(['a', 'b']);
  });

  it.each([
    ['{"formatVersion":8}', 'upgrade_required'],
    ['{', 'store_corrupt'],
  ])('report %s as %s', async (text, code) => {
    const store = await storeOf();
    await store.putIfAbsent('links/000001.json', Buffer.from(text));
    await expect(readEdits(store)).rejects.toMatchObject({ code });
  });
});

it('keeps no word or name of a removed document in the catalogue or the edits', async () => {
  const text = section('Mr. Tom Zyxreed of Zyxcorp Inc. lives on Zyxmill Road.');
  const archive = await archiveOf(attended('a', 'Anna Holm'), {
    ...attended('zyxfile', 'Ada Zyxfinch', 'Zyxboard'),
    language: 'en',
    organization: 'Zyxtown',
    items: [item(1, 'Zyxpaving', { caseNumber: 'zyx-24', sections: [text] })],
  });
  await archive.edit({ subject: 'body', action: 'merge', targets: ['Zyxboard', 'Byrådet'] });
  await archive.edit({ subject: 'person', action: 'merge', targets: ['Zyxfinch', 'Holm'] });
  expect(await archive.list('person')).toEqual(['Ada Zyxfinch: az']);
  await archive.remove('zyxfile');
  expect(await archive.list('person')).toEqual(['Anna Holm: a']);
  expect(dumped(archive.file).join() + JSON.stringify(await readEdits(archive.store))).not.toMatch(/zyx/i);
  await purgeCatalogue(archive.store, archive.file, []);
  expect(/zyx/i.test(readFileSync(archive.file, 'latin1'))).toBe(false);
});
