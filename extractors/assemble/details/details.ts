// Adds to each decision what is read around it: operative text, amounts, dissent and elected people.

import { type FactAnnotation, originalOf } from '#extractors/annotations/annotation.ts';
import { firstOffset, hull, itemIndexAt, itemSpan, sharedLength, spansIn } from '#extractors/annotations/spans.ts';
import { itemWithout } from '#extractors/outline/sections/sections.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { isDoubtful } from '#schemas/decision.ts';
import type { FactValues } from '#schemas/edits/correction.ts';
import type { Amount, Decision, DecisionPart, Item, Vote } from '#schemas/record.ts';
import { entryTest } from '../consent.ts';
import type { MinutesFacts, SourceNotes } from '../facts.ts';
import { changedValues, markCorrected, valuesOf } from '../typed-values.ts';
import { amountsOf, sumsOf, withTypedText } from './amounts/amounts.ts';
import type { Reading } from './amounts/owners.ts';
import { isAt, isLeftOutside } from './amounts/places.ts';
import { separateTables } from './amounts/separate-tables.ts';
import type { Sum } from './amounts/states.ts';
import { type SumVerdict, verdictsOn, withUnlistedSums, withVerdicts } from './amounts/verdicts.ts';
import { dissentOf } from './dissent.ts';
import { electedOf } from './elected.ts';
import { operativeOf } from './operative/operative.ts';
import type { Sources } from './operative/search.ts';
import { type PartyScope, withPartyBallots } from './parties.ts';
import { type Place, passagesOf } from './place.ts';
import { retypedAmounts, typedAmounts, typedDissent, typedElected, typedOperative } from './typed.ts';

/** `origins` has the annotation of each decision by id. */
export function withDetails(
  items: readonly Item[],
  origins: ReadonlyMap<string, FactAnnotation>,
  scope: PartyScope,
  barredText: readonly Span[],
  { details, corrections, proposals = [] }: SourceNotes,
): { items: Item[]; sums: Sum[] } & Pick<MinutesFacts, 'amountsRead'> {
  const { segmented } = scope;
  const voted = items.map((item) => ({ ...item, votes: item.votes.map((vote) => withPartyBallots(vote, scope)) }));
  const isListed = entryTest(corrections?.uncorrected.items);
  const all = voted.map((item, i) =>
    item.decisions.flatMap((decision) => {
      const printedIn = segmented.items[itemIndexAt(segmented, firstOffset(decision.evidence))];
      // The sums and the recommendation of a consent entry are its own, although the motion on the list follows them.
      const isEntry = items.some((each) => each.id === printedIn?.id && isListed(each));
      const segment = printedIn?.parent === item.id && !isEntry ? printedIn : segmented.items[i];
      if (!segment) return [];
      const passages = passagesOf(segmented.layout, decision.evidence);
      // A decision that a higher source has put into a region overrules the map.
      const barred = spansIn(barredText, hull([segment.body, ...passages])).filter(
        (span) => sharedLength([span], passages) === 0,
      );
      const own = itemWithout(segment, barred, segmented.layout.text);
      const text = [itemSpan(segment), ...passages];
      const candidates = details?.filter(
        (each) => sharedLength([each], text) > 0 && sharedLength([each], barred) === 0,
      );
      const place = { ...scope, decision, passages, item, segment: own, barred, candidates };
      return readingOf(place, { origins, proposals });
    }),
  );
  const sums = sumsOf(all, separateTables(all, details));
  const verdicts = corrections?.verdicts ?? [];
  const found = new Map(all.flat().map((each) => [each.place.decision.id, amountsOf(sums.get(each) ?? [], each)]));
  const votes = voted.flatMap((item) => item.votes);
  const complete = voted.map((item, i) => {
    const own = (all[i] ?? []).map((each) => {
      const { decision } = each.place;
      const listed = listedAmounts(each, found.get(decision.id) ?? [], verdictsOn(decision, verdicts, items));
      return { decision: detailed(each, listed, votes), leftOut: listed.leftOut };
    });
    const amounts = own.flatMap(({ leftOut }) => leftOut);
    const decisions = own.map(({ decision }) => decision);
    return own.length > 0 ? { ...item, decisions, ...(amounts.length > 0 && { amounts }) } : item;
  });
  const typedIn = new Map(all.flat().map(({ place, lists }) => [place.decision.id, lists.at(-1)?.correction ?? 0]));
  return {
    items: withUnlistedSums(complete, verdicts, typedIn, segmented),
    sums: [...sums.values()].flat(),
    amountsRead: new Map(Array.from(found, ([id, amounts]) => [id, amounts.flatMap(({ evidence = [] }) => evidence)])),
  };
}

