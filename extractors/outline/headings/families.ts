// Groups unnumbered heading candidates into families of one style, best first.

import { headingPoints, segmentThresholds as t } from '../thresholds.ts';
import type { Candidate } from './heading.ts';

export interface Family {
  readonly members: readonly Candidate[];
  readonly score: number;
}

/** Unstyled run-in leads count as headings only in a long enough series; a few may be speaker names. */
function isLooseRow(members: readonly Candidate[]): boolean {
  if (members.some(({ score }) => score > headingPoints.lead)) return false;
  return members.length < t.leadRow;
}

/** Headings have text under them. A family with more than this share on adjacent lines is a form or an address. */
const crowdedShare = 0.5;

/** A family with this share or number of standard agenda titles counts as headings even if crowded. */
const standardTitleShare = 0.3;
const enoughStandardTitles = 3;

/** True where most members are directly above or below another plain candidate. */
function isCrowded(members: readonly Candidate[], places: ReadonlySet<number>): boolean {
  const crowded = members.filter(({ at, runIn }) => !runIn && (places.has(at - 1) || places.has(at + 1)));
  const standardTitles = members.filter(({ standardTitle }) => standardTitle).length;
  return (
    members.length > 2 &&
    crowded.length > crowdedShare * members.length &&
    standardTitles < Math.min(enoughStandardTitles, standardTitleShare * members.length)
  );
}

/**
 * The summed scores, weighted so that a family with standard agenda titles beats a longer one of other bold
 * lines.
 */
function scoreOf(members: readonly Candidate[]): number {
  const sum = members.reduce((total, member) => total + member.score, 0);
  return sum * (plainWeight + members.filter(({ standardTitle }) => standardTitle).length / members.length);
}

const plainWeight = 0.5;

/** Groups unnumbered candidates by bold, capitals, underline, size and run-in. */
export function familiesOf(candidates: readonly Candidate[]): Family[] {
  const byStyle = new Map<string, Candidate[]>();
  for (const candidate of candidates) {
    const { bold, caps, underlined, size, centred } = candidate.style;
    const key = [bold, caps, underlined, size, centred && !caps && !candidate.runIn, candidate.runIn].join(' ');
    byStyle.set(key, [...(byStyle.get(key) ?? []), candidate]);
  }
  const places = new Set(candidates.filter(({ runIn }) => !runIn).map(({ at }) => at));
  return [...byStyle.values()]
    .filter((members) => !isCrowded(members, places) && !isLooseRow(members))
    .map((members) => ({ members, score: scoreOf(members) }))
    .sort((a, b) => b.score - a.score);
}
