// Records into lines of JSON: one line a record, and one line an item.
import type { ExportFormat, ExportWriter, PassageTarget, Shown } from '../format.ts';
import type { OutFolder } from '../output/out-folder.ts';
import { openRemovals } from '../output/removals.ts';
import { itemLine } from './item-line.ts';

export const ndjson: ExportFormat = {
  name: 'ndjson',
  summary: 'records.ndjson and items.ndjson, one record or item per line',
  leavesOut: 'copies',
  open: openNdjson,
  openPassages,
};

async function openNdjson(folder: OutFolder): Promise<ExportWriter> {
  const records = await folder.file('records.ndjson');
  const items = await folder.file('items.ndjson');
  const removals = openRemovals(folder);
  return {
    async add({ record, withheldItems, linked }: Shown) {
      await records.write(`${JSON.stringify(record)}\n`);
      const gaps = withheldItems > 0 && { withheldItems };
      // The ids of items have a dot here, as in the catalogue.
      const extract = linked && {
        meetings: linked.meetings,
        meetingItems: linked.meetingItems?.map((id) => id.replace('_', '.')),
      };
      for (const item of record.items)
        await items.write(`${JSON.stringify({ ...itemLine(record, item), ...gaps, ...extract })}\n`);
    },
    remove: removals.add,
    async finish() {
      await records.close();
      await items.close();
      await removals.finish();
    },
  };
}

async function openPassages(folder: OutFolder): Promise<PassageTarget> {
  const passages = await folder.file('passages.ndjson');
  const lineOf = (value: object): string => `${JSON.stringify(value)}\n`;
  return {
    index: (passage) => passages.write(lineOf(passage)),
    async finish(replaced) {
      await passages.close();
      if (replaced.length > 0) await folder.put('replaced.ndjson', replaced.map(lineOf).join(''));
    },
  };
}
