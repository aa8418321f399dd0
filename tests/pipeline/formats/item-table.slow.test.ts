// A saved web page whose meeting is a table with one row for each item.
import path from 'node:path';
import { expect, it } from 'vitest';
import { minutebook } from '#tests/apps/command.ts';
import { folderWith } from './folder.ts';

const table = [
  'File #|Ver.|Agenda #|Name|Type|Title|Action|Result|Action Details|Video',
  'ORD 23-11|1|1|Market Hours Canal St|Ordinance|Amending the hours of the farmers market on Canal Street for the summer season and the autumn fair.|Adopted|Pass|Action details|Not available',
  'RES 23-40|1|2|Heron Park Benches Gift|Resolution|Accepting a gift of two benches for Heron Park from the Garden Circle, and thanking the donors.|Adopted|Pass|Action details|Not available',
  'RES 23-41|1|3||Resolution|Approving the lease of the old ferry shed to the rowing club for a term of five years.|Adopted|Pass|Action details|Not available',
  'RES 23-44|1|4|Library Fees Next Year|Resolution|Setting the fees of the public library for the coming year and ending fines for children.|Adopted|Pass|Action details|Not available',
  'RES 23-47|1|5|Alder Ave Sidewalk Repair|Resolution|Ordering the repair of the sidewalk on Alder Avenue between First Street and Third Street.|Adopted|Pass|Action details|Not available',
];

it('reads each row as an item, and takes no cell for a person', async () => {
  const rows = table.map(
    (row, i) =>
      `<tr>${row
        .split('|')
        .map((cell) => `<${i === 0 ? 'th' : 'td'}>${cell}`)
        .join('')}`,
  );
  const page = `<!doctype html><html lang="en"><h1>City of Marlow Falls</h1>
    <h2>City Council meeting minutes, April 5, 2023</h2><table>${rows.join('')}</table>`;
  const folder = folderWith({ 'grid.html': Buffer.from(page) });
  const { items, attendance } = JSON.parse((await minutebook(['extract', path.join(folder, 'grid.html')])).stdout);
  expect(items.map(({ number }: { number: string }) => number)).toEqual(['1', '2', '3', '4', '5']);
  expect(attendance).toEqual([]);
});
