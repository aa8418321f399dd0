// Each wording in fixtures/closures is read as the end of an item, and counts as a closure if the product withholds anything.
import fs from 'node:fs';
import { publicView } from '#pipeline/public/view.ts';
import type { Code } from '../lexicons.ts';
import { recordOf } from '../recorded.ts';

type Label = 'closed' | 'open';

export async function closureRates(name: string): Promise<Record<Label, { withheld: number; total: number }>> {
  const text = fs.readFileSync(new URL(`../../../fixtures/closures/${name}.txt`, import.meta.url), 'utf8');
  const rates = { closed: { withheld: 0, total: 0 }, open: { withheld: 0, total: 0 } };
  for (const line of text.trim().split('\n').slice(1)) {
    const [code, label, wording] = line.split(' | ') as [Code, Label, string];
    const record = await recordOf(code, 'Anna Holm, Ida Berg', `Zebra 12.\n${wording}`, 'Otter.');
    rates[label].total++;
    if (publicView(record).withheld.length > 0) rates[label].withheld++;
  }
  return rates;
}
