// Rewrites gold records as the keys of an archive, so that the archives' scorer can measure their decisions.
import fs from 'node:fs';
import path from 'node:path';
import { type GoldRecord, goldRecord } from '../../schemas/learning/gold.ts';
import type { Outcome } from '../../schemas/record.ts';

/** A key has fewer outcomes than a record. */
const broader: Partial<Record<Outcome, Outcome>> = {
  'adopted-amended': 'adopted',
  elected: 'adopted',
  returned: 'referred',
};

/** A key leaves these out, and the scorer does not count them as false. */
const neutral: ReadonlySet<Outcome> = new Set(['noted', 'no-decision', 'unknown']);

interface KeyedDecision {
  readonly words: string;
  readonly outcome: Outcome;
}

export function keyedDecisions({ items = [] }: Pick<GoldRecord, 'items'>): KeyedDecision[] {
  return items
    .flatMap(({ decisions = [] }) => decisions)
    .filter(({ outcome }) => !neutral.has(outcome))
    .map(({ text, outcome }) => ({ words: text, outcome: broader[outcome] ?? outcome }));
}

/** Writes the keys for the PDFs below `set` into `folder`, and returns the PDFs. Only the decisions can be scored. */
export function writeGoldKey(set: string, folder: string): string[] {
  const pdfs = fs
    .globSync('**/*.pdf', { cwd: set })
    .sort()
    .map((file) => path.join(set, file));
  const files = pdfs.map((pdf) => {
    const gold = goldRecord.parse(JSON.parse(fs.readFileSync(pdf.replace(/\.pdf$/u, '.gold.json'), 'utf8')));
    return { file: path.basename(pdf), decisions: keyedDecisions(gold), spent: [0, 0] };
  });
  fs.mkdirSync(folder, { recursive: true });
  fs.writeFileSync(path.join(folder, 'key.json'), JSON.stringify({ meetings: [], members: {} }));
  fs.writeFileSync(path.join(folder, 'business.json'), JSON.stringify({ files, chairs: [] }));
  return pdfs;
}
