// Joins the groups of one organization that regularly prints several names: they share members and one run of meetings.
import { rules } from '../rules.ts';
import type { Signature } from '../signature.ts';
import { inOrder, type Match, mergeGroups, type Reasons } from './clusters.ts';
import { candidatePairs, evidenceOf, mayBeSameBody } from './evidence.ts';
import { areNumberedAlike } from './file-names.ts';
import { areVariants, compareOrganizations, compareSpellings, ownWords } from './name-similarity.ts';
import { bestName, hasOrganization } from './organization-names.ts';
import { runOf, type Step, sharesMembersAtChanges } from './runs.ts';
import { haveOtherMembers, overlapInTime, seriesOf, shareSomeMembers } from './series.ts';

interface Group {
  readonly meetings: readonly Signature[];
  readonly name: string;
  /** The dated meetings, by the names that they print. */
  readonly headings: readonly (readonly Signature[])[];
}

export function joinSpellings(groups: readonly (readonly Signature[])[], reasons: Reasons): Signature[][] {
  const named = groups.filter((group) => group.some(hasOrganization));
  const groupOf = new Map<Signature | undefined, Group>();
  for (const meetings of named) {
    const dated = meetings.filter(({ date }) => date !== null);
    const headings = [...Map.groupBy(dated, ({ organization, body }) => JSON.stringify([organization, body])).values()];
    const group = { meetings, headings, name: fullestName(meetings.filter(hasOrganization)) };
    for (const meeting of meetings) groupOf.set(meeting, group);
  }
  const pairs = Map.groupBy(
    candidatePairs(named).filter((pair) => mayBeSameBody(...pair)),
    (pair) => `${pair.map((meeting) => groupOf.get(meeting)?.meetings[0]?.id).sort()} ${pair[0].body}`,
  );
  const matches = [...pairs.values()].flatMap(([pair]): Match[] => {
    const [one, other] = pair?.map((meeting) => groupOf.get(meeting)) ?? [];
    return pair && one && other && isOneRun(one, other, pair[0])
      ? [{ pair, strength: 0, reason: 'another organization name, but shared members and one run of dates' }]
      : [];
  });
  const nameOf = ([first]: readonly Signature[]): Group | null => groupOf.get(first) ?? null;
  const alike = Map.groupBy(new Set(groupOf.values()), ({ name }) => ownWords(name)[0]);
  const variants = [...alike.values()].flatMap((same) =>
    same.flatMap((one, at) =>
      same.slice(at + 1, at + 1 + rules.neighbours).flatMap((other) => variantMatch(one, other)),
    ),
  );
  const joined = mergeGroups(groups, matches, { nameOf, conflicts }, reasons);
  // "Elm" must not bridge "Elm North" and "Elm South".
  const allOf = (meetings: readonly Signature[]): Group[] => [
    ...new Set(meetings.flatMap((one) => groupOf.get(one) ?? [])),
  ];
  const differ = (some: Group[], others: Group[]): boolean =>
    some.some((one) => others.some((other) => conflicts(one, other) || !areVariants(one.name, other.name)));
  return mergeGroups(joined, variants, { nameOf: allOf, conflicts: differ }, reasons);
}

/** Years in which a body does not replace all its members. */
const turnoverYears = 2;

/** Variants of a name whose files are named alike are one, unless they meet side by side. */
function variantMatch({ name, meetings }: Group, other: Group): Match[] {
  if (!areVariants(name, other.name) || !areNumberedAlike(meetings, other.meetings)) return [];
  const [own, others] = [seriesOf(meetings), seriesOf(other.meetings)];
  const areSeries = Math.min(meetings.length, other.meetings.length) > 1 && overlapInTime(meetings, other.meetings);
  const [one, second] = [meetings[0], other.meetings[0]];
  if (!one || !second || areSeries || haveOtherMembers(own, others, turnoverYears)) return [];
  return [{ pair: [one, second], strength: 0, reason: 'similar organization name, files named alike' }];
}

/** "Elm" must not join "Elm South" if its group also prints "Elm North". A rare addition is taken for a misreading. */
function fullestName(named: readonly Signature[]): string {
  const usual = bestName(named, 'organization') ?? '';
  const regular = [...Map.groupBy(named, ({ organization }) => organization ?? '')].flatMap(([name, same]) =>
    same.length > rules.outvotedPart * named.length && compareOrganizations(name, usual) === 'similar' ? name : [],
  );
  return regular.sort((one, other) => other.length - one.length)[0] ?? usual;
}

/** Sister organizations with one board often meet on one day. */
function conflicts(one: Group, other: Group): boolean {
  const datesOf = ({ meetings }: Group): Set<string> => new Set(meetings.flatMap(({ date }) => date ?? []));
  const [dates, others] = [datesOf(one), datesOf(other)];
  return (
    [one, other].every(({ meetings }) => meetings.some(({ supplied }) => supplied.organization)) ||
    compareSpellings(one.name, other.name) === 'distinct' ||
    2 * dates.intersection(others).size >= Math.min(dates.size, others.size)
  );
}

/** Compares the meetings of the body of `example`. The less alike the names are, the more evidence is needed. */
function isOneRun(one: Group, other: Group, example: Signature): boolean {
  const [own = [], others = []] = [one, other].map(({ headings }) =>
    headings
      .filter(([first]) => first && mayBeSameBody(example, first))
      .flat()
      .sort(inOrder),
  );
  const spelling = compareSpellings(one.name, other.name);
  const run = runOf(own, others);
  const { changes, repeats, isCrowded } = run;
  if (spelling === 'abbreviated')
    return shareSomeMembers(seriesOf(own), seriesOf(others)) || sharesMembersAtChanges(run, own);
  if (spelling !== 'extended' && Math.min(own.length, others.length) < 2) return false;
  const mostly = (test: (step: Step) => boolean): boolean =>
    2 * changes.filter(test).length >= Math.max(1, changes.length);
  if (spelling === 'extended') return mostly((step) => evidenceOf(...step).sharesMembers);
  return 2 * repeats.length >= changes.length && !isCrowded && mostly(hasSameMembers);
}

/** Neighbours may have the same surnames, so those need the same template too. */
function hasSameMembers([last, next]: Step): boolean {
  const { sameMembers, sharesMembers, sameTemplate } = evidenceOf(last, next);
  const full = [...last.members().keys.intersection(next.members().keys)].filter((key) => key.includes(' '));
  return full.length >= rules.sharedMembers
    ? sameMembers || (sharesMembers && sameTemplate)
    : sameMembers && sameTemplate;
}
