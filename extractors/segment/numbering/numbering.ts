// Chooses the item numbering: continuous, restarting under headings, or restarting by mistake.

import type { Candidate, OutlineInput } from '../headings/heading.ts';
import { segmentThresholds as t } from '../thresholds.ts';
import { accidentalRestart, bestChain, type Chain, isStyled, type Restart, similarity } from './chain.ts';

export interface Numbering {
  readonly chain: Chain;
  /** Members at which the numbers restart under a heading. */
  readonly restarts: readonly Candidate[];
}

/**
 * The best chain. A continuous numbering wins if it explains the document about as well as one that restarts
 * under headings; the restarting numbers are then lists inside items.
 */
export function numbering(numbered: readonly Candidate[], plain: readonly Candidate[], input: OutlineInput): Numbering {
  const headBetween = (a: Candidate, b: Candidate) =>
    plain.some((head) => head.at > a.at && head.at < b.at && head.score >= t.restartHead);
  const underHeads: Restart = (a, b) =>
    similarity(a, b) > t.restartSimilarity && headBetween(a, b) ? t.restartCost : null;
  const weightOf = ({ members, score }: Chain) => weight(members, score, input);
  const [continuous, restarting, accidental] = [() => null, underHeads, accidentalRestart].map((restart) =>
    bestChain(numbered, restart, input.blockCount),
  );
  if (!continuous || !restarting || !accidental) return { chain: { members: [], score: 0 }, restarts: [] };
  const isList = holdsRestart(continuous, restarting) || !headsAreAlike(restarting, [...input.titles, ...plain]);
  const runsOn = weightOf(continuous) < t.straightShare * weightOf(restarting) && !isAnnexed(continuous, restarting);
  if (runsOn || (restartsOf(restarting).length > 0 && !isList))
    return { chain: restarting, restarts: restartsOf(restarting) };
  return {
    chain: weightOf(continuous) < t.accidentalShare * weightOf(accidental) ? accidental : continuous,
    restarts: [],
  };
}

/** Adds the headings whose numbers are of the same form but out of their order: `DL-056-13`, `DL-066-13`, `DL-057-13`. */
export function withFileNumbers(members: readonly Candidate[], candidates: readonly Candidate[]): Candidate[] {
  const filed = members.filter(({ mark }) => mark?.numeral === 'compound');
  if (filed.length < t.readingSample) return [...members];
  const formOf = ({ mark }: Candidate) => mark?.text.replaceAll(/\d{1,4}/gu, '0') ?? '';
  const forms = new Set(filed.map(formOf));
  const isPeer = (candidate: Candidate) =>
    candidate.mark?.numeral === 'compound' &&
    isStyled(candidate) &&
    forms.has(formOf(candidate)) &&
    filed.some((member) => similarity(member, candidate) === 0);
  const strays = candidates.filter((candidate) => !members.includes(candidate) && isPeer(candidate));
  return [...members, ...strays].sort((x, y) => x.at - y.at);
}

/** A numbering restarts between two members of the continuous chain: it is a list inside an item. */
function holdsRestart(continuous: Chain, restarting: Chain): boolean {
  const last = continuous.members.at(-1)?.at ?? 0;
  return restartsOf(restarting).some(({ at }) => at < last);
}

/** Where titles are numbered first and paragraphs after them, as in a report annexed, the titles are the items. */
function isAnnexed(continuous: Chain, restarting: Chain): boolean {
  const last = continuous.members.at(-1)?.at ?? 0;
  const after = restarting.members.filter(({ at }) => at > last);
  return proseShare(after) > t.annexProse && proseShare(continuous.members) < t.itemProse;
}

function proseShare(members: readonly Candidate[]): number {
  return members.filter(({ prose }) => prose).length / Math.max(1, members.length);
}

/** Each start of the numbering has a heading directly above it, all of one style. */
function headsAreAlike(restarting: Chain, plain: readonly Candidate[]): boolean {
  const restarts = restartsOf(restarting);
  const heads = headsOfRestarts(restarting, restarts, plain);
  const [first] = heads;
  return (
    heads.length === restarts.length + 1 && first !== undefined && withPeers([first], heads).length === heads.length
  );
}

/** The score, weighted by how much of the document lies between first and last. */
export function weight(members: readonly Candidate[], score: number, input: OutlineInput): number {
  const first = members[0];
  const last = members.at(-1);
  if (!first || !last) return 0;
  return score * (0.5 + (0.5 * (last.at - first.at)) / Math.max(1, input.blockCount));
}

/** Members at which the numbering restarts. */
function restartsOf(chain: Chain): Candidate[] {
  return chain.members.filter((member, i) => {
    const before = chain.members[i - 1]?.mark?.value ?? [];
    const value = member.mark?.value ?? [];
    return i > 0 && value.length === before.length && value.length === 1 && (value[0] ?? 0) <= (before[0] ?? 0);
  });
}

/** The plain headings right before the first member and before each restart. */
export function headsOfRestarts(
  chain: Chain,
  restarts: readonly Candidate[],
  plain: readonly Candidate[],
): Candidate[] {
  const first = chain.members[0];
  const starts = first ? [first, ...restarts] : restarts;
  const heads = starts.map((start) =>
    plain.filter((head) => head.at < start.at && start.at - head.at <= t.headDistance).at(-1),
  );
  return [...new Set(heads.filter((head) => head !== undefined))];
}

/** Adds the plain headings that look like the given ones. */
export function withPeers(heads: readonly Candidate[], plain: readonly Candidate[]): Candidate[] {
  const isPeer = (candidate: Candidate) =>
    heads.some(({ style }) => {
      const other = candidate.style;
      return (
        style.bold === other.bold &&
        style.caps === other.caps &&
        style.underlined === other.underlined &&
        Math.abs(style.size - other.size) < 0.6
      );
    });
  return plain.filter((candidate) => heads.includes(candidate) || isPeer(candidate));
}
