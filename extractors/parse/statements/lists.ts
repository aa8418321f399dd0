// Extends a deciding sentence with the list below or above it.
//
//   Som suppleanter blev valgt:          Ek (vælges for 2 år)
//   Ek (på valg i 2026)                  Holm (vælges for 1 år)
//   Holm (på valg i 2027)                Begge ovenstående blev valgt.
import type { Span } from '#extractors/text/span.ts';
import { decisionThresholds as t } from '../decisions/thresholds.ts';
import type { Passage, Statement } from './statements.ts';

/** A sentence that ends with a colon takes the list below it; null where it has none. */
export function listBelow(statements: readonly Statement[], at: number): Passage | null {
  const unit = statements[at]?.unit;
  const opened = unit && holdsFirstEntry(unit);
  if (!unit || !(opened || endsWithColon(unit))) return null;
  const takes: number[] = [];
  for (let i = at + 1; i < statements.length && takes.length < t.entries; i++) {
    const entry = statements[i];
    if (opened && !entry?.unit.labelled) break;
    const before = takes.length ? statements[i - 1] : undefined;
    const fields = takes.filter((k) => isField(statements[k])).length;
    const isOfForm = entry?.kind === 'other' && fields >= t.fields && (!entry.unit.first || isField(entry));
    if (!entry || !(isOfForm || (entry.unit.first && isListed(statements, at, i, before)))) break;
    takes.push(i);
  }
  const entries = takes.flatMap((i) => statements[i]?.unit ?? []);
  const isForm = takes.filter((i) => isField(statements[i])).length >= t.fields;
  return takes.length ? { texts: [unit, ...(isForm ? entries.map(withLabel) : entries)], takes } : null;
}

function withLabel({ first, speaker, numbered, end }: Statement['unit']): Span {
  return { start: first && speaker ? speaker.start : numbered, end };
}

function isListed(statements: readonly Statement[], at: number, i: number, before: Statement | undefined): boolean {
  const entry = statements[i];
  return entry !== undefined && (isEntry(entry) || isOfOneSentence(entry, before) || isOneOfMany(statements, at, i));
}

/** `Contractor: Ek and Sons`, `Contract Period: 2031`: a row of a form; what looks like a speaker is its label. */
function isField(statement: Statement | undefined): boolean {
  if (!statement?.unit.first) return false;
  const { speaker, folded } = statement.unit;
  return speaker !== null || /^\p{L}[\p{L} ]{2,30}:\s/u.test(folded);
}

/** The short lines directly above, down from the line with a colon that opens them. */
export function entriesAbove(statements: readonly Statement[], at: number): Span[] {
  const entries: Span[] = [];
  for (let i = at - 1; i >= 0 && entries.length < t.entries; i--) {
    const statement = statements[i];
    if (!statement?.unit.first || !isEntry(statement)) break;
    entries.unshift(statement.unit);
  }
  return entries;
}

/** An entry has a bullet or number, or is short and not a sentence; a remark in brackets may name who moved. */
function isEntry({ kind, unit }: Statement): boolean {
  if (endsWithColon(unit)) return false;
  if (kind === 'motion' || kind === 'seconding') return unit.folded.startsWith('(') && unit.words <= t.entryWords;
  if (kind !== 'other' && kind !== 'elected') return false;
  return unit.listed || (unit.words <= t.entryWords && !/[.!?]$/u.test(unit.folded));
}

/**
 * "The following letters were noted: / Letter from the bank. / Letter from Ek on the fence.": lines that open
 * with the same word.
 */
function isOneOfMany(statements: readonly Statement[], at: number, i: number): boolean {
  const opening = (k: number) => {
    const { kind, unit } = statements[k] ?? {};
    return k > at && kind === 'other' && unit?.first && unit.last ? unit.folded.split(' ')[0] : undefined;
  };
  return opening(i) !== undefined && (opening(i) === opening(i + 1) || opening(i) === opening(i - 1));
}

/**
 * `– approves the plan ; – asks for the grant ; – empowers the mayor.`: deciding entries of one continuing
 * sentence.
 */
function isOfOneSentence({ kind, unit }: Statement, before: Statement | undefined): boolean {
  if ((kind !== 'formal' && kind !== 'bare') || !unit.listed) return false;
  return [unit, before?.unit].some((part) => part !== undefined && /[;,]\s*$/u.test(part.folded));
}

/** "Elected were: Chair: Bo Ek" with "Treasurer: Ann Holm" on the next line: the first entry of the list ran on. */
function holdsFirstEntry({ folded, last }: Statement['unit']): boolean {
  return last && /:\s{1,3}\p{L}[\p{L} .-]{1,30}:\s[^:.]{2,80}$/u.test(folded);
}

/** "… was noted:", or with a dash: "… was noted:-". */
export function endsWithColon({ folded }: Statement['unit']): boolean {
  return /:[\s–-]{0,3}$/u.test(folded);
}
