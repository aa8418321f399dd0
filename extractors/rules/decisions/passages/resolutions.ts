// Extends the start of a resolution over its clauses and list.
//
//   RESOLVED that Cabinet:
//     1. Agree to …;
//     2. Note that …

import { decisionThresholds as t } from '#extractors/parse/decisions/thresholds.ts';
import type { Passage, Statement } from '#extractors/parse/statements/statements.ts';
import { type PhraseMatcher, wholeIn } from '#extractors/text/phrases/matcher.ts';
import type { Span } from '#extractors/text/span.ts';

/** A resolution runs on over clauses that end with a colon or semicolon, and over its numbered list. */
export function resolutionText(
  statements: readonly Statement[],
  at: number,
  leads: PhraseMatcher<true>,
): Passage | null {
  const unit = statements[at]?.unit;
  if (!unit) return null;
  const takes: number[] = [];
  for (let i = at + 1; i < statements.length; i++) {
    const [before, next] = [statements[i - 1]?.unit, statements[i]];
    if (!before || !next || !(continues(before, next) || (i > at + 1 && beginsAlike(before, next)))) break;
    takes.push(i);
  }
  const below = takes.flatMap((i) => statements[i]?.unit ?? []).map(({ numbered, end }) => ({ start: numbered, end }));
  return { texts: below.length && isLabel(unit, leads) ? below : [withoutLabel(unit), ...below], takes };
}

/** "De raad besluit unaniem:": a line that says who decides, but not what. */
function isLabel(unit: Statement['unit'], leads: PhraseMatcher<true>): boolean {
  const lead = /^(.{4,80}?)\s?:$/u.exec(unit.folded)?.[1];
  return lead !== undefined && (wholeIn(leads, lead) !== null || wholeIn(leads, `${lead} :`) !== null);
}

/** "RESOLVED: That …": the label is not part of the resolution; "RESOLVED that …" is. */
function withoutLabel(unit: Statement['unit']): Span {
  const label = /^[\p{L}, ]{4,30}:\s{1,3}(?=\S)/u.exec(unit.folded)?.[0].length ?? 0;
  return { start: unit.start + label, end: unit.end };
}

/**
 * "RESOLVED that:" / "Members note the report." / "Members support the fund.": clauses that open with the
 * same word.
 */
function beginsAlike(before: Statement['unit'], { unit, kind }: Statement): boolean {
  return kind === 'other' && before.first && unit.first && opening(unit) === opening(before);
}

const opening = ({ folded }: Statement['unit']): string => folded.slice(0, folded.indexOf(' '));

/** A sentence of the same paragraph, a clause that was announced, the rest of a broken line or the next entry of a list. */
function continues(before: Statement['unit'], { unit, kind }: Statement): boolean {
  if (kind === 'tally') return false;
  const opened = /[:;]\s{0,2}(?:\p{L}{2,3})?$/u.test(before.folded);
  const unfinished = /[:;,]$/u.test(before.folded) && !before.last;
  const broken = kind === 'other' && before.words >= t.brokenLineWords && /[\p{L}\p{N},]$/u.test(before.folded);
  const sameParagraph = !unit.first && kind === 'other';
  return opened || unfinished || broken || sameParagraph || (unit.listed && before.listed);
}
