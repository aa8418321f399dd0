// Rewrites gold records as the keys of an archive, so that the archives' scorer can measure their decisions.
import fs from 'node:fs';
import path from 'node:path';
import { neutralOutcomes } from '#evaluation/archives/business.ts';
import type { FileKey, KeyedDecision } from '#evaluation/archives/key.ts';
import { type GoldRecord, goldRecord } from '#schemas/learning/gold.ts';
import type { Outcome } from '#schemas/record.ts';

/** A key has fewer outcomes than a record. */
const broader: Partial<Record<Outcome, Outcome>> = {
  'adopted-amended': 'adopted',
  elected: 'adopted',
  returned: 'referred',
};

export function keyedDecisions({ items = [] }: Pick<GoldRecord, 'items'>): KeyedDecision[] {
  return items
    .flatMap(({ decisions = [] }) => decisions)
    .filter(({ outcome }) => !neutralOutcomes.includes(outcome))
    .map(({ text, outcome }) => ({ words: text, outcome: broader[outcome] ?? outcome }));
}

/** The PDFs below `set`, and their keys. Only the decisions can be scored. */
export function goldKeys(set: string): { files: string[]; keys: FileKey[] } {
  const files = fs
    .globSync('**/*.pdf', { cwd: set })
    .sort()
    .map((file) => path.join(set, file));
  const keys = files.map((pdf) => {
    const gold = goldRecord.parse(JSON.parse(fs.readFileSync(pdf.replace(/\.pdf$/u, '.gold.json'), 'utf8')));
    return { file: path.basename(pdf), decisions: keyedDecisions(gold) };
  });
  return { files, keys };
}
