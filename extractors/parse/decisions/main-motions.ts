// Tells an item's main motions from amendments and procedural motions.
//
//   Ek moved that the plan be adopted.      ~Holm moved to call the question.~      ~The amendment was lost.~
import { fallbackLexicon, lexicons } from '../../languages/languages.ts';
import { type Lexicon, perLexicon } from '../../languages/lexicon.ts';
import { fold } from '../../text/folding.ts';
import { findPhrases, hasPhrase, listMatcher } from '../../text/phrases/matcher.ts';
import { resultMatchers } from './rulings.ts';

const procedural = perLexicon(({ language }) => listMatcher(language.results.procedural));

/** Words before an amendment that is what a sentence is about, and not "… approved the plan with the amendment". */
const maxLeadWords = 3;

export function isSubsidiary(folded: string, lexicon: Lexicon): boolean {
  const isSubject = ({ start }: { start: number }): boolean => folded.slice(0, start).split(' ').length <= maxLeadWords + 1;
  return hasPhrase(procedural(lexicon), folded) || findPhrases(resultMatchers(lexicon).amendments, folded).some(isSubject);
}

/** All of them, if none is on a main motion. */
export function mainDecisions<D extends { readonly text: string; readonly outcome: string }>(
  decisions: readonly D[],
  language: string,
): readonly D[] {
  if (decisions.length < 2) return decisions;
  const lexicon = lexicons.find((each) => each.language.code === language) ?? fallbackLexicon;
  const main = decisions.filter(({ text, outcome }) => outcome === 'adopted-amended' || !isSubsidiary(fold(text), lexicon));
  return main.length > 0 ? main : decisions;
}
