// Any sequence of documents that come, change and go gives the catalogue that a rebuild gives.
import path from 'node:path';
import type { DatabaseSync } from 'node:sqlite';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { readFindings } from '#catalogue/check-up/findings.ts';
import { domainsOf } from '#catalogue/links/bodies/domains.ts';
import { matterEditFor } from '#catalogue/links/edits/items.ts';
import { editForAnswer } from '#catalogue/links/edits/organization-requests.ts';
import { paperEditFor } from '#catalogue/links/edits/papers.ts';
import { payeeEditFor } from '#catalogue/links/edits/payees.ts';
import { appendEdit, type NewEdit, readEdits } from '#catalogue/links/edits/repository.ts';
import { editFor } from '#catalogue/links/edits/requests.ts';
import { rosterEditFor } from '#catalogue/links/edits/roster-requests.ts';
import { listSubjects } from '#catalogue/links/edits/subjects.ts';
import { undoEdit } from '#catalogue/links/edits/undo.ts';
import { readSignatures } from '#catalogue/links/signature.ts';
import { chanceOf } from '#fixtures/chance.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import { openMemoryStore } from '#pipeline/store/objects/memory.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { Amount, Item, MinutesRecord } from '#schemas/record.ts';
import { dumped, reading, testFolder, updated } from './archive.ts';
import {
  attachment,
  decision,
  earlier,
  inventedRecord,
  item,
  keep,
  person,
  referral,
  section,
  vote,
} from './invented.ts';
import { separateTowns } from './separate-towns.ts';
import { changed, someMeeting, townRecord } from './towns.ts';

const names = ['Anna Holm', 'Anna Maria Holm', 'A. Holm', 'Bo Lind', 'Wyatt', 'Lind Bo', 'Carl Dam', 'Dora Eng'];
const words = ['cykelsti', 'kloakering', 'spildevandskloakering', 'skolen', 'skolernes', 'Sønderbæk'];
const bodies = ['Byrådet', 'Byråd', 'Økonomiudvalget', null];
const dates = ['2024-01-10', '2024-02-10', '2030-02-10', null];

const someItem = fc.record({
  title: fc.constantFrom(...words),
  text: fc.array(fc.constantFrom(...words), { maxLength: 4 }).map((list) => list.join(' ')),
  caseNumber: fc.constantFrom('1/24', '2/24', null),
  goesTo: fc.constantFrom(...bodies, ...bodies),
  date: fc.constantFrom(...dates),
  outcome: fc.constantFrom('adopted', 'adopted', 'postponed', 'referred', 'rejected'),
  sum: fc.constantFrom(500, 900, null),
  mover: fc.constantFrom(...names, 'Holm', null),
});

const someRecord = fc.record({
  language: fc.constantFrom('da', 'en', 'und'),
  organization: fc.constantFrom('Klithede Kommune', 'Klithede', 'Havby Kommune', null),
  body: fc.constantFrom(...bodies),
  date: fc.constantFrom(...dates),
  people: fc.array(fc.tuple(fc.constantFrom(...names), fc.constantFrom('A', 'V', null)), { maxLength: 8 }),
  items: fc.array(someItem, { maxLength: 3 }),
  kind: fc.constantFrom('minutes', 'minutes', 'minutes', 'minutes', 'agenda', 'other', 'other'),
  path: fc.constantFrom('a.pdf', 'udkast.pdf', 'cykelsti.pdf', '2024-01-10/skolen.pdf', '2024-01-10/bilag 1.pdf'),
});

/** Which of six documents gets what content, or goes; whether it is a copy of the previous one; and which edit follows. */
const someStep = fc.tuple(fc.nat({ max: 5 }), fc.option(someRecord), fc.boolean(), fc.nat({ max: 11 }));

const amountOf = (value: number): Amount => ({
  value,
  currency: null,
  verbatim: `${value} kr.`,
  kind: 'expenditure',
  confidence: 0.9,
});

function recordOf(name: string, said: TypeOf<typeof someRecord>): MinutesRecord {
  const file = { ...inventedRecord({ name }).file, path: said.path };
  return inventedRecord({
    ...said,
    name,
    more: { documentKind: said.kind, file },
    attendance: said.people.map(([of, party], at) => person(at + 1, of, { party })),
    items: said.items.map(
      ({ title, text, caseNumber, goesTo, date, outcome, sum, mover }, at): Item =>
        item(at + 1, title, {
          caseNumber,
          attachments: [attachment(`i${at + 1}.a1`, `Bilag ${at + 1} ${title}`)],
          sections: text === '' ? [] : [section(text)],
          decisions: [
            decision(at + 1, text === '' ? title : text, { outcome, amounts: sum === null ? [] : [amountOf(sum)] }),
          ],
          votes: mover === null ? [] : [vote(at + 1, [], { mover })],
          referrals: goesTo === null ? [] : [referral(goesTo, date)],
          history: goesTo === null ? [] : [earlier(null, date, '1')],
        }),
    ),
  });
}

type TypeOf<Arbitrary> = Arbitrary extends fc.Arbitrary<infer Value> ? Value : never;

