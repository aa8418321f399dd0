// Checks that the evidence of every fact is on its page and reads back as that fact, whichever source found it.

import type { Issue } from '#schemas/codes.ts';
import { isConfirmed } from '#schemas/confirmation.ts';
import { type Evidence, hasWords } from '#schemas/evidence.ts';
import type { Attachment, Item } from '#schemas/item.ts';
import type { Decision, Meeting } from '#schemas/record.ts';
import type { MinutesFacts } from '../assemble/facts.ts';
import { issueOf } from '../assemble/issues.ts';
import { evidenceOf } from '../layout/evidence.ts';
import { enclosing, type Layout } from '../layout/model.ts';
import type { Segmented } from '../outline/model.ts';
import { headDatesIn } from '../parse/meeting/printed-dates.ts';

interface CitedFact {
  readonly path: string;
  readonly evidence: readonly Evidence[];
  /** The values that are quoted from the evidence. */
  readonly quotes: readonly (string | null)[];
  /** False if a parsed value differs from what the evidence says. */
  readonly agrees?: boolean;
}

/** Points by which a box may differ from that of its words, for rounding. */
const tolerance = 0.5;

/** One `EVIDENCE_MISMATCH` for each fact that the document does not bear out. */
export function evidenceIssues({ segmented, meeting, attendance, changes, items, attachments }: MinutesFacts): Issue[] {
  const facts = [
    ...meetingFacts(meeting, segmented).filter(({ path }) => !meeting.typed?.includes(path.slice('/meeting/'.length))),
    ...cited('/attendance', attendance, ({ verbatim }) => [verbatim]),
    ...cited('/attendanceChanges', changes, ({ verbatim }) => [verbatim]),
    ...cited('/items', items, ({ title }) => [title]),
    ...items.flatMap((item, i) => itemFacts(`/items/${i}`, item)),
    ...cited('/attachments', attachments, attachmentQuotes),
  ];
  return facts.flatMap((fact) => {
    const problem = problemOf(fact, segmented.layout);
    return problem
      ? [issueOf('EVIDENCE_MISMATCH', 'error', fact.path, `${problem} Check this fact against the PDF.`)]
      : [];
  });
}

function cited<Fact extends Pick<Item, 'evidence' | 'typed'>>(
  path: string,
  facts: readonly Fact[],
  quotesOf: (fact: Fact) => CitedFact['quotes'],
): CitedFact[] {
  return facts.map((fact, i) => ({
    path: `${path}/${i}`,
    evidence: fact.evidence.filter(hasWords),
    quotes: fact.typed ? [] : quotesOf(fact),
  }));
}

const textQuotes = ({ text }: { readonly text: string }): string[] => [text];
const attachmentQuotes = ({ name }: Attachment): string[] => [name];

function itemFacts(path: string, item: Item): CitedFact[] {
  return [
    ...cited(`${path}/sections`, item.sections, textQuotes),
    ...cited(`${path}/decisions`, item.decisions, textQuotes),
    ...item.decisions.flatMap((decision, i) => decisionDetails(`${path}/decisions/${i}`, decision)),
    ...cited(`${path}/votes`, item.votes, ({ resultVerbatim }) => [resultVerbatim]),
    ...item.votes.flatMap(({ ballots, typed }, i) =>
      cited(`${path}/votes/${i}/ballots`, ballots, ({ name, basis }) => (basis === 'explicit' && !typed ? [name] : [])),
    ),
    ...cited(`${path}/attachments`, item.attachments, attachmentQuotes),
    // These have no `typed` that would say which values a reviewer has entered.
    ...cited(`${path}/history`, item.history, (entry) => (isConfirmed(entry) ? [] : [entry.text])),
    ...cited(`${path}/actions`, item.actions, (action) => (isConfirmed(action) ? [] : [action.text])),
    ...cited(`${path}/referrals`, item.referrals, (referral) => (isConfirmed(referral) ? [] : [referral.body])),
  ];
}

function decisionDetails(path: string, decision: Decision): CitedFact[] {
  const { parts = [], operative = [], amounts, dissent, elected = [], typed } = decision;
  const withEvidence = <Detail extends { evidence?: Evidence[] | undefined }>(details: readonly Detail[]) =>
    details.map((detail) => ({ ...detail, evidence: detail.evidence ?? decision.evidence, typed }));
  return [
    ...cited(`${path}/parts`, parts, textQuotes),
    ...cited(`${path}/operative`, withEvidence(operative), textQuotes),
    ...cited(`${path}/amounts`, withEvidence(amounts), ({ verbatim }) => [verbatim]),
    ...cited(
      `${path}/dissent`,
      withEvidence(dissent).filter((_, i) => dissent[i]?.evidence),
      textQuotes,
    ),
    ...cited(`${path}/elected`, withEvidence(elected), ({ name }) => [name]),
  ];
}

