// Saves every value that the schema allows for every correctable field, and then runs every task that reads.
// A new field, value, task, option or export format joins by itself. Set FUZZ_SEED for other combinations.
import fs from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import * as z from 'zod';
import { factsOf } from '#apps/review/document/facts/facts.ts';
import { openForReading } from '#catalogue/database.ts';
import { exportFormats } from '#exports/formats.ts';
import { chanceOf } from '#fixtures/chance.ts';
import { type Archive, openArchive } from '#operations/archive/archive.ts';
import { loadTask, type TaskName, taskNames } from '#operations/tasks/registry.ts';
import { amountKind } from '#schemas/decision.ts';
import type { Edit } from '#schemas/edits/correction.ts';
import { valuesByRole, valuesBySecondaryRole } from '#schemas/edits/fact-values.ts';
import { scratchFolder } from '../scratch.ts';
import { alternativesOf, choicesOf, fieldsOf, shapeOf, valuesOf } from './schema-values.ts';

const chance = chanceOf(Number(process.env.FUZZ_SEED ?? 1));

const years = [2016, 2017, 2018, 2019, 2020, 2021, 2022];
const minutes = (year: number) => `# Hollowbrook Parish Council
# Minutes of the Finance Committee
Meeting no. 4
Date: 12 March ${year}
Time: 19:00
Venue: Village Hall
Present: Alma Quill (Chair), Bruno Marlow, Cora Tennant, Dexter Oakes
# 1. Minutes of the previous meeting
The minutes of the previous meeting held on 13 February ${year} were approved.
# 2. Repair of the bench
Case number: 24/17
Previous decisions:
Planning Committee, 5 February ${year}, item 3: Recommended for approval.
Resolved that £450 be paid to Elm Joinery Ltd for the bench.
The motion was carried with 2 votes for and 1 against.
Appendix 1: Estimate from the joiner
Action: Bruno Marlow to write to Dexter Oakes by 1 April ${year}.
Cora Tennant left the meeting at 19:40.
# 3. Village pond
Resolved that the matter be referred to the Planning Committee.
# 4. Roof
Bruno Marlow moved, seconded by Alma Quill, to accept the quotation of £5,800 from Dray Roofing Ltd.
For: Quill, Marlow. Against: Oakes. The motion was carried.
# 5. Footpath
Resolved to spend £120 on clearing the footpath.
The motion was carried with 3 votes for and 0 against.
# 6. Allotments
Cora Tennant moved that the plots be measured. Motion failed 1-3.
# 7. Trees
Moved by Oakes, seconded by Quill, that the oak be felled. Motion carried 3-1.
The next meeting will be held on 9 April ${year}.
The meeting closed at 20:30.`;

/** These must name something in the record. */
const references: Record<string, unknown[]> = {
  'change.person': ['Bruno Marlow', null],
  'change.itemNumber': ['3', null],
};

/** These can be set only together with other values. */
const preconditions: Record<string, object> = { 'decision.topic': { kind: 'business' } };

const schemas = {
  ...valuesByRole,
  ...valuesBySecondaryRole,
  amount: z.strictObject({ kind: amountKind }),
};

/** Spreads all values of a role's fields over its facts. Of a decision or the like, it also accepts one and deletes one. */
function editsOf(role: string, schema: z.ZodObject, facts: readonly Fact[]): [Fact, object][] {
  const [accepted, deleted, ...others] = role === 'amount' ? [null, null, ...facts] : chance.take(facts, facts.length);
  const values = new Map<Fact, object>();
  for (const [field, shape] of fieldsOf(shapeOf(schema))) {
    const all = (references[`${role}.${field}`] ?? valuesOf(shape, chance))
      .map((value) => ({ [field]: value, ...preconditions[`${role}.${field}`] }))
      .filter((each) => schema.partial().safeParse(each).success);
    expect(all, `schema-values.ts has no value for ${role}.${field}`).not.toEqual([]);
    const free = others.filter(
      (fact) => fact && Object.keys(all[0] ?? {}).every((key) => !(key in (values.get(fact) ?? {}))),
    );
    expect(free.length, `The minutes have too few facts for ${role}.${field}`).toBeGreaterThanOrEqual(all.length);
    for (const [at, fact] of chance.take(free, all.length).entries())
      if (fact) values.set(fact, { ...values.get(fact), ...all[at] });
  }
  const edits = Array.from(values, ([fact, each]): [Fact, object] => [fact, { op: 'set', values: each }]);
  return accepted && deleted ? [...edits, [accepted, { op: 'accept' }], [deleted, { op: 'delete' }]] : edits;
}

