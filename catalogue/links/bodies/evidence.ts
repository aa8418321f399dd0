// Compares the members and templates of two meetings.

import { memoised } from '#catalogue/memoised.ts';
import { fingerprintSimilarity } from '#extractors/annotators/profile/template/fingerprint.ts';
import { rules } from '../rules.ts';
import type { Signature } from '../signature.ts';
import { inOrder } from './clusters.ts';
import { sharedMembers } from './members.ts';
import { bodyName, compareBodies, isKindOfMeeting } from './name-similarity.ts';

export interface Evidence {
  /** Most of the shorter list attended both. This also holds for a council and its committee. */
  readonly sharesMembers: boolean;
  /** Most of the longer list attended both. */
  readonly sameMembers: boolean;
  /** Both list their members, and hardly any are the same. */
  readonly otherMembers: boolean;
  readonly sameTemplate: boolean;
  /** So alike that one is probably a copy of the other. */
  readonly isCopy: boolean;
  /** Orders competing matches. */
  readonly strength: number;
}

/** Whether most of the shorter list attended both, without comparing their templates. */
export function shareMembers(one: Signature, other: Signature): boolean {
  const fewer = Math.min(one.members().keys.size, other.members().keys.size);
  const { count, weight } = sharedMembers(one.members(), other.members());
  return weight >= rules.sharedMembers && count >= rules.sharedPart * fewer;
}

export function evidenceOf(one: Signature, other: Signature): Evidence {
  const sizes = [one.members().keys.size, other.members().keys.size];
  const [fewer, more] = [Math.min(...sizes), Math.max(...sizes, 1)];
  const { count: shared, weight } = sharedMembers(one.members(), other.members());
  const template = fingerprintSimilarity(one.template(), other.template());
  const otherMembers = fewer >= rules.sharedMembers && shared <= 1;
  return {
    sharesMembers: weight >= rules.sharedMembers && shared >= rules.sharedPart * fewer,
    sameMembers: weight >= rules.sharedMembers && shared >= rules.samePart * more,
    otherMembers,
    sameTemplate: template >= rules.sameTemplate && !otherMembers,
    isCopy: one.date !== null && one.date === other.date && template >= rules.copyTemplate,
    strength: template + shared / more,
  };
}

/** Word sequences that a meeting needs for them to be more than standing titles. */
const minWording = 30;

/** True for copies of one meeting, even if they have too few names for their templates to be compared. */
export function haveSameText(one: Signature, other: Signature): boolean {
  const { isCopy, otherMembers } = evidenceOf(one, other);
  const [own, others] = [new Set(one.template().wording), new Set(other.template().wording)];
  const needed = Math.max(minWording, rules.sameText * Math.min(own.size, others.size));
  return !otherMembers && (isCopy || own.intersection(others).size >= needed);
}

/** Meetings spread evenly over a group, which stand for it in comparisons. */
export function sampleOf(meetings: readonly Signature[]): readonly Signature[] {
  const size = rules.sampledMeetings;
  if (meetings.length <= size) return meetings;
  return Array.from(
    { length: size },
    (_, at) => meetings[Math.round((at * (meetings.length - 1)) / (size - 1))] ?? [],
  ).flat();
}

/** Compares a sample of a group with the meetings of another that are nearest to each in time. */
export function evidenceNear(group: readonly Signature[], others: readonly Signature[]): Evidence[] {
  const sorted = others.toSorted(inOrder);
  return sampleOf(group).flatMap((meeting) => meetingsNear(meeting, sorted).map((other) => evidenceOf(meeting, other)));
}

/** The two before a meeting and the two after it, of meetings that are in order. */
export function meetingsNear(meeting: Signature, sorted: readonly Signature[]): Signature[] {
  const at = sorted.findLastIndex((other) => inOrder(other, meeting) < 0) + 1;
  return sorted.slice(Math.max(0, at - 2), at + 2);
}

/**
 * Pairs of meetings from different groups that are worth comparing: they share a member or a name in the text, and are
 * close in time among those that do. This keeps the number of comparisons linear.
 */
export function* candidatePairs(groups: readonly (readonly Signature[])[]): Generator<[Signature, Signature]> {
  if (groups.length < 2) return;
  const entries = groups
    .flatMap((group) =>
      [...Map.groupBy(group, ({ body }) => body).values()]
        .flatMap(sampleOf)
        .map((meeting) => ({ group, meeting, date: meeting.date ?? '' })),
    )
    .sort((one, other) => Number(one.date > other.date) - Number(one.date < other.date));
  type Entry = (typeof entries)[number];
  const recent = new Map<string | number, Entry[]>();
  for (const entry of entries) {
    const shared = new Map<Entry, number>();
    for (const feature of featuresOf(entry.meeting)) {
      const others = (recent.get(feature) ?? []).filter(({ group }) => group !== entry.group);
      for (const other of others) shared.set(other, (shared.get(other) ?? 0) + 1);
      recent.set(feature, [entry, ...others].slice(0, rules.neighbours));
    }
    const best = [...shared].sort(([, one], [, other]) => other - one).slice(0, rules.neighbours);
    for (const [{ meeting }] of best) yield [meeting, entry.meeting];
  }
}

function featuresOf({ members, template, extractKey, date }: Signature): (string | number)[] {
  return [
    ...members().keys,
    ...members().words.difference(members().keys),
    ...template().names,
    extractKey,
    date,
  ].filter((feature) => feature !== null);
}

/** True unless both meetings name their bodies, and the names differ. */
export function mayBeSameBody(one: Signature, other: Signature): boolean {
  if (one.body === null || other.body === null || isKindOfMeeting(one.body) || isKindOfMeeting(other.body)) return true;
  return areVariants(JSON.stringify([one.body, other.body, one.organization ?? other.organization, one.language]));
}

const areVariants = memoised((names) => {
  const [one, other, organization, language]: [string, string, string | null, string] = JSON.parse(names);
  return compareBodies(bodyName(one, organization), bodyName(other, organization), language) === 'variant';
});
