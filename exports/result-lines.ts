// Words the tallies, opponents and amounts of a search result, for the CLI, the website and the review app.
import { adopted } from '../catalogue/outcomes.ts';
import type { DecisionSummary } from '../schemas/decision-summary.ts';
import { amountLabels, outcomeLabels } from './labels.ts';

export interface ResultLine {
  /** Which decision the facts belong to. Empty if the item has only one. */
  readonly about: string;
  readonly facts: readonly (readonly [label: string, value: string])[];
}

const shown = { decisions: 3, names: 12, amounts: 4 };

const words = {
  en: {
    vote: 'Vote',
    pass: 'Vote to reject',
    fail: 'Motion failed',
    tied: 'Tied vote',
    yes: 'for',
    no: 'against',
    abstain: 'abstained',
    unanimous: 'unanimous',
    doubtful: 'check against the minutes',
    against: 'Voted against',
    dissent: 'Dissent',
    mentioned: 'Amounts mentioned',
    more: 'more',
    further: 'Other decisions with a vote or amount',
  },
  da: {
    vote: 'Afstemning',
    pass: 'Afstemning om afslag',
    fail: 'Forslaget faldt',
    tied: 'Stemmelighed',
    yes: 'for',
    no: 'imod',
    abstain: 'undlod',
    unanimous: 'enstemmigt',
    doubtful: 'kontrollér i referatet',
    against: 'Imod stemte',
    dissent: 'Mindretal',
    mentioned: 'Nævnte beløb',
    more: 'mere',
    further: 'Andre beslutninger med afstemning eller beløb',
  },
};
type Language = keyof typeof words;

/** Of many decisions, those that match the query are kept, and then the last, which settle the item. */
export function resultLines(decisions: readonly DecisionSummary[], language: Language): ResultLine[] {
  const all = decisions
    .map((decision) => ({ ...decision, facts: factsOf(decision, language) }))
    .filter(({ facts }) => facts.length > 0);
  const omitted = all.toSorted((a, b) => Number(a.matched) - Number(b.matched)).slice(0, -shown.decisions);
  const lines = all
    .filter((decision) => !omitted.includes(decision))
    .map(({ outcome, text, facts }) => {
      const about = outcome === 'unknown' ? text : `${outcomeLabels[language][outcome]}: ${text}`;
      return { about: decisions.length > 1 ? about : '', facts };
    });
  return omitted.length > 0 ? [...lines, { about: `${words[language].further}: ${omitted.length}`, facts: [] }] : lines;
}

function factsOf({ outcome, vote, dissent, amounts }: DecisionSummary, language: Language): ResultLine['facts'] {
  const t = words[language];
  const list = (values: readonly string[], limit: number): string =>
    values.slice(0, limit).join('; ') + (values.length > limit ? ` (+${values.length - limit} ${t.more})` : '');
  const isAdopted = adopted.includes(outcome);
  const counts = (['yes', 'no', 'abstain'] as const).map(
    (key) => vote && vote[key] !== null && `${vote[key]} ${t[key]}`,
  );
  const tally = [...counts, vote?.unanimous && t.unanimous, vote?.doubtful && t.doubtful].filter(Boolean).join(', ');
  const byKind = Map.groupBy(
    amounts.toSorted((a, b) => b.value - a.value),
    ({ kind }) => (isAdopted && kind) || 'other',
  );
  const sums = (['expenditure', 'income', 'fee', 'other'] as const).map((kind) => {
    const texts = (byKind.get(kind) ?? []).map(({ value, currency }) => {
      const minimumFractionDigits = Number.isInteger(value) ? 0 : 2;
      return `${value.toLocaleString(language, { minimumFractionDigits })} ${currency ?? ''}`.trim();
    });
    return [kind === 'other' ? t.mentioned : amountLabels[language][kind], list(texts, shown.amounts)] as const;
  });
  // A matter is rejected by a motion that fails, or by passing a motion to refuse it.
  const result = outcome === 'rejected' || vote?.result !== 'pass' ? vote?.result : null;
  const facts: ResultLine['facts'] = [
    [t[result ?? 'vote'], tally],
    [t.against, list(vote?.against ?? [], shown.names)],
    [t.dissent, list(dissent, shown.names)],
    ...sums,
  ];
  return facts.filter(([, value]) => value !== '');
}