interface Fact {
  readonly document: string;
  readonly kind: string;
  readonly pointer: string;
}

let archive: Archive;
let documents: string[];
const inScratch = (name: string) => path.join(scratchFolder(), name);
const options = () => ({ store: inScratch('store'), catalogue: inScratch('catalogue.sqlite'), jobs: 1 });

async function factsIn(document: string): Promise<Fact[]> {
  const { record } = await archive.run('corrections', { id: document });
  const sums = record.items.flatMap(({ decisions }) =>
    decisions.flatMap(({ id, amounts }) => (amounts.length > 0 ? { kind: 'amount', pointer: `${id}.m1` } : [])),
  );
  return [...factsOf(record), ...sums].map(({ kind, pointer }) => ({ document, kind, pointer }));
}

beforeAll(async () => {
  const paths = years.map((year) => inScratch(`${year}.md`));
  for (const year of years) fs.writeFileSync(inScratch(`${year}.md`), minutes(year).replaceAll('\n', '\n\n'));
  archive = await openArchive({ ...options(), create: true });
  const { outcomes } = await archive.run('import', { paths, textFiles: true, alreadyPublic: true });
  documents = outcomes.map(({ id }) => String(id)).sort();
  const facts = Map.groupBy((await Array.fromAsync(documents, factsIn)).flat(), ({ kind }) => kind);
  const all = Object.entries(schemas).flatMap(([role, schema]) => editsOf(role, schema, facts.get(role) ?? []));
  for (const [id, own] of Map.groupBy(all, ([{ document }]) => document)) {
    const edits = own.map(([{ pointer }, edit]) => ({ ...edit, fact: pointer }) as Edit);
    await archive.run('correct', { id, author: 'Ann', edits });
  }
  await archive.run('correct', { id: documents[0] ?? '', author: 'Ann', edits: [{ op: 'review' }] });
  await archive.run('buildCatalogue', {});
  await archive.close();
  archive = await openArchive({ ...options(), update: 'once' });
});
afterAll(() => archive.close());

/** They write to the store, read other files, or need a queue, a model or a search engine. All others are run. */
const notReading: readonly TaskName[] = [
  'findDocuments',
  ...(['extractGold', 'resultOfFile', 'batchProgress', 'batchDocuments', 'demo', 'enqueue', 'estimateFiles'] as const),
  ...(['extract', 'extractFile', 'import', 'reextract', 'retry', 'retryDocument', 'sweep', 'batchStatus'] as const),
  ...(['watchQueue', 'remove', 'answerPublication', 'push', 'addProfiles', 'learnInStore', 'profile'] as const),
  ...(['removeProfile', 'rollBackProfile', 'applyResponses', 'assist', 'enqueueForModel', 'revertAnswers'] as const),
  ...(['sortFiles', 'reread', 'correct', 'decideEverywhere', 'releaseAll', 'applyLookAlikes', 'undoBatch'] as const),
  ...(['dismissPrompt', 'openPromptPlaces', 'addMask', 'removeMask', 'decideMaskDoubts', 'supplyMetadata'] as const),
  ...([
    'setFileMetadata',
    'confirmDefaults',
    'undoLinkEdit',
    'settleDoubt',
    'dismissDoubt',
    'undoAnswer',
    'repair',
  ] as const),
  ...(['followSearch', 'publishSearch', 'unfollowSearch', 'restoreSearch'] as const),
  ...([
    'update',
    'updateOutputs',
    'removePlace',
    'resumePlaces',
    'dismissProblems',
    'keepPublic',
    'previewSource',
    'addSource',
    'addSources',
  ] as const),
  'buildCatalogue',
  'saveReport',
  'upgrade',
  'maskRemoval',
  // It needs a model. Its tools are those of `tool`.
  'ask',
];
const reading = taskNames.filter((name) => !notReading.includes(name) && !name.startsWith('edit'));

function rows(sql: string): Record<string, unknown>[] {
  using db = openForReading(options().catalogue);
  return db
    .prepare(sql)
    .all()
    .map((row) => ({ ...row }));
}

let folders = 0;
const out = () => inScratch(`out-${++folders}`);
const searches = () => [{ query: 'bench OR roof' }];

