// Detects lines that refer to an item or to a part of the agenda.
//
//   Decision
//   Agenda item 3: The harbour                             ← repeats the heading above
//   Part 2 – closed session                                ← a divider
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { findPhrases, listMatcher } from '#extractors/text/phrases/matcher.ts';
import { recurs } from '../document/agenda-entries.ts';
import type { SourceText } from '../model.ts';
import { segmentThresholds as t } from '../thresholds.ts';
import type { Candidate } from './heading.ts';

const matchers = perLexicon(({ language: { items } }: Lexicon) => ({
  access: listMatcher([...items.open, ...items.closed].filter((phrase) => phrase.includes(' '))),
}));

/** Keyword headings that repeat an earlier one: below a decision label (`labels` are block indices), or as the very next heading. */
export function restatedHeadings(
  folded: string,
  candidates: readonly Candidate[],
  labels: readonly number[],
): Set<Candidate> {
  const titleOf = ({ title }: Candidate) => folded.slice(title.start, title.end);
  const isRestated = (own: Candidate, i: number) => {
    const above = candidates[i - 1];
    if (!own.mark?.word || !above) return false;
    if (above.style.bold && above.mark?.text === own.mark.text && titleOf(above) === titleOf(own)) return true;
    if (own.style.bold || !labels.includes(own.at - 1)) return false;
    return candidates.slice(0, i).some((other) => other.mark?.word !== own.mark?.word && recurs(folded, other, own));
  };
  return new Set(candidates.filter(isRestated));
}

/** Open and closed session dividers directly above a numbered item. Above letters they may be items. */
export function sessionDividers({ folded, lexicon }: SourceText, candidates: readonly Candidate[]): Set<Candidate> {
  const isDivider = ({ mark, at, blocks, title, standardTitle }: Candidate, i: number) => {
    const next = candidates[i + 1];
    if (mark || !next?.mark || next.at !== at + blocks) return false;
    if (standardTitle && next.mark.numeral === 'letter') return false;
    return namesSession(folded.slice(title.start, title.end), lexicon);
  };
  return new Set(candidates.filter(isDivider));
}

/** `Closed agenda`, `Part 2 - closed session`. A single word is not enough: it may describe the item above. */
export function namesSession(folded: string, lexicon: Lexicon): boolean {
  if (folded.length > t.partNameChars) return false;
  return findPhrases(matchers(lexicon).access, folded).some(
    ({ start, end }) => end === folded.length && /^$|\s-\s$/u.test(folded.slice(0, start)),
  );
}
