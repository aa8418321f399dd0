// Finds the motions that decide a list of items, and those on the entries that were pulled from it.

import { textKey } from '#extractors/annotations/quotes.ts';
import { firstOffset } from '#extractors/annotations/spans.ts';
import { coverageOf } from '#extractors/assemble/consent.ts';
import type { Draft } from '#extractors/assemble/draft.ts';
import { decisionMatchers } from '#extractors/parse/decisions/matchers.ts';
import { resultMatchers } from '#extractors/parse/decisions/rulings.ts';
import { decidesTogether, headsConsentList, listsNothing, namesConsentList } from '#extractors/parse/items/consent.ts';
import { itemsByName } from '#extractors/parse/items/item-references.ts';
import { fold } from '#extractors/text/folding.ts';
import { hasPhrase } from '#extractors/text/phrases/matcher.ts';
import type { Decision, Item } from '#schemas/record.ts';

interface Motion {
  readonly decision: Decision;
  /** The item in which it is placed so far. */
  readonly item: Item;
  /** Its folded text and operative text. */
  readonly wording: string;
}

interface ConsentMotion extends Motion {
  /** The item that it belongs to. */
  readonly home: Item;
  /** The entries that take its outcome, unless they have a decision of their own. */
  readonly covered: readonly Item[];
}

interface List {
  readonly head: Item;
  readonly entries: readonly Item[];
  readonly draft: Draft;
}

export function consentMotionsIn(draft: Draft): ConsentMotion[] {
  const { items, segmented } = draft;
  const lists = listsIn(draft);
  const motions = items.flatMap((item) =>
    item.decisions.map((decision): Motion => {
      const texts = [...(decision.operative ?? []).filter(({ text }) => text !== item.title), decision];
      return { decision, item, wording: fold(texts.map(({ text }) => text).join(' ')) };
    }),
  );
  const onLists = lists.flatMap((list, i) => {
    // A motion is on the list above it, or else on the first.
    const [from, to = Infinity] = [i > 0 ? list.head.order : 0, lists[i + 1]?.head.order];
    return motionsOn(
      list,
      motions.filter(({ item }) => item.order >= from && item.order < to),
    );
  });
  // "Items 3 to 5 were approved en bloc" needs no list.
  const onRanges = motions.flatMap((motion) => {
    const { item, decision, wording } = motion;
    const ids = item.votes.flatMap(({ id, appliesTo }) => (decision.votes.includes(id) ? appliesTo : []));
    if (ids.length < 2 || hasPhrase(resultMatchers(segmented.lexicon).arranging, wording)) return [];
    const isFree = (each: Item): boolean => !lists.some(({ head }) => head === each || head.id === each.parent);
    const { named } = coverageOf(wording, item, items, segmented.lexicon);
    return {
      ...motion,
      home: item,
      covered: named.filter((each) => ids.includes(each.id) && isFree(each) && isMatter(each, draft)),
    };
  });
  return [...onRanges, ...onLists];
}

/** The consent lists of the outline, and the sub-items of any item that says that they were decided together. */
function listsIn(draft: Draft): List[] {
  const { items, origins, segmented } = draft;
  const childrenOf = Map.groupBy(items, ({ parent }) => parent);
  return items.flatMap((head) => {
    const children = childrenOf.get(head.id) ?? [];
    const entries = children.filter(({ id }) => 'isConsentEntry' in (origins.get(id) ?? {}));
    if (entries.length > 0) return { head, entries, draft };
    const isOpen =
      children.length > 1 && children.every((each) => each === children.at(-1) || each.decisions.length === 0);
    const texts = isOpen ? [...head.decisions, ...(children.at(-1)?.decisions ?? [])] : [];
    const isList = (wording: string): boolean =>
      (children.every(({ number }) => number) && decidesTogether(wording, segmented.lexicon)) ||
      (headsConsentList(fold(head.title), segmented.lexicon) && namesConsentList(wording, segmented.lexicon));
    return texts.some(({ text }) => isList(fold(text)))
      ? { head, entries: children.filter((each) => isMatter(each, draft)), draft }
      : [];
  });
}