/** The inputs of the tasks that need more than a document or a choice. */
const inputs: Partial<Record<TaskName, () => object[]>> = {
  search: searches,
  searchTimeline: () => [{ search: 'Roof' }],
  replacementsOfFiles: () => rows('SELECT file_id AS files FROM documents'),
  documentNamed: () => documents.map((name) => ({ name })),
  documentPaths: () => [{ ids: documents }],
  sql: () => [{ sql: 'SELECT * FROM decisions' }],
  tool: () =>
    [
      ...rows(`SELECT 'meeting' AS name, id FROM meetings UNION ALL SELECT 'item', id FROM items WHERE position = 2
        UNION ALL VALUES ('case', '24/17')`),
      ...rows('SELECT id FROM people').map(({ id }) => ({ name: 'person', input: { name: id } })),
      ...['search', 'snippets'].map((name) => ({ name, input: searches()[0] })),
      { name: 'recurring', input: { title: 'roof' } },
      { name: 'decisions', input: {} },
    ].map(({ name, id, input = { id } }: Record<string, unknown>) => ({ name, input })),
  amounts: () =>
    rows(
      'SELECT DISTINCT body_id AS body, CAST(year AS TEXT) AS year, currency FROM expenditure_totals WHERE body NOT NULL AND year NOT NULL AND currency NOT NULL',
    ),
  caseHistories: () => [{ number: '24/17' }],
  caseList: () => [{ number: '24/17' }],
  caseTimeline: () => rows('SELECT id FROM cases'),
  findPeople: () => rows('SELECT name FROM people'),
  person: () => rows('SELECT id FROM people'),
  recurringSums: () => rows('SELECT id FROM amounts'),
  similarPage: () => rows('SELECT id AS item FROM items WHERE position = 2'),
  appearances: () => rows(`SELECT 'body' AS subject, id AS name FROM bodies UNION ALL SELECT 'person', id FROM people`),
  lookAlikes: () => [{}, ...documents.map((document) => ({ source: { document, number: 1 } }))],
  countLookAlikes: () => documents.map((document) => ({ document, number: 1 })),
  disputeRecurrences: () => [{ dispute: `${documents[0]}.q1` }],
  goldOfDocument: () => [{ id: documents[0] }],
  publicPdfPreview: () => [{ id: documents[1] }],
  export: () =>
    exportFormats.flatMap(({ name: to, openPassages, refuses }) => [
      { to, out: out(), [refuses?.public || chance.maybe(0.5) ? 'all' : 'public']: true },
      ...(openPassages ? [{ to, out: out(), passages: true, all: true }] : []),
    ]),
  publish: () => [{ out: out(), people: true, pdf: false }],
};

/** Each of the task's inputs, also in the public view, and the first one with each choice of each option. */
async function inputsOf(name: TaskName): Promise<object[]> {
  const [shape = {}] = alternativesOf(shapeOf((await loadTask(name)).input));
  const fields = fieldsOf(shape);
  const required = fields.filter(([field]) => shape.required?.includes(field));
  const ofDocument = (id: string) =>
    Object.fromEntries(required.map(([field, each]) => [field, choicesOf(each)[0] ?? id]));
  const given = inputs[name]?.() ?? (required.length > 0 ? documents.map(ofDocument) : [{}]);
  if (name === 'export' || name === 'publish') return given;
  return [
    ...given,
    ...(shape.properties?.public ? given.map((input) => ({ ...input, public: true })) : []),
    ...fields.flatMap(([field, each]) =>
      name === 'tool' || name === 'appearances' || field === 'repair'
        ? []
        : choicesOf(each).map((choice) => ({ ...given[0], [field]: choice })),
    ),
  ];
}

it.each(reading)('runs %s', async (name) => {
  const failures: string[] = [];
  if (name === 'news' || name === 'searchTimeline')
    await archive.run('followSearch', { name: 'Roof', query: { q: 'bench OR roof' } });
  const all = await inputsOf(name);
  expect(all).not.toEqual([]);
  for (const input of all)
    try {
      const result = await archive.run(name, input as never);
      const { pieces = result, warnings = [] } = Object(result);
      if (Symbol.asyncIterator in Object(pieces)) await Array.fromAsync(pieces);
      if (name === 'export') expect(warnings).not.toContainEqual(expect.objectContaining({ code: 'problem' }));
    } catch (error) {
      failures.push(`${JSON.stringify(input)}: ${error}`);
    }
  expect(failures, 'If the task writes or needs another input, add it to `notReading` or `inputs`.').toEqual([]);
});
