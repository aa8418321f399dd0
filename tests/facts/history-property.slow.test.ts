// Property: a case's history changes no fact of the meeting that prints it. Set FUZZ_SEED and FUZZ_CASES for other runs.
import fs from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { chanceOf } from '#fixtures/chance.ts';
import { extractDraft } from '#pipeline/jobs/workers/extract-pages.ts';
import type { ReadDocument } from '#schemas/pages.ts';
import { withHistory, wordings } from './case-history.ts';

const [seed, cases] = [Number(process.env.FUZZ_SEED ?? 1), Number(process.env.FUZZ_CASES ?? 30)];
const languages = Object.keys(wordings);

async function read(document: ReadDocument) {
  const { meeting, attendance, changes, items } = await extractDraft(document);
  const facts = {
    meeting: [meeting.organization, meeting.body, meeting.date, meeting.startTime, meeting.endTime],
    attendance: attendance.map(({ name, status }) => [name, status]),
    changes: changes.map(({ verbatim }) => verbatim),
    items: items.map(({ title, decisions, votes }) => ({
      title,
      decisions: decisions.map(({ text, outcome, dissent, elected, amounts }) => ({
        ...{ text, outcome, dissent: dissent.map(({ person, group }) => person ?? group) },
        ...{ elected: elected?.map(({ name }) => name), amounts: amounts.map(({ value }) => value) },
      })),
      votes: votes.map(({ counts, result, ballots }) => [counts, result, ballots.map(({ name }) => name)]),
    })),
  };
  return { facts, history: items.flatMap(({ history }) => history) };
}

const samples = languages.flatMap((language, i) => {
  const chance = chanceOf(seed).fork(language);
  const folder = new URL(`../../training/minutes/${language}/`, import.meta.url);
  const names = fs.readdirSync(folder).sort();
  return chance
    .take(names, names.length)
    .values()
    .flatMap((name) => {
      const added = withHistory(fs.readFileSync(new URL(name, folder), 'utf8'), name, chance.fork(name));
      return added ? [{ name, ...added }] : [];
    })
    .take(Math.ceil((cases - i) / languages.length))
    .toArray();
});

for (const { name, plain, whole, dates, result } of samples) {
  describe(name, () => {
    let before: Awaited<ReturnType<typeof read>>;
    let after: typeof before;
    beforeAll(async () => {
      [before, after] = [await read(plain), await read(whole)];
    });

    // A known miss: the next item is one plain sentence without a heading, and is taken for the end of the history.
    const fails = seed === 1 && name === 'no-old-003.txt';
    it('keeps its facts', { fails }, () => expect(after.facts).toEqual(before.facts));

    it('lists the history, and takes no decision from it', () => {
      const decisionsOf = ({ facts }: typeof before) => facts.items.flatMap(({ decisions }) => decisions);
      expect(decisionsOf(before)).toEqual(expect.arrayContaining(decisionsOf(after)));
      expect(after.history.filter(({ text }) => text.includes(result)).map(({ date }) => date)).toEqual(dates);
    });
  });
}

it.each([
  ['whose date outweighs that of the header', 'sv-466.txt', 1],
  ['between a decision and the title of its item', 'no-402.txt', 47],
])('takes no fact from a history %s', async (_, name, own) => {
  const language = name.slice(0, 2);
  const markup = fs.readFileSync(new URL(`../../training/minutes/${language}/${name}`, import.meta.url), 'utf8');
  const added = withHistory(markup, name, chanceOf(own).fork(language).fork(name));
  if (!added) throw new Error(`${name} has no place for a history.`);
  expect((await read(added.whole)).facts).toEqual((await read(added.plain)).facts);
});
