// Leaves the entries of consent lists out of a record, for gold that was labelled without them.
import { isDecidedWithList } from '#extractors/assemble/consent.ts';
import type { GoldRecord } from '#schemas/learning/gold.ts';
import type { Compared } from './findings.ts';
import { pairItems } from './groups/items.ts';

/** An entry that the gold has as an item stays, and keeps its decision if the gold gives it one. */
export function withoutConsentEntries<Record extends Compared>(record: Record, gold: GoldRecord): Record {
  if (!record.items.some(isDecidedWithList)) return record;
  const labelled = new Map(pairItems(gold.items ?? [], record.items).pairs.map((pair) => [pair.got, pair.gold]));
  const unlabelled = record.items.filter((item) => isDecidedWithList(item) && !labelled.has(item));
  const items = record.items
    .filter((item) => !unlabelled.includes(item))
    .map((item) => ({
      ...item,
      decisions: isDecidedWithList(item) && !labelled.get(item)?.decisions?.length ? [] : item.decisions,
      attachments: [item, ...unlabelled.filter(({ parent }) => parent === item.id)].flatMap((each) => each.attachments),
    }));
  return { ...record, items };
}
