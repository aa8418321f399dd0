// Groups the meetings of a scope into bodies, by name or, if no organization is printed, by shared members.
import { stemOf } from '../search/stems.ts';
import type { BodyRow } from '../tables/meetings.ts';
import { byFrequency, mostFrequent } from './frequency.ts';
import { nameWords, slug } from './names.ts';
import { rules } from './rules.ts';

export interface MeetingOfScope {
  readonly id: string;
  readonly date: string | null;
  readonly language: string;
  readonly organization: string | null;
  readonly body: string | null;
  /** Folded full names of the members. */
  readonly members: ReadonlySet<string>;
}

export interface LinkedBodies {
  readonly bodies: readonly BodyRow[];
  /** Meeting → body. */
  readonly bodyOf: ReadonlyMap<string, BodyRow>;
}

/** Length of the document id prefix that distinguishes unnamed organizations. */
const clusterDigits = 12;

/** Assigns each meeting of a scope, given oldest first, to a body. */
export function linkBodies(scope: string, meetings: readonly MeetingOfScope[]): LinkedBodies {
  const named = meetings.filter(({ body }) => bodyKey(body ?? '', '') !== '');
  const groups = scope.startsWith('-/') ? clustersOf(named) : groupsByName(named);
  const bodyOf = new Map<string, BodyRow>();
  const bodies = groups.map((group) => {
    const body = bodyRow(scope, group);
    for (const { id } of group) bodyOf.set(id, body);
    return body;
  });
  return { bodies, bodyOf };
}

/** The stemmed name, so that a suffixed article makes no difference. */
export function bodyKey(name: string, language: string): string {
  return nameWords(name)
    .map((word) => stemOf(word, language))
    .join(' ');
}

/** Groups identical names in any language, and different names that have the same stem in one language. */
function groupsByName(meetings: readonly MeetingOfScope[]): (readonly MeetingOfScope[])[] {
  const named = Map.groupBy(meetings, ({ body }) => bodyKey(body ?? '', ''));
  const groups = new Map<string, Set<string>>();
  for (const [name, of] of named) {
    const stems = of.map(({ language }) => `${language} ${bodyKey(name, language)}`);
    const same = new Set([name, ...stems.flatMap((key) => [...(groups.get(key) ?? [])])]);
    for (const [key, names] of groups) if (!names.isDisjointFrom(same)) groups.set(key, same);
    for (const key of stems) groups.set(key, same);
  }
  return [...new Set(groups.values())].map((names) => [...names].flatMap((name) => named.get(name) ?? []));
}

interface Cluster {
  readonly members: ReadonlySet<string>;
  readonly meetings: readonly MeetingOfScope[];
}

/** Many associations have a "board". Without an organization name, only shared members identify it. */
function clustersOf(meetings: readonly MeetingOfScope[]): (readonly MeetingOfScope[])[] {
  const clusters = new Set<Cluster>();
  const withMember = new Map<string, Set<Cluster>>();
  for (const meeting of meetings) {
    const same = clustersSharing(meeting.members, withMember);
    const joined: Cluster = {
      members: new Set([...same.flatMap(({ members }) => [...members]), ...meeting.members]),
      meetings: [...same.flatMap((cluster) => cluster.meetings), meeting],
    };
    for (const old of same) clusters.delete(old);
    clusters.add(joined);
    for (const name of joined.members) {
      const having = withMember.get(name)?.difference(new Set(same)) ?? new Set();
      withMember.set(name, having.add(joined));
    }
  }
  return [...clusters].map((cluster) => cluster.meetings);
}

/** The clusters that share enough of these members. */
function clustersSharing(
  members: ReadonlySet<string>,
  withMember: ReadonlyMap<string, ReadonlySet<Cluster>>,
): Cluster[] {
  const shared = new Map<Cluster, number>();
  for (const name of members)
    for (const cluster of withMember.get(name) ?? []) shared.set(cluster, (shared.get(cluster) ?? 0) + 1);
  return [...shared].flatMap(([cluster, count]) => {
    const part = rules.sharedPart * Math.min(cluster.members.size, members.size);
    return count >= rules.sharedMembers && count >= part ? [cluster] : [];
  });
}

function bodyRow(scope: string, meetings: readonly MeetingOfScope[]): BodyRow {
  const spellings = meetings.flatMap(({ body }) => (body === null ? [] : [body]));
  const organizations = meetings.flatMap(({ organization }) => (organization === null ? [] : [organization]));
  const shortest = spellings.map(slug).sort((one, other) => one.length - other.length || (one < other ? -1 : 1))[0];
  const [firstDocument = ''] = meetings.map(({ id }) => id).sort();
  const unnamed = scope.startsWith('-/');
  const id = unnamed ? `${scope}/${firstDocument.slice(0, clusterDigits)}` : `${scope}/${shortest}`;
  const names = byFrequency(spellings);
  return {
    id,
    scope,
    organization_key: unnamed ? id : scope,
    organization: organizations.length === 0 ? null : mostFrequent(organizations, ''),
    name: names[0] ?? '',
    names: JSON.stringify(names),
  };
}
