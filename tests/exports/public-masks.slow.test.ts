// Masks two councillors of a golden record, and exports it in every public format.
import fs from 'node:fs';
import path from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { openRoster } from '#exports/popolo/roster.ts';
import { layOut } from '#extractors/layout/lay-out.ts';
import { lettersOf, occurrencesIn } from '#extractors/privacy/masks/occurrences.ts';
import { goldenFolder } from '#fixtures/golden.ts';
import { publicView } from '#pipeline/public/view.ts';
import { openReaderPool } from '#pipeline/readers/formats/pdf-reader/pool.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import { minutesRecord } from '#schemas/record.ts';
import { everyWord, exported, publicFormats, removeFolders } from './exporting.ts';
import { storeOf, version } from './invented.ts';

afterAll(removeFolders);

const file = (name: string) => path.join(goldenFolder, 'en-council-rollcall', name);
const golden = minutesRecord.parse(JSON.parse(fs.readFileSync(file('expected.json'), 'utf8')));
const readers = await openReaderPool({ size: 1 });
const { text } = layOut(await readers.read(file('source.pdf')).finally(() => readers.close()));
const [one = '', other = '', third = ''] = golden.attendance.map(({ name }) => name.split(' ').at(-1));
const maskedQuotes = [one, other];
const masks = maskedQuotes.flatMap((quote) =>
  occurrencesIn(lettersOf(text), quote, 'en').map(({ start, end }) => ({ start, end })),
);
const review = { status: 'unreviewed', unanchored: [], openedItems: [], closedText: [], closedNames: [] };
const record = minutesRecord.parse({ ...golden, review: { ...review, masks, maskedQuotes } });

it.each(publicFormats.filter((format) => format !== 'pdf'))('%s has no masked name', async (format) => {
  const store = await storeOf([record]);
  await store.putIfAbsent(keys.text(record.id, version), Buffer.from(text));
  const words = (await everyWord(format, await exported(store, format, { onlyPublic: true }))).toLowerCase();
  expect([one, other, third].map((name) => words.includes(name.toLowerCase()))).toEqual([false, false, true]);
});

it('takes masked voters for nobody in particular', () => {
  const shown = minutesRecord.parse(publicView(record, text).record);
  const vote = shown.items.flatMap(({ votes }) => votes).find(({ ballots }) => ballots.length > 2);
  const masked = vote?.ballots.filter(({ name }) => name.includes('█')) ?? [];
  expect(masked).toMatchObject([{ person: null }, { person: null }]);
  const roster = openRoster(shown);
  expect(new Set([roster.attendee('p1'), ...masked.map(({ name }) => roster.named(name))]).size).toBe(3);
});