/** Neither a heading over further items, nor one with "None" below it. */
function isMatter({ id, title, sections }: Item, { items, segmented: { lexicon } }: Draft): boolean {
  const texts = [title, ...sections.slice(0, 1).map(({ text }) => text.split('\n', 1).join())];
  return !items.some(({ parent }) => parent === id) && !texts.some((text) => listsNothing(fold(text), lexicon));
}

function motionsOn(list: List, motions: readonly Motion[]): ConsentMotion[] {
  const { head, entries, draft } = list;
  const onList = motions.filter((each) => isOnList(each, list));
  const whole = onList.map((motion) => {
    const { named, excluded, isUnclear } = coverageOf(motion.wording, head, draft.items, draft.segmented.lexicon);
    const kept = isUnclear ? [] : entries.filter((each) => !excluded.includes(each) && !isTakenUpAgain(each, draft));
    const isRemark = hasPhrase(resultMatchers(draft.segmented.lexicon).qualified, motion.wording);
    const covered =
      !isRemark && kept.some((each) => named.includes(each)) ? kept.filter((each) => named.includes(each)) : kept;
    return { ...motion, home: motion.item.parent === head.id ? head : motion.item, covered };
  });
  const single = motions.flatMap((motion) => {
    const { item, decision } = motion;
    if (whole.length === 0 || onList.includes(motion) || item.order < head.order) return [];
    // Pulled entries are taken up directly after the motion on the others, or under a heading for them all.
    const isBelow = whole.some(
      ({ decision: { evidence } }) =>
        firstOffset(evidence) > firstOffset(item.evidence) && firstOffset(evidence) < firstOffset(decision.evidence),
    );
    const isPulled =
      !entries.includes(item) && hasPhrase(resultMatchers(draft.segmented.lexicon).pulled, fold(item.title));
    const [entry, other] = isBelow || isPulled ? entriesNamed(motion, list) : [];
    const home = entry && !other ? entry : isBelow && entries.includes(item) && head;
    return home ? { ...motion, home, covered: [] } : [];
  });
  return [...whole, ...single];
}

function entriesNamed({ wording }: Motion, { head, entries, draft }: List): Item[] {
  const { named } = coverageOf(wording, head, draft.items, draft.segmented.lexicon);
  return named.length > 0 ? entries.filter((each) => named.includes(each)) : itemsByName(wording, entries);
}

/** It names the list or several entries, or is the only motion above or below the entries and names none of them. */
function isOnList(motion: Motion, list: List): boolean {
  const [{ decision, item, wording }, { head, entries, draft }] = [motion, list];
  const { lexicon } = draft.segmented;
  const { arranging, qualified } = resultMatchers(lexicon);
  const [isEntry, isWithin] = [entries.includes(item), item === head || item.parent === head.id];
  const namesList = namesConsentList(wording, lexicon) || (!isWithin && headsConsentList(fold(item.title), lexicon));
  if (!(namesList || isWithin) || hasPhrase(arranging, wording)) return false;
  const others = entries.filter((each) => each !== item);
  // "Approved on the consent agenda." below each entry is that entry's own.
  if (item !== head && others.some(({ decisions }) => decisions.some(({ text }) => text === decision.text)))
    return false;
  if (isEntry && decision.votes.length === 0 && others.some(({ decisions }) => decisions.length > 0)) return false;
  const coverage = coverageOf(wording, head, draft.items, lexicon);
  const named = coverage.named.filter((each) => entries.includes(each));
  // In "the consent agenda, with item 4 continued", the item is a remark on the list, unlike in "consent agenda item 4".
  if (hasPhrase(qualified, wording)) return true;
  // A motion on the pulled entries says nothing of the others.
  if (named.length > 1) return named.some((each) => !coverage.excluded.includes(each));
  if (namesList) return named.length === 0;
  const isAlone =
    item === head ||
    (item === entries.at(-1) && others.every(({ votes, decisions }) => votes.length + decisions.length === 0));
  const decides = decision.votes.length > 0 || hasPhrase(decisionMatchers(lexicon).formal, wording);
  return isAlone && decides && item.decisions[0] === decision && entriesNamed(motion, list).length === 0;
}

/** An entry that is printed again with a decision was pulled. */
function isTakenUpAgain(entry: Item, { items }: Draft): boolean {
  const key = textKey(entry.title);
  return items.some(
    ({ title, order, decisions }) => order > entry.order && decisions.length > 0 && textKey(title) === key,
  );
}
