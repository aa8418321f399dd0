// Estimates the chance that a fact of the offline reader is false. Its confidence is mostly about where its quotation
// starts and ends, so the other facts of the meeting say more.
import { personFinder } from '#extractors/parse/people/person-finder.ts';
import type { Evidence } from '#schemas/evidence.ts';
import type { Decision, Item, MinutesRecord } from '#schemas/record.ts';

/** Rough shares of false facts with each finding, in model-labelled archives. Only their order matters. */
export const chances = { fragment: 0.6, besideVoted: 0.45, unsupported: 0.25, withoutVote: 0.2, none: 0 } as const;
export type Finding = keyof typeof chances;

/** Below this confidence, a fact needs another to support it. */
const weak = 0.5;
/** Words from which a decision says what it is about. */
const minWords = 7;
/** The share of a meeting's decisions with a vote from which one without stands out. */
const usuallyVoted = 0.6;

/** By the evidence of each fact. A fact without an entry is judged by its confidence. */
export function findingsOf({ items, attendance }: MinutesRecord): Map<readonly Evidence[], Finding> {
  const decisions = items.flatMap((item) => item.decisions);
  const votesUsually = decisions.filter(isVoted).length >= usuallyVoted * decisions.length;
  const findings = new Map<readonly Evidence[], Finding>();
  for (const item of items) {
    findings.set(item.evidence, item.confidence >= weak || isSupportedHeading(item, items) ? 'none' : 'unsupported');
    for (const decision of item.decisions) findings.set(decision.evidence, findingOn(decision, item, votesUsually));
    for (const { id, result, evidence } of item.votes)
      if (result !== null && decisions.some(({ votes }) => votes.includes(id))) findings.set(evidence, 'none');
  }
  const personId = personFinder(attendance);
  const active = new Set(
    items
      .flatMap(({ votes }) => votes)
      .flatMap(({ mover, seconder, ballots }) => [
        mover,
        seconder,
        ...ballots.map(({ name, option }) => (['yes', 'no'].includes(option) ? name : null)),
      ])
      .map((name) => name && personId(name)),
  );
  for (const { id, status, evidence } of attendance)
    if (status === 'present' && active.has(id)) findings.set(evidence, 'none');
  return findings;
}

const isVoted = ({ votes }: Decision): boolean => votes.length > 0;

function findingOn(decision: Decision, item: Item, votesUsually: boolean): Finding {
  const { text, operative = [], outcome, confidence } = decision;
  // An unknown outcome has its own warning, and to take note decides nothing.
  if (['unknown', 'noted', 'no-decision'].includes(outcome)) return 'none';
  const words = [text, ...operative.map((part) => part.text)].join(' ').split(/\s+/u);
  if (item.decisions.length > 1 && words.length < minWords) return 'fragment';
  if (isVoted(decision)) return 'none';
  if (item.decisions.some(isVoted)) return 'besideVoted';
  if (confidence < weak) return 'unsupported';
  return votesUsually && item.votes.length === 0 ? 'withoutVote' : 'none';
}

/** Something is decided under it, or it is numbered like a sibling. */
function isSupportedHeading(item: Item, items: readonly Item[]): boolean {
  const isNumberedSibling = (other: Item): boolean =>
    other !== item && other.parent === item.parent && other.number !== null;
  return item.decisions.length > 0 || (item.number !== null && items.some(isNumberedSibling));
}
