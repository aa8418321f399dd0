// Extends a deciding sentence with the list below it.
//
//   Som suppleanter blev valgt:
//   Ek (på valg i 2026)
//   Holm (på valg i 2027)
import type { Passage, Statement } from '../statements/statements.ts';
import { decisionThresholds as t } from '../thresholds.ts';

/** A sentence that ends with a colon takes the list below it; null where it has none. */
export function listBelow(statements: readonly Statement[], at: number): Passage | null {
  const unit = statements[at]?.unit;
  if (!unit || !endsWithColon(unit)) return null;
  const takes: number[] = [];
  for (let i = at + 1; i < statements.length && takes.length < t.entries; i++) {
    const entry = statements[i];
    if (!entry?.unit.first || !isEntry(entry)) break;
    takes.push(i);
  }
  const entries = takes.flatMap((i) => statements[i]?.unit ?? []);
  return takes.length ? { texts: [unit, ...entries], takes } : null;
}

/** An entry has a bullet or number, or is short and not a sentence; a remark in brackets may name who moved. */
function isEntry({ kind, unit }: Statement): boolean {
  if (endsWithColon(unit)) return false;
  if (kind === 'motion' || kind === 'seconding') return unit.folded.startsWith('(') && unit.words <= t.entryWords;
  if (kind !== 'other' && kind !== 'elected') return false;
  return unit.listed || (unit.words <= t.entryWords && !/[.!?]$/u.test(unit.folded));
}

/** "… was noted:", or with a dash: "… was noted:-". */
export function endsWithColon({ folded }: Statement['unit']): boolean {
  return /:[\s–-]{0,3}$/u.test(folded);
}