/** The latest of each value. Amounts follow a text that was typed after them. */
function typedValues(annotation: FactAnnotation | undefined, moved: DecisionPart[], place: Place): FactValues {
  if (!annotation) return {};
  const earlier = typedValues(annotation.amends, moved, place);
  const latest = { ...earlier, ...annotation.values };
  if (!earlier.amounts || annotation.values?.amounts) return latest;
  const printed = place.passages.map((span) => sliceOf(place.segmented.layout.text, span)).join(' ');
  const wording = ({ text = printed, operative = moved }: FactValues): string =>
    [text, ...operative.map((part) => part.text)].join('\n');
  return { ...latest, amounts: retypedAmounts(earlier.amounts, [wording(earlier), wording(latest)], place) };
}

interface TypedReading extends Reading {
  readonly typed: FactValues;
  /** The annotations that give the whole list of amounts, oldest first. */
  readonly lists: readonly FactAnnotation[];
  /** The operative text before any correction. */
  readonly moved: DecisionPart[];
  readonly operative: DecisionPart[];
}

function readingOf(place: Place, sources: Sources): TypedReading {
  const annotation = sources.origins.get(place.decision.id);
  const moved = operativeOf(place, sources);
  const typed = typedValues(annotation, moved, place);
  const operative = typed.operative?.map((part) => typedOperative(part, moved, place)) ?? moved;
  const marked = annotation?.role === 'decision' ? originalOf(annotation).amounts : undefined;
  const isAdded =
    annotation?.role === 'decision' && (originalOf(annotation).source === 'correction' || 'motion' in annotation);
  return { place, typed, lists: listsOf(annotation), moved, operative, marked, isAdded };
}

function listsOf(annotation: FactAnnotation | undefined): FactAnnotation[] {
  return annotation ? [...listsOf(annotation.amends), ...(annotation.values?.amounts ? [annotation] : [])] : [];
}

interface ListedAmounts {
  /** As they would be without a typed list. */
  readonly read: Amount[];
  readonly amounts: Amount[];
  /** Those that go to the item. */
  readonly leftOut: Amount[];
}

function listedAmounts(
  reading: TypedReading,
  found: readonly Amount[],
  verdicts: readonly SumVerdict[],
): ListedAmounts {
  const { place, typed, lists, operative } = reading;
  // A total that its rows stand for belongs to the decision, although it is not counted.
  const covered = found.flatMap((each) => (each.kind === 'other' && !isDoubtful(each) && each.evidence) || []);
  const isLeftOut = (amount: Amount): boolean =>
    isLeftOutside(amount, { ...place.decision, operative }) && !isAt(amount, covered);
  const read = withTypedText(withVerdicts(found, verdicts), reading);
  const listOf = (list: FactValues['amounts'], by: FactAnnotation | undefined): Amount[] =>
    withVerdicts(
      list ? typedAmounts(list, read, place, by?.isReviewed ? 'review' : 'correction') : read,
      verdicts,
      by?.correction,
    );
  const all = listOf(typed.amounts, lists.at(-1));
  // A later list lacks the sums that an earlier one has left out.
  const earlier = lists.slice(0, -1).flatMap((each) => listOf(each.values?.amounts, each));
  const leftOut = [...all, ...earlier.toReversed()].filter(
    (amount, i, others) => isLeftOut(amount) && !others.slice(0, i).some((other) => isAt(other, amount.evidence ?? [])),
  );
  const kept = (amounts: readonly Amount[]): Amount[] => amounts.filter((amount) => !isLeftOut(amount));
  return { read: kept(withVerdicts(read, verdicts)), amounts: kept(all), leftOut };
}

function detailed(reading: TypedReading, listed: ListedAmounts, allVotes: readonly Vote[]): Decision {
  const { place, typed, moved, operative } = reading;
  const { id, number, text, parts, outcome, outcomeVerbatim, votes, confidence, evidence } = place.decision;
  const read = { operative: moved, amounts: listed.read, dissent: dissentOf(place, allVotes) };
  const named = electedOf(place, operative);
  const elected = typed.elected?.map((person) => typedElected(person, named, place)) ?? named;
  const decision: Decision = {
    ...{ id, number, text, ...(parts && { parts }), ...(operative.length > 0 && { operative }) },
    ...{ outcome, outcomeVerbatim, votes },
    dissent: typed.dissent?.map((entry) => typedDissent(entry, read.dissent, place)) ?? read.dissent,
    amounts: listed.amounts,
    ...(elected.length > 0 && { elected }),
    ...(place.decision.typed && { typed: place.decision.typed }),
    ...(place.decision.confirmed && { confirmed: place.decision.confirmed }),
    ...{ confidence, evidence },
  };
  const changed = changedValues(
    valuesOf.decision({ ...decision, ...read, elected: named }),
    valuesOf.decision(decision),
  );
  return Object.keys(changed).length > 0 ? markCorrected(decision, 'decision', changed) : decision;
}
