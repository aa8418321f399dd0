// Compiles a language's procedure.yaml.
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { listMatcher, phraseMatcher } from '#extractors/text/phrases/matcher.ts';

export const kindMatchers = perLexicon(({ language: { procedure, general } }: Lexicon) => ({
  conduct: listMatcher(procedure.conduct),
  besides: listMatcher(procedure.besides),
  formalities: listMatcher(procedure.formalities),
  business: listMatcher(procedure.business),
  topics: listMatcher(procedure.topics),
  fillers: listMatcher(procedure.fillers),
  functionWords: new Set([...general.functionWords, ...general.and, ...Object.keys(general.numberWords)]),
  lists: listMatcher(procedure.lists),
  amendments: listMatcher(procedure.amendments),
  amended: listMatcher(procedure.amended),
  statutes: listMatcher(procedure.statutes),
  readings: phraseMatcher(procedure.readings),
}));
