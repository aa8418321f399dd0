// Compiles the word lists that find private people and sensitive subjects.
import { perLexicon } from '#extractors/languages/lexicon.ts';
import { listMatcher, phraseMatcher } from '#extractors/text/phrases/matcher.ts';

export const privacyMatchers = perLexicon(({ language: { privacy, attendance } }) => ({
  subjects: phraseMatcher(privacy.subjects),
  pronouns: listMatcher(privacy.pronouns),
  residents: listMatcher(privacy.residents),
  speech: listMatcher(privacy.speech),
  policy: listMatcher(privacy.policy),
  dwellings: listMatcher(privacy.dwellings),
  beforePlaces: listMatcher(privacy.beforePlaces),
  placeWords: listMatcher(privacy.placeWords),
  honorifics: listMatcher(attendance.honorifics),
  offices: listMatcher(attendance.offices.flatMap(([, list]) => list)),
  beforeThings: listMatcher(privacy.beforeThings),
  commonWords: listMatcher([...privacy.beforeThings, ...privacy.commonWords]),
}));