function meetingFacts(meeting: Meeting, segmented: Segmented): CitedFact[] {
  const fact = (field: string): CitedFact => ({
    path: `/meeting/${field}`,
    evidence: meeting.evidence[field] ?? [],
    quotes: [],
  });
  // A name without evidence was typed in a profile.
  const names = (['organization', 'body'] as const).filter((field) => fact(field).evidence.length > 0);
  return [
    fact('classification'),
    ...([...names, 'number', 'location', 'title'] as const).map((field) => ({
      ...fact(field),
      quotes: [meeting[field]],
    })),
    ...(['date', 'previousMeeting', 'nextMeeting'] as const).map((field) => ({
      ...fact(field),
      agrees: saysDate(meeting[field], fact(field).evidence, segmented),
    })),
    ...(['startTime', 'endTime'] as const).map((field) => ({
      ...fact(field),
      agrees: saysTime(meeting[field], textAt(segmented.folded, fact(field).evidence)),
    })),
  ];
}

/** The century, a missing year and the order of day and month come from the context, so they are not compared. */
function saysDate(iso: string | null, evidence: readonly Evidence[], segmented: Segmented): boolean {
  // A date without evidence was supplied by the user.
  if (iso === null || evidence.length === 0) return true;
  const [, month, day] = iso.split('-').map(Number);
  const span = { start: evidence[0]?.start ?? 0, end: evidence.at(-1)?.end ?? 0 };
  const dates = headDatesIn(segmented, span, true).filter((date) => (date.iso ?? iso).slice(2, 4) === iso.slice(2, 4));
  if (dates.some((date) => date.month === month && date.day === day)) return true;
  const [first, second, year = iso.slice(0, 4)] = textAt(segmented.folded, evidence).match(/\d{1,4}/gu) ?? [];
  const printed = [Number(first), Number(second)];
  return printed.includes(day ?? 0) && printed.includes(month ?? 0) && year.endsWith(iso.slice(2, 4));
}

/** Compares digits on a twelve-hour clock. A time in words only has to have evidence. */
function saysTime(time: string | null, printed: string): boolean {
  if (time === null) return true;
  const [hour = 0, minute] = time.split(':').map(Number);
  const clocks = [...printed.matchAll(/(\d{1,2})[:.h](\d{2})/gu)];
  if (clocks.length === 0) return printed !== '';
  return clocks.some(([, hours, minutes]) => Number(hours) % 12 === hour % 12 && Number(minutes) === minute);
}

function problemOf({ evidence, quotes, agrees = true }: CitedFact, layout: Layout): string | null {
  const misplaced = evidence.find((entry) => !isInPlace(entry, layout));
  if (misplaced) return `The evidence is not at the given position on page ${misplaced.page}.`;
  const printed = textAt(layout.text, evidence);
  return agrees && quotes.every((quote) => quote === null || isQuoted(quote, printed))
    ? null
    : 'The evidence does not read as the extracted value.';
}

function isInPlace(entry: Evidence, layout: Layout): boolean {
  const lines = evidenceOf(layout, entry, entry.rule).filter(({ page }) => page === entry.page);
  if (lines.length === 0 || entry.end > layout.text.length) return false;
  return enclosing(lines.map(({ box }) => box)).every((value, i) => Math.abs(value - (entry.box[i] ?? 0)) <= tolerance);
}

/** A word that is hyphenated over two lines has two entries without a gap. */
function textAt(text: string, evidence: readonly Evidence[]): string {
  return evidence
    .map(({ start, end }, i) => (i > 0 && evidence[i - 1]?.end !== start ? ' ' : '') + text.slice(start, end))
    .join('');
}

/** Compares words, since a value may differ in spacing, case and order: `HOLM, Anna` is `Anna Holm`. */
function isQuoted(quote: string, printed: string): boolean {
  if (printed.includes(quote)) return true;
  const wordsOf = (text: string): string[] => text.toLowerCase().match(/\p{L}{1,80}|\p{N}{1,80}/gu) ?? [];
  const words = new Set(wordsOf(printed));
  return wordsOf(quote).every((word) => words.has(word));
}
