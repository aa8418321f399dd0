// Finds the decisions on how a meeting itself ran.
//
//   Ek moved to adjourn.      Minutes ⏎ Approved.      ~Minutes and bills ⏎ Ek moved to pay the bills.~

import type { Lexicon } from '#extractors/languages/lexicon.ts';
import { decisionMatchers } from '#extractors/parse/decisions/matchers.ts';
import { voteMatchers } from '#extractors/parse/votes/matchers.ts';
import { findPhrases, hasPhrase, type PhraseMatcher } from '#extractors/text/phrases/matcher.ts';
import type { Decision, Item, Outcome } from '#schemas/record.ts';
import { kindMatchers } from './matchers.ts';
import { firstSentenceOf, openingOf, wordingsOf } from './wording.ts';

/** Characters of a title before its words of procedure: "Consideration of approval of the". */
const maxTitleLead = 40;

/** A matter that is taken off the agenda or put off has a decision of its own, which is business. */
const setAside: readonly Outcome[] = ['withdrawn', 'postponed', 'referred', 'returned'];

/** How a title names procedure, and how many words of its own the first decision below it may then have. */
const maxOwnWords = { formality: Infinity, topic: 4, conduct: 0 } as const;

export function isProcedure(decision: Decision, item: Item, items: readonly Item[], lexicon: Lexicon): boolean {
  if (decision.amounts.length > 0) return false;
  const { conduct, besides, formalities, business, topics } = kindMatchers(lexicon);
  const named = procedureInTitle(item, items, lexicon);
  // The only decision on another subject may end with a formality, such as "The section was signed at once."
  const wordings = named || item.decisions.length > 1 ? wordingsOf(decision) : [firstSentenceOf(decision.text)];
  const has = (matcher: PhraseMatcher<true>): boolean => wordings.some((words) => hasPhrase(matcher, words));
  if (has(conduct) && !has(besides)) return true;
  if (has(business)) return false;
  if (!named) {
    // "The report was signed" is business as the only decision under "Auditor's report".
    const title = openingOf(item.title);
    const isOnTitle = item.decisions.length === 1 && hasPhrase(business, title) && !hasPhrase(topics, title);
    return has(formalities) && !isOnTitle && !setAside.includes(decision.outcome);
  }
  if (has(formalities) || has(topics)) return true;
  return ownWordCount(decision, lexicon) <= (decision === item.decisions[0] ? maxOwnWords[named] : 0);
}

/** A sub-item that only names a meeting or a date has the subject of its parent. */
function procedureInTitle(item: Item, items: readonly Item[], lexicon: Lexicon): keyof typeof maxOwnWords | null {
  const { conduct, formalities, business, topics, fillers } = kindMatchers(lexicon);
  const title = openingOf(item.title);
  if (hasPhrase(business, title)) return null;
  const opensWith = (matcher: PhraseMatcher<true>): boolean =>
    findPhrases(matcher, title).some(({ start }) => start <= maxTitleLead);
  if (opensWith(formalities)) return 'formality';
  if (otherWords(title, [topics, fillers], lexicon).length > 0) return opensWith(conduct) ? 'conduct' : null;
  if (hasPhrase(topics, title)) return 'topic';
  const parent = /\d/u.test(title) && hasPhrase(fillers, title) && items.find(({ id }) => id === item.parent);
  return parent ? procedureInTitle(parent, [], lexicon) : null;
}

/** Words with a capital are taken for the names of movers, or of those who were chosen. */
function ownWordCount({ text }: Decision, lexicon: Lexicon): number {
  const { bare, fragments, elected, outcomes } = decisionMatchers(lexicon);
  const { verdicts, majorities, methods, counts } = voteMatchers(lexicon);
  const results = [bare, fragments, elected, outcomes, verdicts, majorities, methods, counts];
  const words = otherWords(openingOf(text), [kindMatchers(lexicon).fillers, ...results], lexicon);
  return words.filter(({ 0: word, index }) => text.startsWith(word, index)).length;
}

/** The words that are neither short, function words or months, nor matched. */
function otherWords(folded: string, known: readonly PhraseMatcher<unknown>[], lexicon: Lexicon): RegExpExecArray[] {
  const matches = known.flatMap((matcher) => findPhrases(matcher, folded));
  return [...folded.matchAll(/\p{L}{4,60}/gu)].filter(
    ({ 0: word, index }) =>
      !kindMatchers(lexicon).functionWords.has(word) &&
      !lexicon.calendar.months.has(word) &&
      !matches.some(({ start, end }) => start <= index && index < end),
  );
}
