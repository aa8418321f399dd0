// Tells an item's main motions from amendments and procedural motions.
//
//   Ek moved that the plan be adopted.      ~Holm moved to call the question.~      ~The amendment was lost.~
import { lexiconFor } from '#extractors/languages/languages.ts';
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { fold } from '#extractors/text/folding.ts';
import {
  findPhrases,
  firstPhrase,
  hasPhrase,
  listMatcher,
  startsWithPhrase,
} from '#extractors/text/phrases/matcher.ts';
import { voteMatchers } from '../votes/matchers.ts';
import { decisionMatchers } from './matchers.ts';
import { resultMatchers } from './rulings.ts';

const procedural = perLexicon(({ language }) => listMatcher(language.results.procedural));
const undoing = perLexicon(({ language }) => listMatcher(language.details.undoing));
const mainMotions = perLexicon(({ language }) => listMatcher(language.results.mainMotions));
const motionWords = perLexicon(({ language }) => listMatcher(language.details.motions));
const substitutes = perLexicon(({ language }) => listMatcher(language.results.substitutes));
const reconsidering = perLexicon(({ language }) => listMatcher(language.results.reconsidering));

/** What a motion is aimed at: a matter, the wording of an open motion, its handling, or an earlier result. */
export type Rank = 'main' | 'amendment' | 'postponement' | 'referral' | 'procedural' | 'undoing';

/** If such a motion is carried, the main motion gets no vote at this meeting. */
export const setsAside = (rank: Rank): boolean => rank === 'postponement' || rank === 'referral';

/** The rank that the folded words of a motion suggest. "To approve Amendment No. 2 to the lease" is a main motion. */
export function rankOfMotion(folded: string, lexicon: Lexicon): Rank {
  const { amendments, effects } = resultMatchers(lexicon);
  const verb = firstPhrase(decisionMatchers(lexicon).outcomes, folded);
  const approval = verb?.meaning === 'adopted' || verb?.meaning === 'adopted-amended' ? verb.start : Infinity;
  const leads = (match: { readonly start: number } | null): boolean => match !== null && match.start <= approval;
  const effect = firstPhrase(effects, folded);
  const delay = [effect, verb].find((each) => each?.meaning === 'postponed') ?? null;
  if (leads(firstPhrase(undoing(lexicon), folded))) return 'undoing';
  if (leads(firstPhrase(amendments, folded)) || leads(firstPhrase(substitutes(lexicon), folded))) return 'amendment';
  if (leads(delay)) return 'postponement';
  if ([effect, verb].some((each) => (each?.meaning === 'referred' || each?.meaning === 'returned') && leads(each)))
    return 'referral';
  return leads(firstPhrase(procedural(lexicon), folded)) ? 'procedural' : 'main';
}

/** The motion that a folded sentence gives the result of, if it says which: "The original motion carried." */
export function rankNamedIn(folded: string, lexicon: Lexicon): Rank | undefined {
  // "On the call for the question, the motion carried.": the subject is in the later clause.
  const subject = [decisionMatchers(lexicon).proposed, voteMatchers(lexicon).motions]
    .flatMap((matcher) => findPhrases<unknown>(matcher, folded))
    .find(({ start }) => folded.slice(0, start).endsWith(', '));
  const main = firstPhrase(mainMotions(lexicon), folded);
  const lead = folded.slice(subject?.start, main?.start);
  if (!isSubsidiary(lead, lexicon)) return main ? 'main' : namesDelay(lead, lexicon) ? 'procedural' : undefined;
  return hasPhrase(resultMatchers(lexicon).amendments, lead) ? 'amendment' : 'procedural';
}

/** "Motion to table failed.": nothing but the verb stands between the motion and its result. */
function namesDelay(folded: string, lexicon: Lexicon): boolean {
  const effect = firstPhrase(resultMatchers(lexicon).effects, folded);
  if (effect?.meaning !== 'postponed') return false;
  const isNamed = findPhrases(motionWords(lexicon), folded).some(({ end }) => end + 1 === effect.start);
  return isNamed && startsWithPhrase(voteMatchers(lexicon).verdicts, folded.slice(effect.end + 1)) !== null;
}

export function isSubstitute(folded: string, lexicon: Lexicon): boolean {
  return hasPhrase(substitutes(lexicon), folded);
}

export function asksToReconsider(folded: string, lexicon: Lexicon): boolean {
  return hasPhrase(reconsidering(lexicon), folded);
}

interface Decided {
  readonly text: string;
  readonly outcome: string;
}

/** "… approved the plan with the amendment" is about the plan, so an amendment must open its clause. */
const opensClause = /(?:^|[,;:.] )(?:\S{1,20} ){0,3}$/u;

function isSubsidiary(folded: string, lexicon: Lexicon): boolean {
  const amendments = findPhrases(resultMatchers(lexicon).amendments, folded);
  return (
    hasPhrase(procedural(lexicon), folded) || amendments.some(({ start }) => opensClause.test(folded.slice(0, start)))
  );
}

/** Whether a sentence is about an amendment or a procedural motion, and the motion is neither. Both are folded. */
export function isOnAnother(motion: string, sentence: string, lexicon: Lexicon): boolean {
  const isMain = !hasPhrase(procedural(lexicon), motion) && !hasPhrase(resultMatchers(lexicon).amendments, motion);
  return isMain && isSubsidiary(sentence, lexicon);
}

/** A motion to reconsider or rescind that was not carried. */
function isFailedUndoing(folded: string, outcome: string, lexicon: Lexicon): boolean {
  return ['rejected', 'withdrawn', 'no-decision', 'unknown'].includes(outcome) && hasPhrase(undoing(lexicon), folded);
}

/** An item's decisions without the failed attempts to undo an earlier one. */
export function standingDecisions<D extends Decided>(decisions: readonly D[], language: string): D[] {
  return decisions.filter(
    ({ text, outcome }, i) => i === 0 || !isFailedUndoing(fold(text), outcome, lexiconFor(language)),
  );
}

/** All that stand, if none is on a main motion. */
export function mainDecisions<D extends Decided>(all: readonly D[], language: string): readonly D[] {
  const decisions = standingDecisions(all, language);
  if (decisions.length < 2) return decisions;
  const main = decisions.filter(
    ({ text, outcome }) => outcome === 'adopted-amended' || !isSubsidiary(fold(text), lexiconFor(language)),
  );
  return main.length > 0 ? main : decisions;
}
