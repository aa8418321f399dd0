// Compiles the voting options of a language into one pattern, and maps printed options to their meaning.

import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import type { BallotOption } from '#extractors/languages/word-lists/vote-words.ts';
import { fold } from '#extractors/text/folding.ts';
import { phraseMatcher, wholeIn } from '#extractors/text/phrases/matcher.ts';
import { phrasePattern } from '#extractors/text/phrases/syntax.ts';
import type { Vote } from '#schemas/record.ts';

type Rows = readonly (readonly [BallotOption, readonly string[]])[];

export interface OptionWords {
  /** Alternatives, the longest first, without groups of their own. */
  readonly source: string;
  /** The alternatives as a list. */
  readonly phrases: readonly string[];
  /** What a printed option means. */
  meaning(folded: string): BallotOption | null;
}

export function wordsOf(rows: Rows): OptionWords {
  const phrases = rows.flatMap(([, list]) => list.map(fold)).toSorted((a, b) => b.length - a.length);
  const matcher = phraseMatcher(rows);
  return {
    phrases,
    source: phrases.map(phrasePattern).join('|') || '(?!)',
    meaning: (folded) => wholeIn(matcher, folded)?.meaning ?? null,
  };
}

/** "ayes", "imod": an option by itself. */
export const optionsOf = perLexicon(({ language }: Lexicon) => wordsOf(language.votes.options));

/** "Tegen het voorstel stemden", "voting against were": the voters follow. */
export const leadsOf = perLexicon(({ language }: Lexicon) => wordsOf(language.votes.voterLeads));

/** "votes", "members voted": what may stand between a number and its label. */
export const countersOf = perLexicon(({ language }: Lexicon) => wordsOf([['other', language.votes.counters]]));

/** "present", "votants": labels in a tally that count no option. */
export const totalsOf = perLexicon(({ language }: Lexicon) => wordsOf([['other', language.votes.totals]]));

export type CountKey = keyof Vote['counts'];

/** Which count an option belongs to: blank votes are no votes for or against. */
export function countedAs(option: BallotOption | null | undefined): CountKey | null {
  if (option === 'yes' || option === 'no' || option === 'abstain') return option;
  if (option === 'blank') return 'abstain';
  return option === 'absent' || option === 'excused' ? 'absent' : null;
}
