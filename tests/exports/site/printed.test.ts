// How a meeting's page sets tables, and links to sub-items.
import { afterAll, expect, it } from 'vitest';
import { paragraphs } from '#exports/site/pages/paragraphs.ts';
import { paths } from '#exports/site/paths.ts';
import { emptyFolder, removeFolders } from '../exporting.ts';
import { brokenLinks, decided, meeting, publish, read, storeWith } from './publishing.ts';

afterAll(removeFolders);

const set = (...lines: string[]) => paragraphs(lines, { language: 'en' }).map(({ html }) => html);

it('sets rows as a table, with its total, and a point as a point', () => {
  const [table, ...rest] = set('Elm Joinery\tBench <oak>\t£600.00', 'Clerk\t£41.00', '£641.00', 'a)\tAll were paid.');
  expect(table).toContain('<tr><td>Elm Joinery</td> <td>Bench &#60;oak&#62;</td> <td class="figure">£600.00</td>');
  expect(table?.match(/<td colspan="3">/g)).toHaveLength(2);
  expect(rest).toEqual(['<p class="point"><span>a)</span> <span>All were paid.</span></p>\n']);
});

it('links to a sub-item by both numbers, and by its own alone', async () => {
  const items = [decided(7, 'Parks'), decided(8, 'Benches', { number: 'a)', level: 2 })];
  const [minutes, out] = [meeting('parks', { items }), emptyFolder()];
  await publish(await storeWith(minutes), out);
  const page = read(out, paths.meeting(minutes.id));
  expect(page).toContain('id="item-7-a"><span id="item-a">');
  expect(read(out, paths.home)).toContain('#item-7-a"');
  expect(brokenLinks(out)).toEqual([]);
});
