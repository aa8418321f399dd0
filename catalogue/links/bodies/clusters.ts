// Merges groups of meetings along their matches, strongest first.
import type { Signature } from '../signature.ts';

export interface Match {
  readonly pair: readonly [Signature, Signature];
  readonly strength: number;
  readonly reason: string;
}

/** Why a meeting joined a larger group, by meeting id. */
export type Reasons = Map<string, string>;

interface Cluster<Name> {
  readonly meetings: Signature[];
  readonly names: Name[];
  /** The clusters that it was found to conflict with. Names are only ever added, so they always will. */
  readonly refused: Set<Cluster<Name>>;
}

export interface Naming<Name> {
  /** Null for a group without a name, which conflicts with none. */
  nameOf(group: readonly Signature[]): Name | null;
  conflicts(one: Name, other: Name): boolean;
}

/** A match is skipped if any two names conflict, so that a vague name cannot bridge two distinct ones. */
export function mergeGroups<Name>(
  groups: readonly (readonly Signature[])[],
  matches: readonly Match[],
  { nameOf, conflicts }: Naming<Name>,
  reasons: Reasons,
): Signature[][] {
  const clusterOf = new Map<Signature, Cluster<Name>>();
  for (const group of groups) {
    const name = nameOf(group);
    const cluster = { meetings: [...group], names: name === null ? [] : [name], refused: new Set<Cluster<Name>>() };
    for (const meeting of group) clusterOf.set(meeting, cluster);
  }
  for (const { pair, reason } of matches.toSorted((one, other) => other.strength - one.strength)) {
    const [large, small] = pair
      .flatMap((meeting) => clusterOf.get(meeting) ?? [])
      .sort((one, other) => other.meetings.length - one.meetings.length);
    if (large === undefined || small === undefined || large === small) continue;
    if (large.refused.has(small) || large.names.some((name) => small.names.some((other) => conflicts(name, other)))) {
      large.refused.add(small);
      continue;
    }
    const joining = large.names.length === 0 && small.names.length > 0 ? large : small;
    for (const { id } of joining.meetings) reasons.set(id, reason);
    large.names.push(...small.names);
    for (const meeting of small.meetings) {
      large.meetings.push(meeting);
      clusterOf.set(meeting, large);
    }
  }
  return [...new Set(clusterOf.values())].map(({ meetings }) => meetings.sort(inOrder));
}

/** Undated meetings come first. */
export const inOrder = (one: Signature, other: Signature): number =>
  (one.date === other.date ? one.id < other.id : (one.date ?? '') < (other.date ?? '')) ? -1 : 1;
