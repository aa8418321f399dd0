// Determines which items a motion on several items covers.
//
//   Ek pulled item 4. Motion to approve items 3 through 5 except item 4. Carried.        covers 3 and 5

import type { Item, Vote } from '#schemas/record.ts';
import { firstOffset } from '../annotations/spans.ts';
import type { Lexicon } from '../languages/lexicon.ts';
import { decisionMatchers } from '../parse/decisions/matchers.ts';
import { resultMatchers } from '../parse/decisions/rulings.ts';
import { namesConsentList } from '../parse/items/consent.ts';
import { itemsByName, referencedItems } from '../parse/items/item-references.ts';
import { voteMatchers } from '../parse/votes/matchers.ts';
import { fold } from '../text/folding.ts';
import { findPhrases, hasPhrase } from '../text/phrases/matcher.ts';

/** The rule in the evidence of the decision that an entry has from the motion on its list. */
export const consentEntryRule = 'consent-entry';

export function isDecidedWithList({ decisions }: Pick<Item, 'decisions'>): boolean {
  return decisions.some(({ evidence }) => evidence[0]?.rule === consentEntryRule);
}

export type EntryTest = (item: Item) => boolean;

/** An item stays an entry of its list when a person corrects its decision. `uncorrected` are the items before that. */
export function entryTest(uncorrected: readonly Item[] = []): EntryTest {
  const starts = new Set(uncorrected.filter(isDecidedWithList).map(({ evidence }) => firstOffset(evidence)));
  return (item) => isDecidedWithList(item) || starts.has(firstOffset(item.evidence));
}

/** What the words of a motion say about the items of a list. */
interface Coverage {
  /** The items that it names, apart from its exceptions. */
  readonly named: readonly Item[];
  /** Those that it excepts, and those that were pulled from the list. */
  readonly excluded: readonly Item[];
  /** It has an exception, but no item is known to be meant. */
  readonly isUnclear: boolean;
}

/** `motion` is folded, and `list` is the item that it belongs to. */
export function coverageOf(motion: string, list: Item, items: readonly Item[], lexicon: Lexicon): Coverage {
  const wording = withoutVoters(motion, lexicon);
  const { except, pulled, conditions } = resultMatchers(lexicon);
  const children = items.filter(({ parent }) => parent === list.id);
  const scope = [...new Set([...children, ...items.filter(({ parent }) => parent === list.parent), ...items])];
  // "item 5 b" is item 5b.
  const numbered = (text: string): Item[] =>
    referencedItems(text.replace(/(?<=\d) (?=[b-h](?:[ ,.]|$))/gu, ''), scope, lexicon);
  const meant = (text: string): Item[] => (numbered(text).length > 0 ? numbered(text) : itemsByName(text, children));
  const cut = Math.min(wording.length, ...findPhrases(except, wording).map(({ start }) => start));
  const removed = items.flatMap((item) =>
    sentencesOf(item).flatMap((sentence) => {
      // "… the consent agenda, with item 4 continued to May"
      const isDelayed =
        namesConsentList(sentence, lexicon) &&
        findPhrases(decisionMatchers(lexicon).outcomes, sentence).some(({ meaning }) => meaning === 'postponed');
      if (!(isDelayed || hasPhrase(pulled, sentence)) || hasPhrase(except, sentence)) return [];
      const clause = sentence
        .split(/, (?=\p{L}{3})(?!\p{L}{3} \S{1,3}\b)/u)
        .findLast((each) => numbered(each).length > 0);
      if (item !== list && item.parent !== list.id) {
        // Elsewhere, a bare letter or number may be that of another list.
        const isOfList = namesConsentList(sentence, lexicon);
        return isOfList ? meant(clause ?? sentence) : numbered(clause ?? '').filter(({ parent }) => parent === list.id);
      }
      if (clause || hasPhrase(conditions, sentence)) return numbered(clause ?? '');
      return item === list || meant(sentence).length > 0 ? meant(sentence) : item;
    }),
  );
  const excluded = [...removed, ...meant(wording.slice(cut))];
  return { named: numbered(wording.slice(0, cut)), excluded, isUnclear: cut < wording.length && excluded.length === 0 };
}