export function testSequences(seed: number, cases: number): void {
  const runs = { seed: Number(process.env.FUZZ_SEED ?? seed), numRuns: Number(process.env.FUZZ_CASES ?? cases) };

  it('is what a rebuild makes', async () => {
    const steps = fc.array(someStep, { minLength: 2, maxLength: 8 });
    await fc.assert(fc.property(steps, sameAsRebuilt), runs);
  });

  it('is what a rebuild makes after each correction, edit and undo', async () => {
    // Most are of one organization and language, so that they have links to lose.
    const linked = someRecord.map((said) => ({
      ...said,
      language: 'da' as const,
      organization: said.language === 'und' ? said.organization : ('Klithede Kommune' as const),
    }));
    const change = fc.tuple(fc.nat({ max: 5 }), fc.constantFrom(...corrections), fc.nat({ max: 29 }));
    const property = fc.property(
      fc.array(linked, { minLength: 6, maxLength: 6 }),
      fc.array(change, { minLength: 3, maxLength: 6 }),
      async (documents, changes) => {
        const [store, file] = [openMemoryStore(), path.join(testFolder(), 'grown.sqlite')];
        for (const [at, said] of documents.entries()) await replace(store, `document ${at}`, said, 0);
        await updated(store, file);
        for (const [step, [at, correct, edit]] of changes.entries()) {
          const said = documents[at];
          if (said) await replace(store, `document ${at}`, correct(said), step + 1);
          await updated(store, file);
          await expectRebuilt(store, file);
          await editSomething(store, file, edit, at);
          await expectRebuilt(store, file);
        }
      },
    );
    await fc.assert(property, { ...runs, numRuns: Math.ceil(runs.numRuns / 3) });
  });

  it('is what a rebuild makes where the matters and sums of several towns return', async () => {
    const property = fc.property(fc.noShrink(fc.noBias(fc.nat())), async (seed) => {
      const [chance, store, file] = [chanceOf(seed), openMemoryStore(), path.join(testFolder(), 'grown.sqlite')];
      const meetings = Array.from({ length: 24 }, () => someMeeting(chance));
      for (const [at, meeting] of meetings.slice(0, -2).entries())
        await keep(store, townRecord(at, meeting), '0.1.0-0');
      await updated(store, file);
      for (let step = 1; step <= 10; step++) {
        for (const at of new Set(Array.from({ length: chance.pick([1, 1, 1, 3]) }, () => chance.int(0, 23)))) {
          const meeting = changed(meetings[at] ?? someMeeting(chance), meetings, chance);
          meetings[at] = meeting;
          const record = townRecord(at, meeting);
          for await (const { key } of store.list(`records/${record.id}/`)) await store.delete(key);
          if (chance.maybe(0.1)) await store.delete(keys.original(record.id));
          else await keep(store, record, `0.1.0-${step}`);
        }
        await updated(store, file);
        if (chance.maybe(0.4)) await editSomething(store, file, chance.pick([0, 2, 15, 16, 18, 30, 30, 31, 32]), step);
        await expectRebuilt(store, file);
      }
    });
    await fc.assert(property, { ...runs, numRuns: Math.ceil(runs.numRuns / 8) });
  });

  it('is what a rebuild makes where towns are filed apart, and files join them or replace others', async () => {
    const property = fc.property(fc.noShrink(fc.noBias(fc.nat())), async (seed) => {
      const [chance, file] = [chanceOf(seed), path.join(testFolder(), 'grown.sqlite')];
      const { store, change } = await separateTowns(chance);
      const countDomains = () => reading(file, (db) => domainsOf(readSignatures(db)).length);
      await updated(store, file);
      expect(countDomains()).toBe(3);
      for (let step = 1; step <= 10; step++) {
        await change(step);
        await updated(store, file);
        if (chance.maybe(0.3)) await editSomething(store, file, chance.pick([0, 2, 4, 18, 18, 33, 33]), step);
        await expectRebuilt(store, file);
      }
    });
    await fc.assert(property, { ...runs, numRuns: Math.ceil(runs.numRuns / 8) });
  });
}

type Said = TypeOf<typeof someRecord>;

const corrections: ((said: Said) => Said)[] = [
  (said) => said,
  (said) => ({ ...said, people: said.people.slice(1) }),
  (said) => ({ ...said, people: [...said.people, ['Dora Eng', 'A']] }),
  (said) => ({ ...said, items: said.items.map((each) => ({ ...each, mover: 'Wyatt' })) }),
  (said) => ({ ...said, items: said.items.map((each) => ({ ...each, outcome: 'postponed' })) }),
  (said) => ({ ...said, items: said.items.map((each) => ({ ...each, title: 'cykelsti' })) }),
  (said) => ({ ...said, date: '2024-01-10' }),
  (said) => ({ ...said, body: 'Økonomiudvalget' }),
  (said) => ({ ...said, kind: said.kind === 'minutes' ? 'other' : 'minutes' }),
];

async function replace(store: Store, name: string, said: Said | null, version: number): Promise<void> {
  const { id } = inventedRecord({ name });
  for await (const { key } of store.list(`records/${id}/`)) await store.delete(key);
  if (said === null) await store.delete(keys.original(id));
  else await keep(store, recordOf(name, said), `0.1.0-${version}`);
}

