// Words the votes, people and sums of a listed decision, for the command line and the review app.
import type { ListedDecision, ListedVote, Matter } from '#catalogue/decisions/schema.ts';
import { outcomeLabels } from '../labels.ts';
import { moneyText } from '../money.ts';

const words = {
  en: {
    ...{ vote: 'Vote', consent: 'Consent vote', other: 'Other vote', failed: 'motion failed', tied: 'tied' },
    ...{
      yes: 'for',
      no: 'against',
      abstain: 'abstained',
      unanimous: 'unanimous',
      doubtful: 'check against the minutes',
    },
    ...{
      moved: 'Moved by',
      opposed: 'Opposed by',
      abstained: 'Abstained',
      absent: 'Absent',
      sums: 'Sums',
      more: 'more',
    },
    ...{ to: 'to', month: 'a month', year: 'a year' },
    ...{ measure: 'Measure', readings: 'Earlier readings' },
    matter: { later: 'Later', pending: 'Still to come', none: 'no later step found' },
    rejections: { failed: 'Motion failed', refused: 'Decided to refuse', unknown: null },
  },
  da: {
    ...{ vote: 'Afstemning', consent: 'Samlet afstemning', other: 'Anden afstemning', failed: 'forslaget faldt' },
    ...{ tied: 'stemmelighed', yes: 'for', no: 'imod', abstain: 'undlod', unanimous: 'enstemmigt' },
    ...{ doubtful: 'kontrollér i referatet', moved: 'Foreslået af', opposed: 'Imod var', abstained: 'Undlod' },
    ...{ absent: 'Fraværende', sums: 'Beløb', more: 'mere', to: 'til', month: 'om måneden', year: 'om året' },
    ...{ measure: 'Retsakt', readings: 'Tidligere behandlinger' },
    matter: { later: 'Senere', pending: 'Afventer', none: 'ingen senere behandling fundet' },
    rejections: { failed: 'Forslaget faldt', refused: 'Besluttet at afslå', unknown: null },
  },
};
type Language = keyof typeof words;
export type Fact = readonly [label: string, value: string];

/** A table of payments can have hundreds. */
const shownSums = 4;

export function factsOf(
  decision: ListedDecision,
  language: Language,
  dateText = (date: string): string => date,
): Fact[] {
  const t = words[language];
  const { votes, sums } = decision;
  const hasDeciding = votes.some(({ deciding }) => deciding);
  const amounts = Array.from(
    Map.groupBy(sums, (sum) => sumText(sum, language)),
    ([text, { length }]) => (length > 1 ? `${length} × ${text}` : text),
  );
  const more = amounts.length > shownSums ? ` (+${amounts.length - shownSums} ${t.more})` : '';
  const facts: Fact[] = [
    ...matterFacts(decision.matter, language, dateText),
    [t.measure, measureText(decision) ?? ''],
    [t.readings, decision.earlierReadings.map(({ date }) => date && dateText(date)).join(', ')],
    ...votes.map((vote): Fact => {
      const kind = hasDeciding && !vote.deciding ? 'other' : 'vote';
      return [t[vote.consent ? 'consent' : kind], tallyOf(vote, language)];
    }),
    ...(['moved', 'opposed', 'abstained', 'absent'] as const).map(
      (role): Fact => [t[role], decision[role].map(({ name }) => name).join(', ')],
    ),
    [t.sums, amounts.slice(0, shownSums).join('; ') + more],
  ];
  return [...new Map(facts.filter(([, value]) => value !== '').map((fact) => [fact.join(), fact])).values()];
}

/** A later step comes first. Nothing is said of a final decision. */
export function matterFacts(matter: Matter | null, language: Language, dateText: (date: string) => string): Fact[] {
  const t = words[language].matter;
  const { status, later, awaits } = matter ?? {};
  const facts: Fact[] = [];
  if (later) {
    const { outcome, body, date } = later;
    const said = outcome && outcome !== 'unknown' && outcomeLabels[language][outcome];
    facts.push([t.later, [said, body, date && dateText(date)].filter(Boolean).join(', ')]);
  }
  if (status === 'pending') facts.push([t.pending, awaits ? `${awaits} (${t.none})` : t.none]);
  return facts;
}

/** `Ordinance 2024-14A` */
export function measureText({ measure }: Pick<ListedDecision, 'measure'>): string | null {
  return measure?.replaceAll(/^.|\S+$/gu, (part) => part.toUpperCase()) ?? null;
}

/** Null unless it is certain that the decision was rejected, and known how. */
export function rejectionText(
  { rejection, uncertain }: Pick<ListedDecision, 'rejection' | 'uncertain'>,
  language: Language,
): string | null {
  return rejection && !uncertain ? words[language].rejections[rejection] : null;
}

function sumText({ value, currency, period, payee }: ListedDecision['sums'][number], language: Language): string {
  const t = words[language];
  return [moneyText(value, currency, language), period && t[period], payee && `${t.to} ${payee}`]
    .filter(Boolean)
    .join(' ');
}

/** The warning of a list whose period has meetings with unread pages. */
export function unreadText(meetings: number, language: Language): string {
  return language === 'da'
    ? `${meetings} ${meetings === 1 ? 'møde' : 'møder'} i denne periode har ulæste sider, så der kan mangle beslutninger.`
    : `${meetings} ${meetings === 1 ? 'meeting in this period has' : 'meetings in this period have'} unread pages, so decisions may be missing.`;
}

export function tallyOf(vote: ListedVote, language: Language): string {
  const t = words[language];
  const counts = (['yes', 'no', 'abstain'] as const).map((key) => vote[key] !== null && `${vote[key]} ${t[key]}`);
  const result = (vote.result === 'fail' && t.failed) || (vote.result === 'tied' && t.tied);
  return [...counts, vote.unanimous && t.unanimous, result, vote.doubtful && t.doubtful].filter(Boolean).join(', ');
}
