// Reads what a member proposes within a decision. If it carries, the proposal's own words are the verdict.
//
//   Ek foreslog, at ~punkt 2 udsættes~. Forslaget blev vedtaget.
import { hull } from '#extractors/annotations/spans.ts';
import { perLexicon } from '#extractors/languages/lexicon.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { wordCount } from '#extractors/text/characters.ts';
import { findPhrases, hasPhrase, listMatcher } from '#extractors/text/phrases/matcher.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { decisionMatchers } from '../decisions/matchers.ts';
import { outcomeIn } from '../decisions/outcome.ts';
import { type Clause, clauseAt, isVerdict, proposalWords } from './meaning.ts';
import { referencesIn } from './references.ts';

/** Words of a proposal that puts off the matter itself, and not something within it: "sagen udsættes til næste møde". */
const maxWords = 6;

const moving = perLexicon(({ language }) => listMatcher(language.details.moving));

/** "Ek foreslog, at sagen udsættes", unlike "Godkendt, idet udvalget foreslår …" */
export function opensProposal(clause: Clause, segmented: Segmented): boolean {
  const [cue] = findPhrases(decisionMatchers(segmented.lexicon).proposing, sliceOf(segmented.folded, clause));
  if (cue === undefined || clause.isCarried) return false;
  return outcomeIn(segmented, [{ start: clause.start, end: clause.start + cue.start }]) === null;
}

export function isMoved(clause: Clause, segmented: Segmented): boolean {
  const { folded, lexicon } = segmented;
  const words = sliceOf(folded, clause);
  return (
    opensProposal(clause, segmented) ||
    (!isVerdict(clause) && hasPhrase(moving(lexicon), words) && hasPhrase(proposalWords(lexicon), words))
  );
}

/** A carried proposal to put off or drop a point, or the whole matter, becomes one clause with its vote. */
export function withCarriedProposals(clauses: readonly Clause[], segmented: Segmented): readonly Clause[] {
  const settles = (each: Clause): boolean => each.meaning !== 'none' || isMoved(each, segmented);
  for (const [at, result] of clauses.entries()) {
    if (result.meaning !== 'adopted' && result.meaning !== 'amendment-carried') continue;
    if (!hasPhrase(decisionMatchers(segmented.lexicon).proposed, sliceOf(segmented.folded, result))) continue;
    const from = clauses.slice(0, at).findLastIndex(settles);
    const [proposal, later] = [clauses[from], clauses.slice(at + 1)];
    const asked = proposal && isMoved(proposal, segmented) && askedIn(proposal, later.some(isVerdict), segmented);
    if (!asked || isMoved(result, segmented)) continue;
    const carried = { ...asked, ...hull([proposal, result]), isCarried: true };
    return [...clauses.slice(0, from), carried, ...withCarriedProposals(later, segmented)];
  }
  return clauses;
}

/** Where another verdict follows, a proposal disposes only of a point that it names first. */
function askedIn(proposal: Span, isFollowed: boolean, segmented: Segmented): Clause | undefined {
  const { folded, lexicon } = segmented;
  const words = sliceOf(folded, proposal).matchAll(/\p{L}{1,40} |:\s\P{L}?(?=\p{L})/gu);
  // Its wording follows "that" or a colon.
  const leads = [...words];
  const colon = leads.find(([word]) => word.startsWith(':'));
  const that = leads.find(([word]) => lexicon.language.general.that.includes(word.trimEnd()));
  return [colon, that]
    .flatMap((lead) => (lead ? proposal.start + lead.index + lead[0].length : []))
    .map((start) => clauseAt({ start, end: proposal.end }, segmented))
    .find((asked) => {
      const [point] = referencesIn(asked, segmented);
      const isOwn = point
        ? wordCount(folded, asked.start, point.start) <= 1
        : !isFollowed && wordCount(folded, asked.start, asked.end) <= maxWords;
      return isOwn && isVerdict(asked) && ['postponed', 'referred', 'withdrawn'].includes(asked.meaning);
    });
}
