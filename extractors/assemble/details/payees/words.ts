// Compiles a language's words for payees.
import { perLexicon } from '#extractors/languages/lexicon.ts';
import { companyWords } from '#extractors/text/international.ts';
import { listMatcher, phraseMatcher } from '#extractors/text/phrases/matcher.ts';

export const withoutStops = (word: string): string => word.replaceAll('.', '');

const timeUnits = ['year', 'quarter', 'month', 'weekOfYear'];

export const payeeWords = perLexicon(({ language: { attendance, details, general, meeting, payees, code } }) => ({
  links: payees.links.map(({ words, after }) => ({ words: listMatcher(words), after: listMatcher(after) })),
  linkWords: listMatcher([...new Set(payees.links.flatMap(({ words }) => words))]),
  purposeLinks: listMatcher(payees.purposeLinks),
  organisations: listMatcher(payees.organisations),
  offers: listMatcher(payees.offers),
  subjects: listMatcher(payees.subjects),
  agreements: listMatcher(payees.agreements),
  notLinks: listMatcher(payees.notLinks),
  leads: listMatcher(payees.leads),
  follows: listMatcher(payees.follows),
  applying: listMatcher(payees.applying),
  payers: listMatcher(payees.payers),
  fillers: listMatcher([...payees.fillers, ...attendance.honorifics]),
  connectors: new Set([...payees.connectors, '&', '+']),
  functionWords: new Set([...general.functionWords, ...details.prepositions]),
  forms: new Set([...companyWords, ...meeting.forms.map(withoutStops), ...payees.forms]),
  units: new Set(
    timeUnits.map((unit) => new Intl.DisplayNames(code, { type: 'dateTimeField' }).of(unit)?.toLowerCase()),
  ),
  notPayees: listMatcher(payees.notPayees),
  ownNames: new Set(payees.ownNames),
  grants: listMatcher(payees.grants),
  columns: listMatcher(payees.columns),
  purposes: listMatcher(payees.purposes),
  refusing: listMatcher(details.refusing),
  periods: phraseMatcher([
    ['month', payees.monthly],
    ['year', payees.yearly],
  ] as const),
}));
