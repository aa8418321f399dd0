// Words the tallies, opponents and amounts of a search result, for the CLI, the website and the review app.

import { adopted } from '#catalogue/outcomes.ts';
import type { DecisionSummary, ItemSummary } from '#schemas/decision-summary.ts';
import { amountLabels, markedOutcome, outcomeLabels, resultLabels } from './labels.ts';
import { moneyText } from './money.ts';

export interface ResultLine {
  /** Which decision or vote the facts belong to. Empty for an item's only decision. */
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
    uncounted: 'no tally',
    doubtful: 'check against the minutes',
    against: 'Voted against',
    dissent: 'Dissent',
    mentioned: 'Amounts mentioned',
    more: 'more',
    quoted: 'quoted above',
    other: 'Vote under this item',
    consent: 'Consent vote on several items',
    further: 'Other decisions and votes',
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
    uncounted: 'uden stemmetal',
    doubtful: 'kontrollér i referatet',
    against: 'Imod stemte',
    dissent: 'Mindretal',
    mentioned: 'Nævnte beløb',
    more: 'mere',
    quoted: 'citeret ovenfor',
    other: 'Afstemning under punktet',
    consent: 'Samlet afstemning om flere punkter',
    further: 'Andre beslutninger og afstemninger',
  },
};
type Language = keyof typeof words;

/** Of many lines, those that match the query are kept, and then the last decisions, which settle the item. */
export function resultLines(summary: ItemSummary, language: Language, snippet = ''): ResultLine[] {
  const all = subjectsOf(summary, language, snippet)
    .map((subject) => ({
      ...subject,
      facts: Object.values(factsOf(subject, language, shown))
        .flat()
        .filter(hasValue),
    }))
    .filter(({ facts }) => facts.length > 0);
  const omitted = all.toSorted((a, b) => a.rank - b.rank).slice(0, -shown.decisions);
  const lines = all.filter((line) => !omitted.includes(line)).map(({ about, facts }) => ({ about, facts }));
  return omitted.length > 0 ? [...lines, { about: `${words[language].further}: ${omitted.length}`, facts: [] }] : lines;
}

const factColumns = ['tally', 'opponents', 'amounts'] as const;
export const resultColumns = [...factColumns, 'uncertain_outcomes'] as const;

/** The cells of `resultColumns`, with one line for each fact. No list is shortened. */
export function resultCells(summary: ItemSummary): string[] {
  const whole = { names: Infinity, amounts: Infinity };
  const all = subjectsOf(summary, 'en').map((subject) => ({ about: subject.about, ...factsOf(subject, 'en', whole) }));
  const uncertain = summary.decisions.flatMap((decision) => (decision.uncertain ? decision.outcome : []));
  const cells = factColumns.map((column) =>
    all
      .flatMap(({ about, [column]: facts }) =>
        facts.filter(hasValue).map((fact) => fact.join(': ') + (about && ` [${about}]`)),
      )
      .join('\n'),
  );
  return [...cells, uncertain.join('; ')];
}

const hasValue = ([, value]: readonly [string, string]): boolean => value !== '';

interface Subject extends Pick<DecisionSummary, 'outcome' | 'vote' | 'dissent' | 'amounts'> {
  readonly about: string;
  readonly rank: number;
}

/** Characters at the start of a snippet by which it is recognised in a decision. */
const snippetOpening = 40;

/** Either may be shortened. */
function isQuoted(text: string, snippet: string): boolean {
  const [own = '', quote = ''] = [text, snippet].map((each) => each.replaceAll(/[…\s]+/gu, ' ').trim());
  return quote.includes(own) || (quote.length >= snippetOpening && own.includes(quote.slice(0, snippetOpening)));
}

/** A decision or motion that the result's snippet quotes is not printed again, unless another one opens alike. */
function subjectsOf({ decisions, otherVotes }: ItemSummary, language: Language, snippet = ''): Subject[] {
  const once = (text: string, all: readonly (string | null)[]): string => {
    const quoted = all.filter((each) => each && isQuoted(each, snippet));
    return quoted.length === 1 && quoted[0] === text ? words[language].quoted : text;
  };
  const [texts, motions] = [decisions.map(({ text }) => text), otherVotes.map(({ motion }) => motion)];
  const decided = decisions.map(({ matched, ...rest }) => {
    const text = once(rest.text, texts);
    const { outcome, uncertain } = rest;
    const about =
      outcome === 'unknown' ? text : `${markedOutcome(outcomeLabels[language][outcome], uncertain, language)}: ${text}`;
    return { ...rest, about: decisions.length > 1 ? about : '', rank: matched ? 2 : 1 };
  });
  const voted = otherVotes.map((vote): Subject => {
    const kind = words[language][vote.consent ? 'consent' : 'other'];
    const motion = vote.motion && once(vote.motion, motions);
    const about = [kind, vote.result && resultLabels[language][vote.result], motion].filter(Boolean).join(' · ');
    return { outcome: 'unknown', vote, dissent: [], amounts: [], about, rank: 0 };
  });
  return [...decided, ...voted];
}

function factsOf(
  { outcome, vote, dissent, amounts }: Subject,
  language: Language,
  limits: Omit<typeof shown, 'decisions'>,
): Record<(typeof factColumns)[number], ResultLine['facts']> {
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
    const texts = (byKind.get(kind) ?? []).map(({ value, currency }) => moneyText(value, currency, language));
    return [kind === 'other' ? t.mentioned : amountLabels[language][kind], list(texts, limits.amounts)] as const;
  });
  // A matter is rejected by a motion that fails, or by passing a motion to refuse it.
  const result = outcome === 'rejected' || vote?.result !== 'pass' ? vote?.result : null;
  return {
    // Without counts, the label still says what the opponents were against.
    tally: [[t[result ?? 'vote'], tally || (result && vote?.against.length ? t.uncounted : '')]],
    opponents: [
      [t.against, list(vote?.against ?? [], limits.names)],
      [t.dissent, list(dissent, limits.names)],
    ],
    amounts: sums,
  };
}
