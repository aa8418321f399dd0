// Determines which items a consent vote covers.
//
//   Ek pulled item 4. Motion to approve items 3 through 5 except item 4. Carried.        covers 3 and 5

import type { Item, Vote } from '../../schemas/record.ts';
import type { Lexicon } from '../languages/lexicon.ts';
import { resultMatchers } from '../parse/decisions/rulings.ts';
import { referencedItems } from '../parse/items/item-references.ts';
import { voteMatchers } from '../parse/votes/matchers.ts';
import { fold } from '../text/folding.ts';
import { findPhrases, hasPhrase } from '../text/phrases/matcher.ts';

/** Sets `appliesTo` to the items that a vote names, or else to the sub-items, without those pulled or voted on separately. */
export function withConsentVotes(items: readonly Item[], lexicon: Lexicon): Item[] {
  return items.map((item) => ({
    ...item,
    votes: item.votes.map((vote) => ({ ...vote, appliesTo: coveredBy(vote, item, items, lexicon) })),
  }));
}

function coveredBy(vote: Vote, item: Item, items: readonly Item[], lexicon: Lexicon): string[] {
  const { consent } = voteMatchers(lexicon);
  const { except, pulled } = resultMatchers(lexicon);
  const wording = fold(item.decisions.find(({ votes }) => votes.includes(vote.id))?.text ?? '');
  const isBlock = vote.appliesTo.length > 0 || hasPhrase(consent, wording);
  if (!isBlock && !hasPhrase(consent, fold(item.title))) return [];
  const children = items.filter(({ parent }) => parent === item.id);
  const siblings = items.filter(({ parent }) => parent === item.parent);
  const scope = [...new Set([...children, ...siblings, ...items])];
  const referenced = (text: string): Item[] => referencedItems(text, scope, lexicon);
  const cut = Math.min(wording.length, ...findPhrases(except, wording).map(({ start }) => start));
  const sentences = [item, ...children]
    .flatMap(({ sections }) => sections)
    .flatMap(({ text }) => fold(text).split(/[.;] (?!\d)/u));
  const removed = sentences
    .filter((sentence) => hasPhrase(pulled, sentence) && !hasPhrase(except, sentence))
    .flatMap((sentence) =>
      referenced(sentence.split(/, (?=\p{L}{3})/u).findLast((clause) => referenced(clause).length > 0) ?? ''),
    );
  const excluded = [...removed, ...referenced(wording.slice(cut))];
  const named = referenced(wording.slice(0, cut));
  if (named.length === 1 && item.votes.indexOf(vote) > 0) return named.map(({ id }) => id);
  const kept = named.filter((other) => !excluded.includes(other));
  const block =
    children.length > 0 ? children : sentences.filter((sentence) => hasPhrase(consent, sentence)).flatMap(referenced);
  const covered = kept.length > 0 ? kept : isBlock || item.votes.length === 1 ? [...new Set(block)] : [];
  return covered
    .filter((other) => other !== item && !excluded.includes(other) && !isSeparate(other))
    .map(({ id }) => id);
}

function isSeparate({ votes, decisions }: Item): boolean {
  return votes.length > 0 || decisions.some(({ outcome }) => ['rejected', 'postponed', 'withdrawn'].includes(outcome));
}
