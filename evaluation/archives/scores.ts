// The verdicts of the archives' scorers, and the scores that they add up to.

/** docs/evaluation.md defines them. */
export const measures = [
  ...(['decisions', 'items', 'attachments', 'spending', 'chairs'] as const),
  ...(['business', 'kinds', 'contested', 'tallies', 'paid', 'payees', 'topics', 'marked', 'unmarked'] as const),
] as const;
export type Measure = (typeof measures)[number];

/** A `wrong` fact is both false and missed. A `half` one is incomplete, and says so. */
export const verdicts = ['right', 'false', 'missed', 'wrong', 'half'] as const;
export type FactScore = (typeof verdicts)[number];

export interface Judged {
  readonly measure: Measure;
  readonly verdict: FactScore;
}

export interface Finding extends Judged {
  /** Identifies the fact within its file and measure: its index in the key, or the `rowName` of one that the key lacks. */
  readonly fact: string;
  /** Quotes the minutes, so it must never be committed, nor shown for a validation set. */
  readonly detail: string;
}

export function finding(measure: Measure, verdict: FactScore, fact: string | number, ...details: string[]): Finding {
  return { measure, verdict, fact: String(fact), detail: details.filter(Boolean).join(' | ') };
}

export type Counts = Readonly<Record<FactScore | 'total', number>>;

export function countsOf(findings: readonly Judged[], measure: Measure): Counts {
  const counts = { right: 0, false: 0, missed: 0, wrong: 0, half: 0, total: 0 };
  for (const each of findings.filter((other) => other.measure === measure)) {
    counts[each.verdict]++;
    counts.total++;
  }
  return counts;
}

const scoredByF1: readonly Measure[] = ['decisions', 'items', 'attachments', 'business', 'contested', 'payees'];

/** Their score is the share of wrong rows, so they have no floor. */
export const errorRates: readonly Measure[] = ['marked', 'unmarked'];

/** With fewer facts, a measure has no score. */
const minFacts: Partial<Record<Measure, number>> = { items: 10, attachments: 10, spending: 3, chairs: 3 };

/** From 0 to 100, or null with too few facts. */
export function scoreOf(findings: readonly Judged[], measure: Measure): number | null {
  const counts = countsOf(findings, measure);
  const isF1 = scoredByF1.includes(measure);
  const facts = isF1 && measure in minFacts ? counts.total - counts.false : counts.total;
  if (facts < (minFacts[measure] ?? 1)) return null;
  if (isF1) return (200 * counts.right) / (counts.total + counts.right + counts.wrong);
  return (100 * (errorRates.includes(measure) ? counts.false : counts.right + counts.half / 2)) / counts.total;
}

/** The percentage of the rows with a known outcome that are marked uncertain. */
export function markedShare(findings: readonly Judged[]): number | null {
  const [marked, unmarked] = [countsOf(findings, 'marked').total, countsOf(findings, 'unmarked').total];
  return marked + unmarked === 0 ? null : (100 * marked) / (marked + unmarked);
}