/** "…, except that Ek voted no on item 4" neither limits the motion to that item nor excepts it. */
function withoutVoters(motion: string, lexicon: Lexicon): string {
  const { spoken, voterLeads } = voteMatchers(lexicon);
  const sentences = motion.split(/(?<=\p{L}{4}[.;]|\d[.;]) (?!\d)/u).map((sentence, i) => {
    const cues = [spoken, voterLeads].flatMap((matcher) => findPhrases(matcher, sentence));
    const at = Math.min(...cues.filter(({ meaning }) => meaning !== 'yes').map(({ start }) => start));
    if (at === Infinity) return sentence;
    const lead = sentence.slice(0, at);
    if (i > 0 && !namesConsentList(lead, lexicon)) return '';
    const { except, itemWords } = resultMatchers(lexicon);
    const exception = findPhrases(except, lead).findLast(
      ({ end }) => !/[\d,]/u.test(lead.slice(end)) && !hasPhrase(itemWords, lead.slice(end)),
    );
    return lead.slice(0, exception?.start);
  });
  return sentences.join(' ');
}

function sentencesOf({ sections }: Item): string[] {
  return sections.flatMap(({ text }) => fold(text).split(/[.;] (?!\d)|\n/u));
}

/** Sets `appliesTo` to the items that a vote names, or else to the sub-items, without those pulled or voted on separately. */
export function withConsentVotes(
  items: readonly Item[],
  lexicon: Lexicon,
  isEntry: EntryTest,
  isAnswered: (vote: Vote) => boolean,
): Item[] {
  return items.map((item) => ({
    ...item,
    votes: item.votes.map((vote) => ({
      ...vote,
      appliesTo: isAnswered(vote) ? vote.appliesTo : coveredBy(vote, item, items, lexicon, isEntry).map(({ id }) => id),
    })),
  }));
}

function coveredBy(
  vote: Vote,
  item: Item,
  items: readonly Item[],
  lexicon: Lexicon,
  isEntry: EntryTest,
): readonly Item[] {
  const { consent } = voteMatchers(lexicon);
  const wording = fold(item.decisions.find(({ votes }) => votes.includes(vote.id))?.text ?? '');
  const children = items.filter(({ parent }) => parent === item.id);
  const isBlock = vote.appliesTo.length > 0 || hasPhrase(consent, wording);
  if (!isBlock && !hasPhrase(consent, fold(item.title)) && !children.some(isEntry)) return [];
  const { named, excluded } = coverageOf(wording, item, items, lexicon);
  if (named.length === 1 && item.votes.indexOf(vote) > 0) return named;
  const kept = named.filter((other) => !excluded.includes(other));
  const listed = (sentence: string): Item[] =>
    hasPhrase(consent, sentence) ? referencedItems(sentence, items, lexicon) : [];
  const block = children.length > 0 ? children : [...new Set(sentencesOf(item).flatMap(listed))];
  const covered = (kept.length > 0 ? kept : isBlock || item.votes.length === 1 ? block : []).filter(
    (other) => other !== item && !excluded.includes(other) && !isSeparate(other, isEntry),
  );
  // Among entries with a decision, an item without one is a group heading or lists nothing.
  const decided = covered.filter(({ decisions }) => decisions.length > 0);
  return decided.some(isEntry) ? decided : covered;
}

function isSeparate(item: Item, isEntry: EntryTest): boolean {
  const isDropped = item.decisions.some(({ outcome }) => ['rejected', 'postponed', 'withdrawn'].includes(outcome));
  const hasOwnOutcome = !isEntry(item) || item.decisions.some(({ typed }) => typed?.includes('outcome'));
  return item.votes.length > 0 || (isDropped && hasOwnOutcome);
}
