// A mark in the table of contents closes that one item, also where the pages print no heading or no text for it.
import { expect, it } from 'vitest';
import { layOut } from '#extractors/layout/lay-out.ts';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { publicDocumentOf } from '#pipeline/public/document.ts';
import { publicView } from '#pipeline/public/view.ts';
import { textOfItem } from '#pipeline/stages/edits/targets.ts';
import { printed } from '../facts/printed-pages.ts';

const cover = `REFERAT Havneudvalget d. 14-05-2031

Mødedato|@170 Onsdag d. 14. maj 2031 kl. 16:00

Mødested|@170 Bemærk! Lukket møde kl. 15:30

Mødedeltagere|@170 Alma Quist, Bo Fink, Carl Rask`;

/** Without a word, the item has no page. */
type Entry = [row: string, word?: string | undefined, heading?: string];

function minutes(entries: Entry[]) {
  const rows = entries.map(([row], at) => {
    const page = 3 + entries.slice(0, at).filter(([, word]) => word).length;
    return `${row}${'.'.repeat(84 - row.length)}|@520 ${page}`;
  });
  const pages = entries.flatMap(([, word, heading]) =>
    word
      ? `${heading ? `#${heading}\n\n` : ''}Sagsfremstilling\nForvaltningen har gennemgået ${word} og fremlægger det nu.\n\nBeslutning\nGodkendt for ${word}.`
      : [],
  );
  return printed([cover, ['Indholdsfortegnelse', ...rows].join('\n\n'), ...pages].join('\n---\n'));
}

const mole: Entry = ['Ny mole', 'molearbejdet'];
const crane: Entry = ['Kran', 'kranbudgettet'];
const headed = ([row, word]: Entry): Entry => [row, word, row];

it.each<[string, Entry[]]>([
  ['has no heading', [mole, ['Lukket: Salg af zebra', 'zebrahandlen'], crane]],
  ['is the first', [['Lukket: Salg af zebra', 'zebrahandlen'], mole, crane]],
  ['is the last', [mole, crane, ['Lukket: Salg af zebra', 'zebrahandlen']]],
  ['has no text', [headed(mole), ['Lukket: Zebra'], headed(crane)]],
  ['is the first, without text', [['Lukket: Zebra'], mole, crane]],
  ['is the last, without text', [mole, crane, ['Lukket: Zebra - Lukket møde']]],
  ['alone has a number', [headed(mole), ['Lukket: Zebra', 'zebrahandlen', 'Punkt 2: Lukket: Zebra'], headed(crane)]],
  ['is only the mark', [mole, ['Lukket'], crane]],
  ['alone has a heading', [mole, ['Lukket: Salg af zebra', 'zebrahandlen', 'Punkt 2: Lukket: Salg af zebra'], crane]],
  [
    'has a heading without the mark',
    [headed(mole), ['Lukket: Salg af zebra', 'zebrahandlen', 'Salg af zebra'], headed(crane)],
  ],
])('closes only the marked entry that %s', async (_, entries) => {
  const pages = minutes(entries);
  const { record, text } = await extractPages(pages);
  expect(record.items.map((item) => item.public === false)).toEqual(entries.map(([row]) => row.startsWith('Lukket')));
  expect(record.issues.map(({ code }) => code)).not.toContain('EVIDENCE_MISMATCH');

  const view = publicView(record, text);
  expect(view.record?.items.map(({ title, decisions }) => [title, decisions[0]?.text])).toEqual([
    ['Ny mole', 'Godkendt for molearbejdet.'],
    ['Kran', 'Godkendt for kranbudgettet.'],
  ]);
  const layout = layOut(pages);
  const lines = [...(publicDocumentOf(record, view, text)?.onPages(layout).open.lines ?? [])].map((line) => line.text);
  expect(JSON.stringify([view, lines])).not.toMatch(/zebra/iu);
  expect(lines.filter((line) => /molearbejdet|kranbudgettet/u.test(line))).toHaveLength(4);

  // What a person closes or opens with the item.
  const words = record.items.map((item) => {
    const { start, end } = textOfItem({ record, layout }, item);
    return [...new Set(text.slice(start, end).match(/molearbejdet|kranbudgettet|zebrahandlen/gu))];
  });
  expect(words).toEqual(entries.map(([, word]) => (word ? [word] : [])));
});
