// Property: a case's history changes no fact of the meeting that prints it.
import fs from 'node:fs';
import { expect, it } from 'vitest';
import { chanceOf } from '../../fixtures/chance.ts';
import { extractDraft } from '../../pipeline/run/extract-pages.ts';
import { inventedPages } from '../../training/data/invented.ts';
import { withHistory, wordings } from './case-history.ts';

const perLanguage = 3;

async function read(markup: string, name: string) {
  const { meeting, attendance, changes, items } = await extractDraft(inventedPages(markup, name, 0).document);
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

const samples = Object.keys(wordings).flatMap((language) => {
  const chance = chanceOf(1).fork(language);
  const folder = new URL(`../../training/minutes/${language}/`, import.meta.url);
  const all = fs
    .readdirSync(folder)
    .sort()
    .flatMap((name) => {
      const plain = fs.readFileSync(new URL(name, folder), 'utf8');
      const added = withHistory(plain, language, chance.fork(name));
      return added ? { name, plain, ...added } : [];
    });
  return chance.take(all, perLanguage);
});

it.each(samples)('$name keeps its facts, and lists the history', async ({ name, plain, markup, dates, result }) => {
  const [before, after] = [await read(plain, name), await read(markup, name)];
  expect(after.facts).toEqual(before.facts);
  expect(after.history.filter(({ text }) => text.includes(result)).map(({ date }) => date)).toEqual(dates);
});
