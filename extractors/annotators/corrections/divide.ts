// Divides a decision that joins several points, where a reviewer marks some of them as a decision of their own.
//
//   Ad 1. Godkendt.  Ad 2. Godkendt.  Ad 3. Godkendt.
//   ---------------  ~~~~~~~~~~~~~~~  ---------------     the selection, and the two rows that remain

import { type DecisionAnnotation, originalOf, passagesOf, restated } from '#extractors/annotations/annotation.ts';
import { decided } from '#extractors/annotations/outcome-table.ts';
import { passing } from '#extractors/annotations/proposal.ts';
import { hull, sharedLength } from '#extractors/annotations/spans.ts';
import { topicOf } from '#extractors/assemble/topics.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { moneyIn } from '#extractors/parse/amounts/amounts.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { outside, type Span, sliceOf } from '#extractors/text/span.ts';
import type { FactValues } from '#schemas/edits/correction.ts';
import type { Target } from './targets.ts';

export interface Division {
  readonly joined: Target;
  /** The rows that remain of it. Nobody has confirmed them by the selection. */
  readonly rest: readonly Target[];
  /** The decision that is marked, with its points. */
  readonly marked: Target;
}

type Part = NonNullable<DecisionAnnotation['verdicts']>[number];

/** The selection holds some of a row's verdicts, or some points of its recommendation. Undefined for any other. */
export function divisionBy(
  selection: readonly Span[],
  targets: readonly Target[],
  segmented: Segmented,
): Division | undefined {
  return targets
    .values()
    .map((target) => divided(target, selection, segmented))
    .find(Boolean);
}

function divided(joined: Target, selection: readonly Span[], segmented: Segmented): Division | undefined {
  const { annotation, evidence, points = [], under } = joined;
  if (annotation.role !== 'decision') return undefined;
  const row = originalOf(annotation);
  const whole = row.answer ?? hull(evidence);
  const parts = row.verdicts ?? [{ ...whole, points }];
  const isInText = sharedLength(evidence, selection) > 0;
  const isMarked = (span: Span): boolean => isSelected(span, selection);
  const own = isInText ? parts.filter(isMarked) : [];
  const isDivisible = isInText
    ? own.length < parts.length && own.length > 0
    : points.some(isMarked) && !points.every(isMarked);
  if (!isDivisible) return undefined;
  const runs = isInText
    ? [parts.filter(({ end }) => end <= hull(own).start), parts.filter(({ start }) => start >= hull(own).end)]
    : [parts.map((part) => ({ ...part, points: part.points.filter((each) => !isMarked(each)) }))];
  const marked: DecisionAnnotation = {
    ...hull(selection),
    ...{
      role: 'decision',
      source: 'correction',
      confidence: 1,
      topic: topicOf(annotation),
      passages: selection,
      otherVotes: row.otherVotes,
    },
    ...{
      answer: isInText ? hull(own) : whole,
      operative: own.flatMap((each) => each.points),
      verdicts: isInText ? own : undefined,
    },
  };
  const kept = runs.map((run) => rowOf(run, row, segmented)).filter((each) => passagesOf(each).length > 0);
  // A typed text is that of the whole row.
  const ownOf = ({ text, ...others }: FactValues): FactValues => (isInText || !text ? others : { ...others, text });
  const pieces = kept.map((piece) =>
    withTyped(piece, annotation, (values) => shareOf(ownOf(values), piece, [...kept, marked], segmented)),
  );
  const targetOf = (each: DecisionAnnotation): Target => {
    const operative = each.operative?.map((point) => ({ text: sliceOf(segmented.layout.text, point) }));
    return {
      annotation: each,
      evidence: passagesOf(each),
      values: { ...joined.values, operative },
      points: each.operative,
      under,
    };
  };
  const rest = pieces.map((piece) => targetOf({ ...restated(piece, 'correction'), replaces: [] }));
  // "Approved" may follow a proposal to refuse, and a point of the recommendation states no outcome at all.
  const stated = isInText ? outcomeIn(segmented, selection)?.outcome : undefined;
  const reading = (passing.has(stated) ? undefined : stated) ?? joined.values.outcome ?? 'unknown';
  return { joined, rest, marked: targetOf(decided(marked, { reading })) };
}

/** A selection may reach a little into the neighbour, or hold only a few words. */
function isSelected(span: Span, selection: readonly Span[]): boolean {
  return 2 * sharedLength([span], selection) > Math.min(span.end - span.start, sharedLength(selection, selection));
}

function rowOf(verdicts: readonly Part[], row: DecisionAnnotation, { layout }: Segmented): DecisionAnnotation {
  const answer = hull(verdicts);
  const others = [
    { start: 0, end: answer.start },
    { start: answer.end, end: layout.text.length },
  ];
  const passages = passagesOf(row).flatMap((each) => outside(each, others, layout.text));
  const operative = verdicts.flatMap(({ points }) => points);
  const ifOwn = (span: Span | undefined): Span | undefined =>
    span && sharedLength([span], passages) > 0 ? span : undefined;
  return {
    ...row,
    ...hull(passages),
    passages,
    answer,
    operative,
    verdicts,
    outcomeWords: ifOwn(row.outcomeWords),
    number: ifOwn(row.number),
  };
}

/** Repeats the earlier corrections of the joined row on one of its pieces. */
function withTyped(
  piece: DecisionAnnotation,
  { amends, ...earlier }: DecisionAnnotation,
  share: (values: FactValues) => FactValues,
): DecisionAnnotation {
  if (amends?.role !== 'decision') return piece;
  const { values = {}, confirms, correction, isReviewed } = earlier;
  return {
    ...restated(withTyped(piece, amends, share), earlier.source),
    values: share(values),
    confirms,
    correction,
    isReviewed,
  };
}

/** Each typed point, sum or name goes to the row that prints it, or else to the first. */
function shareOf(
  values: FactValues,
  piece: DecisionAnnotation,
  all: readonly DecisionAnnotation[],
  segmented: Segmented,
): FactValues {
  const { operative, amounts, elected, ...shared } = values;
  const wordsOf = (row: DecisionAnnotation): Span[] => [...passagesOf(row), ...(row.operative ?? [])];
  const holds = (isPrinted: (words: string) => boolean): boolean =>
    piece ===
    (all.find((row) => wordsOf(row).some((span) => isPrinted(sliceOf(segmented.layout.text, span)))) ?? all[0]);
  const hasSum =
    (value: number) =>
    (words: string): boolean =>
      moneyIn(words, segmented.lexicon).some((sum) => sum.value === value);
  return {
    ...shared,
    ...(operative && {
      operative: operative.filter(({ text }) => holds((words) => text.includes(words) || words.includes(text))),
    }),
    ...(amounts && { amounts: amounts.filter(({ value }) => holds(hasSum(value))) }),
    ...(elected && { elected: elected.filter(({ name }) => holds((words) => words.includes(name))) }),
  };
}
