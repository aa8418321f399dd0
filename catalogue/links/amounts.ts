// Decides which amounts belong in a sum of expenditure, so that money that is printed several times counts once.
import { cuesIn, detailWords, hasCue } from '../../extractors/assemble/details/words.ts';
import { lexiconFor } from '../../extractors/languages/languages.ts';
import { restates } from '../../extractors/parse/decisions/restatement.ts';
import { fold } from '../../extractors/text/folding.ts';
import { sharedTerms, termsOf } from '../facets/terms.ts';
import { rules } from './rules.ts';
import { titleIndex } from './title-index.ts';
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

/** Expenditure in an adopted decision. */
export interface Grant {
  readonly id: string;
  readonly item: MoneyItem;
  readonly decision: string;
  /** Value and currency. */
  readonly sum: string;
  readonly value: number;
  readonly verbatim: string;
  readonly currency: string | null;
  readonly payee: string | null;
  readonly payeeId: string | null;
  readonly period: string | null;
  /** A person has counted it. */
  readonly isSpent: boolean;
  /** Where it is printed. Two decisions may refer to one list. */
  readonly offset: number | null;
  /** The words that state it: the decision's own, or else its operative text. */
  readonly wording: string;
  readonly isOperative: boolean;
  /** It is printed outside those words, as the row of a table is. */
  readonly isApart: boolean;
  /** The title of its item states the same sum. */
  readonly isInTitle: boolean;
  /** Its decision has a vote. */
  readonly isVoted: boolean;
}

/** `undecided`: nothing shows that the last reading of its measure passed, or a later purchase seems to replace it. */
export type Exclusion = CountReason | 'undecided';

export interface LeftOut {
  readonly reason: Exclusion;
  /** The grant that takes its place, if there is one. */
  readonly by?: Grant | undefined;
}

/** Why a grant is left out of sums, by id. Both lists are of one organization, and the grants in order of time. */
export function repeatedGrants(grants: readonly Grant[], items: readonly MoneyItem[]): Map<string, LeftOut> {
  const byId = new Map(items.map((item) => [item.id, item]));
  const sumsOf = new Map(
    Array.from(
      Map.groupBy(grants, ({ item }) => item),
      ([item, own]) => [item, new Set(own.map(({ sum }) => sum))],
    ),
  );
  const withTitle = titleIndex(items.filter((item) => item.isIneffective || sumsOf.has(item)));
  const bySum = Map.groupBy(grants, ({ sum, item }) => `${sum} ${item.meeting}`);
  const byItem = Map.groupBy(grants, ({ item }) => item);
  const byCase = Map.groupBy(grants, ({ sum, item }) => `${sum} ${item.caseId ?? item.id}`);
  const reasons = new Map<string, LeftOut>();
  for (const grant of grants) {
    const { id, item, sum } = grant;
    const after = (same: readonly Grant[] = []): readonly Grant[] => same.slice(same.indexOf(grant) + 1);
    const equal = bySum.get(`${sum} ${item.meeting}`) ?? [];
    const others = equal.length > 1 ? equal.filter((other) => !amendsBudget(other)) : equal;
    const isBudgeted = !others.includes(grant) && others.length > 0;
    const steps = stepsFrom(item, byId);
    const byReadings = readingExclusion(grant, steps, sumsOf);
    const equalIn = (other: MoneyItem): Grant | undefined => byItem.get(other)?.find((each) => each.sum === sum);
    const restated = isBudgeted
      ? others[0]
      : after(others.length > 0 ? others : equal).find((other) => isRestated(grant, other));
    const nextStep = after(byCase.get(`${sum} ${item.caseId ?? item.id}`)).find((other) =>
      isNextStep(grant, other.item),
    );
    if (restated) reasons.set(id, { reason: 'another decision of the item states it', by: restated });
    else if (byReadings && byReadings !== 'undecided')
      reasons.set(id, { reason: byReadings, by: steps.slice(1).map(equalIn).findLast(Boolean) });
    else if (nextStep) reasons.set(id, { reason: 'a later meeting grants the same sum in this case', by: nextStep });
    else {
      const later = withTitle(item).find(
        (other) => decidesAfter(item, other) && isSameMatter(grant, other, sumsOf.get(other)),
      );
      const by = later && (equalIn(later) ?? byItem.get(later)?.[0]);
      if (later) reasons.set(id, { reason: 'another body decided the same matter later', by });
      else if (byReadings) reasons.set(id, { reason: byReadings });
    }
  }
  return reasons;
}

