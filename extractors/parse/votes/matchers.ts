// Compiles the vote vocabulary of a language into phrase matchers.
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { listMatcher, phraseMatcher } from '#extractors/text/phrases/matcher.ts';

export const voteMatchers = perLexicon(({ language: { decisions, details, votes, results } }: Lexicon) => ({
  motions: listMatcher(votes.motions),
  moving: listMatcher(votes.moving),
  dropped: listMatcher(votes.dropped),
  unvoted: listMatcher([...votes.unvoted, ...details.unvoted]),
  noMotions: listMatcher(votes.noMotions),
  moverBefore: listMatcher(votes.moverBefore),
  moverAfter: listMatcher(votes.moverAfter),
  seconderBefore: listMatcher(votes.seconderBefore),
  seconderAfter: listMatcher(votes.seconderAfter),
  pairAfter: listMatcher(votes.pairAfter),
  proposals: listMatcher(votes.proposals),
  /** What a vote is taken on: "the motion", "Ordinance 12". */
  subjects: listMatcher([
    ...votes.proposals,
    ...decisions.proposed,
    ...decisions.numberLabels.map((label) => `${label} #`),
  ]),
  firstPerson: listMatcher(votes.firstPerson),
  results: phraseMatcher(votes.results),
  verdicts: phraseMatcher(votes.verdicts),
  wordings: listMatcher(results.wordings ?? []),
  carried: listMatcher(votes.carried),
  beside: phraseMatcher(votes.beside),
  held: listMatcher(votes.held),
  tallyLeads: listMatcher(votes.tallyLeads),
  majorities: phraseMatcher(votes.majorities),
  methods: phraseMatcher(votes.methods),
  counts: listMatcher(votes.counts),
  noCounts: listMatcher(votes.noCounts),
  shares: listMatcher(votes.shares),
  unlisted: listMatcher(votes.unlisted),
  proxies: listMatcher(votes.proxies),
  spoken: phraseMatcher(votes.spoken),
  voterLeads: phraseMatcher(votes.voterLeads),
  options: phraseMatcher(votes.options),
  sideNames: phraseMatcher(votes.sideNames ?? []),
  groups: listMatcher(details.groups),
  others: listMatcher(votes.others),
  /** An option as a label or in prose. */
  sides: phraseMatcher([...votes.options, ...votes.spoken]),
  consent: listMatcher(votes.consent),
  headings: listMatcher(votes.headings),
}));
