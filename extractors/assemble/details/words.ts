// Compiles a language's words for the details of decisions, and finds them in spans.
import { byStart, disjoint } from '#extractors/annotations/spans.ts';
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { findPhrases, listMatcher, type PhraseMatcher, phraseMatcher } from '#extractors/text/phrases/matcher.ts';
import { type Span, trimmed } from '#extractors/text/span.ts';

/** The earlier kind wins a word that fits two: "Verkauf", "indtægtsbevilling". */
const kinds = ['income', 'expenditure', 'fee', 'other'] as const;

const against = (rows: Lexicon['language']['votes']['spoken']): string[] =>
  rows.flatMap(([option, phrases]) => (option === 'no' ? phrases : []));

export const detailWords = perLexicon(
  ({ language: { decisions, details, meeting, presence, results, sums, votes } }: Lexicon) => ({
    recommendations: listMatcher(details.recommendations),
    motions: listMatcher(details.motions),
    following: listMatcher(details.following),
    preceding: listMatcher(details.preceding),
    demonstratives: listMatcher(details.demonstratives),
    bareMotions: listMatcher(details.bareMotions ?? []),
    moving: listMatcher(details.moving),
    substance: listMatcher(details.substance),
    points: listMatcher(details.points),
    readings: listMatcher(details.readings),
    reasons: listMatcher(details.reasons),
    everybody: listMatcher(decisions.everybody),
    amendments: listMatcher(results.amendments),
    amounts: phraseMatcher(kinds.map((kind) => [kind, details.amounts[kind]] as const)),
    payments: listMatcher(details.payments),
    tables: phraseMatcher([
      ['receipts', sums.receipts],
      ['payments', sums.payments],
      ['offers', sums.offers],
    ] as const),
    recitals: listMatcher(sums.recitals),
    changes: listMatcher(sums.changes),
    decreases: listMatcher(sums.decreases),
    contingencies: listMatcher(sums.contingencies),
    costs: listMatcher(sums.costs),
    shares: listMatcher(sums.shares),
    contracts: listMatcher(details.contracts),
    offers: listMatcher(details.offers),
    cover: listMatcher(details.cover),
    bids: listMatcher(sums.bids),
    sales: listMatcher(sums.sales),
    tariffs: listMatcher(sums.tariffs),
    limits: listMatcher(sums.limits),
    ceilings: listMatcher(sums.ceilings),
    setting: listMatcher(sums.setting),
    replacing: listMatcher(sums.replacing),
    further: listMatcher([...sums.further, ...sums.changes]),
    budgeting: listMatcher(sums.budgeting),
    budgetSources: listMatcher(sums.budgetSources),
    wholes: listMatcher(sums.wholes),
    budgets: listMatcher(details.budgets),
    tax: listMatcher(details.tax),
    breakdown: listMatcher(details.breakdown),
    totals: listMatcher(details.totals),
    committees: listMatcher(details.committees),
    bodies: listMatcher([
      ...details.committees,
      ...meeting.names.flatMap(([role, nouns]) => (role === 'body' || role === 'both' ? nouns : [])),
    ]),
    superiors: listMatcher(details.superiors),
    regions: phraseMatcher(Object.entries(details.regions)),
    opposing: listMatcher([...details.opposing, ...against(votes.spoken)]),
    opposedBy: listMatcher([...details.opposedBy, ...against(votes.voterLeads)]),
    groups: listMatcher(details.groups),
    parties: listMatcher(details.parties),
    electing: listMatcher(details.electing),
    nominating: listMatcher(details.nominating),
    notElected: listMatcher(details.notElected),
    sitting: listMatcher(presence.sitting),
    accompanying: listMatcher(presence.besides),
    defeated: listMatcher(details.defeated),
    withholding: listMatcher(details.withholding),
    awaiting: listMatcher(details.awaiting),
    deciding: listMatcher(details.deciding),
    options: listMatcher(votes.options.flatMap(([, phrases]) => phrases)),
    things: listMatcher(details.things),
    places: listMatcher(details.places),
    occupations: listMatcher(details.occupations),
    offices: listMatcher(details.offices),
    respectively: listMatcher(details.respectively),
    othersAfter: listMatcher(details.othersAfter),
    othersBefore: listMatcher(details.othersBefore),
  }),
);

export interface Cue<Meaning = null> extends Span {
  readonly meaning: Meaning;
}

/** In printed order, with offsets into `folded`. Of matches that overlap, the longest is kept. */
export function cuesIn<Meaning>(matcher: PhraseMatcher<Meaning>, folded: string, span: Span): Cue<Meaning>[] {
  const matches = findPhrases(matcher, folded.slice(span.start, span.end)).map(({ meaning, start, end }) => ({
    meaning,
    ...trimmed(folded, { start: span.start + start, end: span.start + end }),
  }));
  if (matches.length < 2) return matches;
  return disjoint(matches.sort((a, b) => b.end - b.start - (a.end - a.start))).sort(byStart);
}

export function hasCue(matcher: PhraseMatcher<unknown>, folded: string, span: Span): boolean {
  return cuesIn(matcher, folded, span).length > 0;
}
