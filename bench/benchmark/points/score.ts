// Scores the decisions of one item against the points that its meeting disposed of.
import type { Outcome } from '#schemas/record.ts';

export interface KeyedPoint {
  /** Any of these is right. */
  readonly outcomes: readonly Outcome[];
  readonly subject: string;
  /** Procedure, an amendment or an addition, which needs no row. */
  readonly isOptional: boolean;
}

export interface Row {
  readonly outcome: Outcome;
  readonly kind: string | null;
  readonly title: string | null;
  readonly text: string;
  readonly operative: string | null;
}

export const tallies = [
  'right',
  'false',
  'missed',
  'unusualRight',
  'unusualFalse',
  'unusualMissed',
  'reversed',
] as const;
export type Tally = (typeof tallies)[number];

const same: Partial<Record<Outcome, Outcome>> = {
  'adopted-amended': 'adopted',
  elected: 'adopted',
  returned: 'referred',
  'no-decision': 'noted',
};
const isUnusual = (outcome: Outcome): boolean => ['rejected', 'postponed', 'referred', 'withdrawn'].includes(outcome);
const isPassed = (outcome: Outcome): boolean => outcome === 'adopted' || outcome === 'recommended';
const isStated = (outcome: Outcome | undefined): boolean => outcome !== 'unknown' && outcome !== 'noted';

/** The share of a subject's words that a row must have. */
const minShare = 0.75;

const wordsOf = (text: string): Set<string> => new Set(text.toLowerCase().match(/[\p{L}\p{N}]+/gu));

function says({ subject }: KeyedPoint, ...texts: (string | null)[]): boolean {
  const words = wordsOf(subject);
  return words.intersection(wordsOf(texts.join(' '))).size >= minShare * words.size;
}

/** `reversed`: a point that was refused or put off is shown as passed, and nowhere rightly. */
export function talliesOf(points: readonly KeyedPoint[], read: readonly Row[]): Tally[] {
  const rows = read.map((row) => ({ ...row, outcome: same[row.outcome] ?? row.outcome }));
  const needed = points.filter(({ isOptional, outcomes }) => !isOptional && isStated(outcomes[0]));
  const outcomes = new Set(points.flatMap((point) => point.outcomes));
  const isAllPutOff = ({ outcome }: Row): boolean =>
    isUnusual(outcome) && outcome !== 'rejected' && needed.every((point) => point.outcomes.includes(outcome));
  const found = needed.flatMap((point): Tally[] => {
    const isRight = rows.some(
      (row) =>
        point.outcomes.includes(row.outcome) && (isAllPutOff(row) || says(point, row.text, row.operative, row.title)),
    );
    if (!point.outcomes.every(isUnusual)) return [isRight ? 'right' : 'missed'];
    if (isRight) return ['right', 'unusualRight'];
    const isReversed = rows.some(
      (row) => isPassed(row.outcome) && (![...outcomes].some(isPassed) || says(point, row.operative)),
    );
    return ['missed', 'unusualMissed', ...(isReversed ? (['reversed'] as const) : [])];
  });
  const isFalse = ({ kind, outcome }: Row): boolean =>
    kind === 'business' &&
    isStated(outcome) &&
    !outcomes.has(outcome) &&
    !(outcome === 'adopted' && outcomes.has('noted'));
  const wrong = outcomes.has('unknown') ? [] : rows.filter(isFalse);
  return [
    ...found,
    ...wrong.flatMap(({ outcome }): Tally[] => (isUnusual(outcome) ? ['false', 'unusualFalse'] : ['false'])),
  ];
}
