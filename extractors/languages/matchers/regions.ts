// Compiles the words that show whose text it is into phrase matchers.
import { listMatcher, phraseMatcher } from '../../text/phrases/matcher.ts';
import { perLexicon } from '../lexicon.ts';

export const regionMatchers = perLexicon(({ language: { regions, attendance, decisions, presence } }) => ({
  reports: listMatcher(regions.reports),
  quorum: phraseMatcher([['not-met', regions.inquorate], ...attendance.quorum]),
  otherQuorums: listMatcher([...regions.otherQuorums, ...presence.singleItems]),
  arrivals: phraseMatcher(attendance.changes.filter(([change]) => change === 'arrival')),
  departures: phraseMatcher(attendance.changes.filter(([change]) => change === 'departure')),
  noBusiness: listMatcher(regions.noBusiness),
  adjourning: listMatcher(regions.adjourning),
  drafts: listMatcher(regions.drafts),
  submitted: listMatcher(regions.submitted),
  minutes: listMatcher(regions.minutes),
  corrections: listMatcher(regions.corrections),
  announced: listMatcher([...decisions.announcing, ...regions.announced]),
  annualReports: listMatcher(regions.annualReports),
  committees: listMatcher(regions.committees),
  authorities: listMatcher(regions.authorities),
  deciding: listMatcher(regions.deciding),
  rulings: listMatcher(regions.rulings),
  advising: listMatcher(regions.advising),
  agents: listMatcher(regions.agents),
  own: listMatcher(regions.own),
  planning: listMatcher(regions.planning),
  notified: listMatcher(regions.notified),
  results: listMatcher(regions.results),
  applications: listMatcher(regions.applications),
  permits: listMatcher(regions.permits),
  grants: listMatcher(regions.grants),
  consultees: listMatcher(regions.consultees),
  granting: listMatcher(regions.granting),
}));
