// Says how two sums stand to each other, and which of them a later reading or another body overrules.
import type { Claim } from '#extractors/assemble/same/claim.ts';
import { compare, proposalDays } from '#extractors/assemble/same/compare.ts';
import type { Relation } from '#extractors/assemble/same/pair.ts';
import { type Titled, titleMatch } from './titles.ts';

/** The values of `amounts.count_reason`. */
export type CountReason =
  | 'adopted expenditure'
  | 'another version of the minutes is counted'
  | 'not adopted'
  | 'its kind is unknown: extract the document again'
  | 'not expenditure'
  | 'another decision of the item states it'
  | 'a later meeting grants the same sum in this case'
  | 'another body decided the same matter later';

/** An item of a preferred document. */
export interface MoneyItem extends Titled {
  readonly id: string;
  readonly parent: string | null;
  /** Null if the organization is unknown, so that no other meeting can be compared. */
  readonly scope: string | null;
  readonly meeting: string;
  readonly day: number | null;
  readonly bodyId: string | null;
  readonly caseId: string | null;
  readonly hasCaseNumber: boolean;
  /** It rejects, withdraws or passes on what was proposed, and adopts nothing. */
  readonly isIneffective: boolean;
  /** Its last decision with an effect adopts something. */
  readonly hasPassed: boolean;
  /** 0 if it names none. */
  readonly reading: number;
  /** The id of the item that takes up its matter. */
  readonly next: string | null;
}

/** A sum in an adopted decision that is expenditure, or may be. */
export interface Grant {
  readonly id: string;
  readonly item: MoneyItem;
  readonly decision: string;
  readonly claim: Claim;
  readonly currency: string | null;
  readonly payeeId: string | null;
  /** Where it is printed. Two decisions may refer to one list. */
  readonly offset: number | null;
  /** It counts unless another takes its place. */
  readonly isCounted: boolean;
  /** A person has counted it. */
  readonly isSpent: boolean;
}

/** `undecided`: nothing shows that the last reading of its measure passed, or a later purchase seems to replace it. */
export type Exclusion = CountReason | 'undecided';

export interface LeftOut {
  readonly reason: Exclusion;
  /** The grant that takes its place, if there is one. */
  readonly by?: Grant | undefined;
}

export function relationOf(first: Grant, second: Grant): Relation {
  const [one, other] = [first.item, second.item];
  const hasOnePayee = first.payeeId !== null && first.payeeId === second.payeeId;
  if (one.meeting !== other.meeting)
    return { within: 'archive', hasOnePayee, days: daysBetween(one, other), link: linkOf(first, other) };
  if (first.offset !== null && first.offset === second.offset) return { within: 'print' };
  const isNested = one.parent === other.id || other.parent === one.id;
  return { within: one === other ? 'item' : isNested ? 'nested' : 'meeting', hasOnePayee };
}

function daysBetween(item: MoneyItem, later: MoneyItem): number {
  if (item.scope === null || item.day === null || later.day === null || later.day < item.day) return Infinity;
  return later.day - item.day;
}

/** One body may file unrelated grants under one case number, so there the titles must agree too. */
function linkOf({ item, claim }: Grant, later: MoneyItem): Relation['link'] {
  if (daysBetween(item, later) > proposalDays) return undefined;
  const isOneCase = item.caseId !== null && item.caseId === later.caseId;
  if (isOneCase && item.bodyId !== later.bodyId) return 'body';
  if (item.next !== later.id && titleMatch(item, later) === 0) return undefined;
  if (item.bodyId === later.bodyId) return isOneCase ? 'case' : 'title';
  return decidesAfter(item, later) && claim.topic.length > 0 ? 'body' : undefined;
}

/** A committee's approval yields to the council's own sum, or to its refusal. */
function decidesAfter(item: MoneyItem, later: MoneyItem): boolean {
  const isOtherCase = item.hasCaseNumber && later.hasCaseNumber && item.caseId !== later.caseId;
  const isOtherBody = item.bodyId !== null && later.bodyId !== null && item.bodyId !== later.bodyId;
  return isOtherBody && !isOtherCase && item.day !== later.day && daysBetween(item, later) <= proposalDays;
}

/** The sums under one key that another is compared with. */
export const maxCandidates = 12;

/** The items of one organization. An id always gives the same object. */
export type MoneyItems = (id: string) => MoneyItem | undefined;

/**
 * Why a grant is left out, by id, for the items that are wanted. The grants are in order of time. Whatever this reads
 * of other items, `business/sums.ts` must select with them.
 */
export function overruledGrants(
  grants: readonly Grant[],
  items: MoneyItems,
  isWanted: (item: MoneyItem) => boolean,
): Map<string, LeftOut> {
  const byItem = Map.groupBy(grants, ({ item }) => item);
  const bySum = Map.groupBy(grants, ({ item, claim }) => `${item.id} ${claim.cents}`);
  const found = new Map<string, LeftOut>();
  for (const [item, own] of byItem) {
    if (!isWanted(item)) continue;
    const steps = stepsFrom(item, items);
    const last = steps.at(-1) ?? item;
    const readings = steps.some(({ reading }) => reading > 0) ? steps.slice(1).reverse() : undefined;
    const isAmended = readings?.some((step) =>
      byItem.get(step)?.some(({ claim }) => !bySum.has(`${item.id} ${claim.cents}`)),
    );
    const superiors = steps.filter((step) => decidesAfter(item, step));
    const isRefused = superiors.findLast(({ isIneffective, hasPassed }) => isIneffective || hasPassed)?.isIneffective;
    for (const grant of own) {
      const equalIn = (others: readonly MoneyItem[]): Grant[] =>
        others.flatMap(({ id }) => bySum.get(`${id} ${grant.claim.cents}`)?.slice(0, maxCandidates) ?? []);
      const again = equalIn(readings ?? []).find(
        (other) =>
          compare(grant.claim, other.claim, { ...relationOf(grant, other), link: 'reading' }).verdict === 'same',
      );
      const [superior] = equalIn(superiors).length > 0 ? [] : superiors.filter((step) => byItem.has(step));
      // The sum of a measure counts at the last reading that states one, and only if the last reading of all passed.
      if (readings && (last.isIneffective || (!again && isAmended))) found.set(grant.id, { reason: 'not adopted' });
      else if (again) found.set(grant.id, { reason: 'a later meeting grants the same sum in this case', by: again });
      else if (superior || isRefused)
        found.set(grant.id, {
          reason: 'another body decided the same matter later',
          by: superior && byItem.get(superior)?.[0],
        });
      else if (readings && (last.reading === 1 || !last.hasPassed)) found.set(grant.id, { reason: 'undecided' });
    }
  }
  return found;
}

/** The item, and those that take up its matter one after the other. */
function stepsFrom(item: MoneyItem, items: MoneyItems): MoneyItem[] {
  const steps = new Set([item]);
  for (const { next } of steps) steps.add((next && items(next)) || item);
  return [...steps];
}
