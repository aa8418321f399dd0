import { hash } from 'node:crypto';
import fs from 'node:fs';
import { Ajv2020 } from 'ajv/dist/2020.js';
import { afterAll, describe, expect, it } from 'vitest';
import { parseBagField } from '#exports/bagit/bag-info.ts';
import { everything } from '#exports/selection/filter.ts';
import { appendInput } from '#pipeline/store/edits/repository.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import type { Issue } from '#schemas/codes.ts';
import { type Exported, exported, removeFolders } from '../exporting.ts';
import { idOf, inventedRecord, item, version } from '../invented.ts';
import { frozenStore, hostileNames, rowsOf, storeWith } from './stores.ts';

afterAll(removeFolders);

const names = ({ files }: Exported, pattern: RegExp) => [...files.keys()].filter((name) => pattern.test(name)).sort();
const originals = (bag: Exported) => names(bag, /^data\/objects\//);
const rowOf = (bag: Exported, name: string) => rowsOf(bag).find((row) => row.original_filename?.[0] === name) ?? {};

describe.each([
  ['0.1.0', 5, 4],
  ['0.2.0', 3, 3],
  ['0.3.0', 2, 3],
])('the bag of a store of release %s', (release, files, documents) => {
  it('has every original once, described in metadata.csv, and the text of every record', async () => {
    const store = await frozenStore(release);
    const bag = await exported(store, 'bagit');
    expect(bag.summary).toMatchObject({ files, documents, passed: 0 });
    const stored = (await Array.fromAsync(store.list('originals/'))).map(({ key }) => key);
    const copied = originals(bag).map((name) => keys.original(hash('sha256', bag.files.get(name) ?? '')));
    expect(copied.sort()).toEqual(stored);
    expect(
      rowsOf(bag)
        .flatMap((row) => row.filename)
        .sort(),
    ).toEqual(originals(bag));
    expect(bag.text('data/metadata/metadata.csv')).toMatch(/^filename,dc\.title,/);
    const records = names(bag, /meeting-\d+\.json$/);
    expect(records).toHaveLength(documents);
    for (const name of records)
      expect(hash('sha256', bag.text(name.replace(/json$/, 'txt')))).toBe(
        JSON.parse(bag.text(name)).extraction.textSha256,
      );
    expect((await exported(store, 'bagit')).files).toEqual(bag.files);
  });

  it('has the schemas that its files validate against', async () => {
    const bag = await exported(await frozenStore(release), 'bagit');
    const ajv = new Ajv2020({ validateFormats: false });
    for (const [schema, pattern] of Object.entries({
      'minutes-record': /meeting-\d+\.json$/,
      failure: /failure\.json$/,
      correction: /-(?:correction|boundary)\.json$/,
      profile: /\/profiles\//,
    }))
      for (const name of names(bag, pattern)) {
        const content = JSON.parse(bag.text(name));
        const definition = JSON.parse(bag.text(`data/metadata/schemas/${schema}.schema.json`));
        const validate = ajv.getSchema(definition.$id) ?? ajv.compile(definition);
        validate(schema === 'correction' ? content.data : content);
        expect(validate.errors, name).toBeNull();
      }
  });
});

describe('a bag', () => {
  it('has a volume with its meetings, inputs, options and link edits', async () => {
    const bag = await exported(await frozenStore('0.3.0'), 'bagit');
    const row = rowOf(bag, 'volume.pdf');
    expect(row).toMatchObject({
      filename: ['data/objects/2024/volume-1dd2ca44f113f260.pdf'],
      'dc.identifier': [expect.stringMatching(/^sha256:1dd2ca44/), 'A-12'],
      'dc.date': [expect.stringMatching(/^2024-\d\d-\d\d\/2024-\d\d-\d\d$/)],
      'dcterms.tableOfContents': [expect.stringMatching(/pages 1-1; .*pages 2-2$/)],
      original_path: ['2024/volume.pdf'],
      supplied_metadata: ['box: 7'],
    });
    expect(fs.readdirSync(`${bag.folder}/${row['dc.relation']}`)).toEqual([
      'input-000001-metadata.json',
      'input-000002-correction.json',
      'input-000003-correction.json',
      'meeting-0001.json',
      'meeting-0001.txt',
      'meeting-0002.json',
      'meeting-0002.txt',
    ]);
    expect(names(bag, /marsh.*input-000001-model\.json$|options\/62de0a2d\.json$/)).toHaveLength(2);
    expect(JSON.parse(bag.text('data/metadata/link-edits.json'))).toMatchObject([{ name: 'Full Council' }]);
  });

  it('has the whole volume if the filter selects one of its meetings, and nothing of other files', async () => {
    const store = await frozenStore('0.3.0');
    const last = rowOf(await exported(store, 'bagit'), 'volume.pdf')['dc.date']?.[0]?.slice(-10) ?? '';
    const bag = await exported(store, 'bagit', { filter: { ...everything, from: last, to: last } });
    expect(bag.summary).toMatchObject({ files: 1, documents: 2, passed: 1 });
    expect(names(bag, /marsh/)).toEqual([]);
    expect(names(bag, /link-edits/)).toHaveLength(1);
  });

  it('has the profiles of its records, unless they were erased', async () => {
    const store = await frozenStore('0.2.0');
    const bag = await exported(store, 'bagit');
    const used = names(bag, /meeting-\d+\.json$/).flatMap(
      (name) => JSON.parse(bag.text(name)).extraction.profile?.hash ?? [],
    );
    expect(used).not.toEqual([]);
    expect(names(bag, /\/profiles\//)).toEqual(
      [...new Set(used)].sort().map((one) => `data/metadata/profiles/${one}.json`),
    );
    for (const one of used) await store.delete(keys.profile(one));
    expect(names(await exported(store, 'bagit'), /\/profiles\//)).toEqual([]);
  });

  it('has a failed file with its failure, or says that a filter left it out', async () => {
    const store = await frozenStore('0.1.0');
    const bag = await exported(store, 'bagit');
    const row = rowOf(bag, 'broken.pdf');
    expect(row).toMatchObject({
      'dc.description': [expect.stringMatching(/^Extraction failed \(not_pdf\)/)],
      'dc.format': [],
    });
    expect(JSON.parse(bag.text(`${row['dc.relation']}/failure.json`))).toMatchObject({ code: 'not_pdf' });
    expect(bag.summary.filesWithoutRecord).toEqual({ included: 1, omitted: 0 });
    const filtered = await exported(store, 'bagit', { filter: { ...everything, language: 'da' } });
    expect(names(filtered, /broken/)).toEqual([]);
    expect(filtered.text('README.txt')).toContain('left out because of a filter: 1');
  });

  it('has a file that is not processed yet, with its supplied metadata', async () => {
    const store = await storeWith([]);
    await store.putIfAbsent(keys.original(idOf('waiting')), Buffer.from('waiting'));
    const values = { shelfMark: 'B 7', date: '1950/1955', access: '75 years', restricted: true };
    await appendInput(store, idOf('waiting'), () => ({
      kind: 'metadata',
      at: null,
      data: { formatVersion: 1, fromPath: {}, values },
    }));
    expect(rowsOf(await exported(store, 'bagit'))).toMatchObject([
      {
        filename: [expect.stringMatching(/^data\/objects\/1950\//)],
        'dc.date': ['1950/1955'],
        'dc.description': ['Not processed yet.'],
        'dc.rights': [expect.stringMatching(/^Restricted/)],
        'dcterms.accessRights': ['75 years'],
        shelf_mark: ['B 7'],
      },
    ]);
  });

  it('counts the files that were rejected at import', async () => {
    const store = await storeWith([]);
    const event = {
      event: 'refused',
      time: '2024-01-31T12:00:00.000Z',
      path: 'a.tif',
      code: 'not_pdf',
      message: 'Damaged.',
    };
    await store.append(keys.run('20240131T120000Z-000000'), Buffer.from(`${JSON.stringify(event)}\n`));
    expect((await exported(store, 'bagit')).text('README.txt')).toContain('not stored: 1');
  });

  it('is empty for an empty selection', async () => {
    const bag = await exported(await frozenStore('0.3.0'), 'bagit', { filter: { ...everything, from: '2999-01-01' } });
    expect(bag.summary).toMatchObject({ files: 0, documents: 0, passed: 3 });
    expect(names(bag, /^data\/(?!metadata\/schemas)/)).toEqual(['data/metadata/metadata.csv']);
    expect(rowsOf(bag)).toEqual([]);
  });

  it('gives portable names to the originals, and keeps the true names as text', async () => {
    const bag = await exported(await storeWith([...hostileNames, ...hostileNames].map((name) => ({ name }))), 'bagit');
    expect(originals(bag)).toHaveLength(2 * hostileNames.length);
    expect(names(bag, /^data\//).filter((name) => !/^(?:[a-z\d][a-z\d.-]{0,85}(?:\/|$)){1,6}$/.test(name))).toEqual([]);
    expect(names(bag, /objects.*\/byraad-moede-[0-9a-f]{16}\.pdf$/)).toHaveLength(4);
    expect(new Set(rowsOf(bag).flatMap((row) => row.original_filename))).toEqual(
      new Set(hostileNames.map((name) => name.replace('\u001B', '\uFFFD'))),
    );
    expect(bag.text('data/metadata/metadata.csv')).not.toMatch(/,"?=/);
  });

  it('repeats a column for each value, up to a limit', async () => {
    const store = await storeWith([{ name: 'a.pdf' }, { name: 'b.pdf' }]);
    const extra = Object.fromEntries([...'abcdefghij'].map((header) => [header, 'x']));
    const data = { formatVersion: 1, fromPath: {}, values: { extra } };
    await appendInput(store, idOf('file 1'), () => ({ kind: 'metadata', at: null, data }));
    const bag = await exported(store, 'bagit');
    expect(rowOf(bag, 'a.pdf').supplied_metadata).toEqual([]);
    expect(rowOf(bag, 'b.pdf').supplied_metadata?.slice(6)).toEqual(['g: x', 'h: x; i: x; j: x']);
  });

  it('marks restrictions in dc.rights', async () => {
    const review = { status: 'corrected' as const, unanchored: [], openedItems: [], closedText: [], closedNames: [] };
    const issues = (code: Issue['code'], severity: Issue['severity']) => [
      { code, severity, path: '/file', message: '', evidence: [] },
    ];
    const store = await storeWith([
      { name: 'No restriction detected' },
      { name: 'No restriction detected', issues: issues('PAGE_WITHOUT_TEXT', 'info') },
      { name: 'Unknown', issues: issues('PAGE_WITHOUT_TEXT', 'warning') },
      { name: 'Unknown', issues: issues('PAGE_FAILED', 'error') },
      { name: 'Partly restricted: the document has personal', issues: issues('PERSONAL_NUMBER', 'warning') },
      { name: 'Partly restricted: the document has hidden', issues: issues('HIDDEN_TEXT', 'warning') },
      { name: 'Partly restricted', items: [item('i1', 'Roads'), item('i2', 'Staff', { public: false })] },
      { name: 'Partly restricted', text: 'Anna', review: { ...review, masks: [{ start: 0, end: 4 }] } },
      { name: 'Restricted', supplied: { restricted: true } },
    ]);
    const rows = rowsOf(await exported(store, 'bagit'));
    expect(rows).toHaveLength(9);
    for (const row of rows) expect(row['dc.rights']?.[0]).toMatch(new RegExp(`^${row.original_filename}`));
  });
});

describe('no bag is written', () => {
  it.each([
    [{ onlyPublic: true }, /cannot be public.*minutebook publish/],
    [{ since: '0' }, /--since.*--from and --until/],
  ])('for %o', async (selection, message) => {
    const run = exported(await storeWith([{ name: 'a.pdf' }]), 'bagit', selection);
    await expect(run).rejects.toMatchObject({ code: 'bad_args', message: expect.stringMatching(message) });
  });

  const { id } = inventedRecord('file 0');
  it.each([
    [keys.original(id), null, /"a\.pdf" is missing/],
    [keys.original(id), 'file X', /"a\.pdf" does not match its SHA-256/],
    [keys.text(id, version), null, /is missing/],
  ])('if %s is %s', async (key, content, message) => {
    const store = await storeWith([{ name: 'a.pdf' }]);
    await store.delete(key);
    if (content !== null) await store.putIfAbsent(key, Buffer.from(content));
    await expect(exported(store, 'bagit')).rejects.toMatchObject({
      code: 'store_corrupt',
      message: expect.stringMatching(message),
    });
  });
});

describe('a field of bag-info.txt', () => {
  it.each([
    ['Source-Organization=Byarkiv Ærø', 'Source-Organization', 'Byarkiv Ærø'],
    [' Contact-Name :  A. Holm ', 'Contact-Name', 'A. Holm'],
    ['External-Identifier=https://example.org/?a=b', 'External-Identifier', 'https://example.org/?a=b'],
    ['Organization-Address=1 Main St\r\nPayload-Oxum: 1.1', 'Organization-Address', '1 Main St Payload-Oxum: 1.1'],
    ['Bagging-Date=2024-02-29', 'Bagging-Date', '2024-02-29'],
  ])('is read from %j', (text, label, value) => {
    expect(parseBagField(text)).toEqual([label, value]);
  });

  it.each([
    'Archive',
    'Source Organization=x',
    'A=',
    '=x',
    'payload-oxum=1.1',
    'Bagging-Date=2023-02-29',
    'Bagging-Date=today',
  ])('is refused as %j', (text) => {
    expect(() => parseBagField(text)).toThrow(expect.objectContaining({ code: 'bad_args' }));
  });
});