/** The item, and those that take up its matter one after the other. */
function stepsFrom(item: MoneyItem, byId: ReadonlyMap<string, MoneyItem>): MoneyItem[] {
  const steps = new Set([item]);
  for (const { next } of steps) steps.add(byId.get(next ?? '') ?? item);
  return [...steps];
}

/** The sum of a measure counts at the last reading that states one, and only if the last reading of all passed. */
function readingExclusion(
  { item, sum }: Grant,
  steps: readonly MoneyItem[],
  sumsOf: ReadonlyMap<MoneyItem, ReadonlySet<string>>,
): Exclusion | undefined {
  if (steps.every(({ reading }) => reading === 0)) return undefined;
  const last = steps.at(-1) ?? item;
  const laterSums = steps.slice(1).flatMap((step) => [...(sumsOf.get(step) ?? [])]);
  if (last.isIneffective) return 'not adopted';
  if (laterSums.includes(sum)) return 'a later meeting grants the same sum in this case';
  if (laterSums.some((later) => !sumsOf.get(item)?.has(later))) return 'not adopted';
  return last.reading === 1 || !last.hasPassed ? 'undecided' : undefined;
}

/** A budget amendment of the same sum only provides the money for a contract or grant of the meeting. */
function amendsBudget({ item, wording }: Grant): boolean {
  const text = fold(`${item.title}. ${wording}`);
  return hasCue(detailWords(lexiconFor(item.language)).budgets, text, { start: 0, end: text.length });
}

/** Two decisions of one item that each word their own grant are two grants, even if the sums are equal. */
function isRestated(one: Grant, other: Grant): boolean {
  // Equal rows of two tables are two payments.
  if (one.isApart && other.isApart && one.offset !== other.offset) return false;
  if (one.item.parent === other.item.id || other.item.parent === one.item.id) return true;
  if (one.decision === other.decision) return false;
  // A reviewer may have counted a table that a decision in another item approves.
  if (one.offset !== null && one.offset === other.offset) return true;
  if (one.item !== other.item) return false;
  if (one.isOperative !== other.isOperative || one.wording === other.wording) return true;
  // A spoken "Move to approve" takes its sum from the title, and the clerk's summary of that motion states it.
  if (one.isInTitle && one.isApart !== other.isApart) return true;
  if (one.isVoted && other.isVoted) return false;
  // A report may describe in its own words what the motion then grants.
  const isReport =
    one.isVoted !== other.isVoted && sharedTerms(one.wording, other.wording, one.item.language) >= rules.sameGrant;
  return isReport || restates(one.wording, other.wording, lexiconFor(one.item.language));
}

/** One body may file unrelated grants under one case number, so there the titles must agree too. Its bills recur each month. */
function isNextStep({ item, wording }: Grant, later: MoneyItem): boolean {
  if (!isSoonAfter(item, later)) return false;
  const text = fold(`${item.title}. ${wording}`);
  const cues = cuesIn(detailWords(lexiconFor(item.language)).tables, text, { start: 0, end: text.length });
  const paysBills = cues.some(({ meaning }) => meaning === 'payments');
  return item.bodyId !== later.bodyId || ((item.next === later.id || titleMatch(item, later) > 0) && !paysBills);
}

/** A committee's approval yields to the council's own sum, or to its refusal. */
function decidesAfter(item: MoneyItem, later: MoneyItem): boolean {
  const isOtherCase = item.hasCaseNumber && later.hasCaseNumber && item.caseId !== later.caseId;
  const isOtherBody = item.bodyId !== null && later.bodyId !== null && item.bodyId !== later.bodyId;
  return isOtherBody && !isOtherCase && isSoonAfter(item, later) && item.day !== later.day;
}

/** Every committee may have an item "Applications" with grants of its own, so a matching title is not enough. */
function isSameMatter({ item, sum }: Grant, later: MoneyItem, sums: ReadonlySet<string> | undefined): boolean {
  if (item.caseId !== null && item.caseId === later.caseId) return true;
  const words = termsOf(item.title, item.language).length;
  return sums === undefined ? words >= rules.specificTitle : words > 0 && sums.has(sum);
}

export function isSoonAfter(item: MoneyItem, later: MoneyItem): boolean {
  if (item.scope === null || item.day === null || later.day === null || item.meeting === later.meeting) return false;
  return later.day >= item.day && later.day - item.day <= rules.proposalDays;
}
