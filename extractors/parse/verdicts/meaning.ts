// Says what one clause of a decision means: by the model in the languages that it has learned, and else by the word lists.

import { perLexicon } from '#extractors/languages/lexicon.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { wordCount } from '#extractors/text/characters.ts';
import { hasPhrase, listMatcher } from '#extractors/text/phrases/matcher.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { Outcome } from '#schemas/record.ts';
import { outcomeIn } from '../decisions/outcome.ts';
import { actOf, onlySeemsToState } from '../decisions/refusal.ts';
import { resultMatchers } from '../decisions/rulings.ts';
import { verdictFeatures } from './features.ts';
import { chancesOf, likeliest, type Meaning, meanings } from './model.ts';
import weights from './weights.json' with { type: 'json' };

export interface Clause extends Span {
  readonly meaning: Meaning;
  /** That the meaning is right. */
  readonly chance: number;
  /** It may also refuse its matter, or put it off. */
  readonly mayRefuse: boolean;
  /** Where the words that decide end, if a remark follows them. */
  readonly mainEnd?: number;
  /** It is a member's proposal, up to the words that say that it carried. */
  readonly isCarried?: boolean;
}

/** The languages that the model reads. */
export const learned: readonly string[] = ['da', 'sv', 'en'];
const refusals: readonly Meaning[] = ['rejected', 'postponed', 'referred', 'withdrawn'];
const ofMatter = [
  ['motion-lost', 'rejected'],
  ['amendment-carried', 'adopted'],
] as const;
/** Below this chance, a sentence is taken for a remark. */
const minChance = 0.5;
/** Words of a verdict that has no matter of its own. */
const maxBareWords = 3;
/** From this chance, the words before a remark may decide by themselves. */
const minCertain = 0.9;
/** From this chance of a refusal, an adoption is uncertain. */
const minRefusal = 0.15;
/** The chance that is assumed for a meaning from the word lists. */
const listedChance = 0.8;

export const proposalWords = perLexicon(({ language: { details, results } }) =>
  listMatcher([...details.motions, ...results.amendments]),
);

export function isVerdict(clause: Clause): clause is Clause & { readonly meaning: Outcome } {
  return clause.chance >= minChance && !['none', 'motion-lost', 'amendment-carried'].includes(clause.meaning);
}

/** A clause is read by its main verb, and not by its remark: "~Anbefales~ med bemærkning om, at … ikke godkendes." */
export function clauseAt({ start, end }: Span, segmented: Segmented): Clause {
  const { folded, lexicon } = segmented;
  if (!learned.includes(lexicon.language.code)) return listedClause({ start, end }, segmented);
  const whole = learnedClause({ start, end }, segmented);
  const words = folded.slice(start, end).matchAll(/(?<= )\p{L}{1,20}/gu);
  const remark = words.find(([word]) => lexicon.language.details.remarks.includes(word));
  const main = remark && learnedClause({ start, end: start + remark.index - 1 }, segmented);
  if (main && main.chance >= minCertain && outweighs(main, whole, folded))
    return { ...main, end, mayRefuse: whole.mayRefuse, mainEnd: main.end };
  const isLookAlike = whole.meaning === 'postponed' && onlySeemsToState('postponed', sliceOf(folded, whole), lexicon);
  return isLookAlike ? { ...whole, meaning: 'none' } : whole;
}

function outweighs(main: Clause, whole: Clause, folded: string): boolean {
  // "Tiltrådt, idet der til næste møde vedlægges en oversigt."
  if (main.meaning === 'adopted')
    return (
      wordCount(folded, main.start, main.end) <= maxBareWords &&
      ['adopted', 'postponed', 'referred'].includes(whole.meaning)
    );
  if ((main.meaning !== 'recommended' && main.meaning !== 'noted') || refusals.includes(whole.meaning)) return false;
  return whole.chance < minCertain || whole.meaning === 'adopted-amended' || whole.meaning === main.meaning;
}

function learnedClause({ start, end }: Span, segmented: Segmented): Clause {
  const { layout, folded, lexicon } = segmented;
  const chances = chancesOf(verdictFeatures(sliceOf(layout.text, { start, end }), lexicon), weights);
  // Only a clause that names a proposal can settle one.
  const namesNone = !hasPhrase(proposalWords(lexicon), sliceOf(folded, { start, end }));
  for (const [from, to] of namesNone ? ofMatter : []) {
    const [moved = 0] = chances.splice(meanings.indexOf(from), 1, 0);
    chances[meanings.indexOf(to)] = moved + (chances[meanings.indexOf(to)] ?? 0);
  }
  const meaning = likeliest(chances);
  const chanceOf = (group: readonly Meaning[]): number =>
    group.reduce((sum, each) => sum + (chances[meanings.indexOf(each)] ?? 0), 0);
  const chance = chanceOf(meaning.startsWith('adopted') ? ['adopted', 'adopted-amended'] : [meaning]);
  return { start, end, meaning, chance, mayRefuse: chanceOf(refusals) >= minRefusal };
}

export function listedClause({ start, end }: Span, segmented: Segmented): Clause {
  return { start, end, meaning: listedMeaning({ start, end }, segmented), chance: listedChance, mayRefuse: false };
}

function listedMeaning(span: Span, segmented: Segmented): Meaning {
  const { folded, lexicon } = segmented;
  const words = sliceOf(folded, span);
  const stated = actOf(words, lexicon) === 'refusing' ? 'rejected' : outcomeIn(segmented, [span])?.outcome;
  if (hasPhrase(resultMatchers(lexicon).amendments, words) && (stated === 'rejected' || stated === 'adopted'))
    return stated === 'rejected' ? 'motion-lost' : 'amendment-carried';
  const outcome = stated === 'elected' ? 'adopted' : stated === 'returned' ? 'referred' : stated;
  return meanings.find((each) => each === outcome) ?? 'none';
}