async function expectRebuilt(store: Store, grown: string): Promise<void> {
  const { file } = await updated(store, path.join(path.dirname(grown), 'fresh.sqlite'), { rebuild: true });
  expect(dumped(grown)).toEqual(dumped(file));
  expect(reading(grown, readFindings)).toEqual(reading(file, readFindings));
}

async function sameAsRebuilt(steps: readonly TypeOf<typeof someStep>[]): Promise<void> {
  const [store, grown] = [openMemoryStore(), path.join(testFolder(), 'grown.sqlite')];
  for (const [at, [document, own, isCopy, edit]] of steps.entries()) {
    const previous = steps[at - 1]?.[1];
    const said = own && isCopy && previous ? { ...previous, organization: own.organization } : own;
    await replace(store, `document ${document}`, said, at + 1);
    await updated(store, grown);
    await editSomething(store, grown, edit);
  }
  await expectRebuilt(store, grown);
}

/** Some choices do nothing. `which` chooses among the people, bodies or items. */
async function editSomething(store: Store, file: string, choice: number, which = 0): Promise<void> {
  const latest = (await readEdits(store)).at(-1);
  try {
    const edit = reading(file, (db) => (choice < 12 ? nameEdit(db, choice, which) : otherEdit(db, choice, which)));
    if (edit) await appendEdit(store, edit);
    else if (choice >= 18 && latest) await undoEdit(store, latest.subject);
  } catch (error) {
    if (choice < 12 || !(error instanceof MinutebookError && error.code === 'bad_args')) throw error;
  }
  await updated(store, file);
}

function nameEdit(db: DatabaseSync, choice: number, which: number): NewEdit | undefined {
  const subject = choice % 2 === 0 ? 'body' : 'person';
  const action = (['merge', 'split', 'rename'] as const)[choice >> 1];
  const fitting = listSubjects(db, subject).filter(
    ({ appearances }) => action !== 'split' || appearances[0]?.file !== appearances.at(-1)?.file,
  );
  const count = action === 'merge' ? 2 : 1;
  if (action === undefined || fitting.length < count) return undefined;
  const first = fitting[which % Math.max(1, fitting.length - 1)];
  const targets = [first, fitting.at(-1)].slice(0, count).map((one) => one?.id ?? '');
  return editFor(db, { subject, action, targets, parts: [first?.appearances[0]?.file ?? ''], name: 'Nyt Navn' });
}

function otherEdit(db: DatabaseSync, choice: number, which: number): NewEdit | undefined {
  const ids = (sql: string): string[] => Array.from(db.prepare(sql).all(), ({ id }) => String(id));
  const people = ids('SELECT id FROM people WHERE body_id NOT NULL ORDER BY id');
  const person = people[which % people.length] ?? 'nobody';
  if (choice === 30 || choice === 31) {
    const cased = 'SELECT case_id FROM items GROUP BY 1 HAVING count(*) > 2';
    const items = ids(`SELECT id FROM items WHERE case_id IN (${cased}) ORDER BY case_id, id LIMIT 2 OFFSET ${which}`);
    return matterEditFor(db, 'separate', items.slice(choice - 30));
  }
  if (choice === 33) {
    const scopes = ids('SELECT DISTINCT scope AS id FROM bodies ORDER BY 1');
    return editForAnswer(db, { proposals: [scopes[which % scopes.length] ?? ''], currency: 'CAD' });
  }
  if (choice === 32)
    return payeeEditFor(
      db,
      ids('SELECT DISTINCT payee_id AS id FROM amounts WHERE payee_id NOT NULL ORDER BY 1 LIMIT 2'),
    );
  if (choice >= 22) {
    const [paper = ''] = ids("SELECT id FROM documents WHERE kind IN ('agenda', 'other') ORDER BY id");
    const table = ['meetings', 'items', 'attachments'][choice % 3];
    const targets = ids(
      `SELECT t.id FROM ${table} t JOIN documents d ON d.id = substr(t.id, 1, 64) AND kind = 'minutes' ORDER BY 1`,
    );
    const linked = db
      .prepare('SELECT paper, coalesce(attachment, meeting) AS target FROM paper_links ORDER BY id')
      .get();
    if (choice >= 27 && linked)
      return paperEditFor(db, { action: 'unlink', paper: String(linked.paper), target: String(linked.target) });
    return paperEditFor(db, { action: 'link', paper, target: targets[which % targets.length] ?? '' });
  }
  if (choice === 12 || choice === 13) return rosterEditFor(db, { action: 'remove', person });
  if (choice === 14) return rosterEditFor(db, { action: 'set-office', person, office: 'Formand' });
  if (choice === 15) return matterEditFor(db, 'settle', ids('SELECT item AS id FROM open_matters ORDER BY 1 LIMIT 1'));
  const items = ids(`SELECT id FROM items ORDER BY id LIMIT 2 OFFSET ${which}`);
  return choice < 18 ? matterEditFor(db, 'link', items) : undefined;
}
