// Limits a vote against, or an abstention, to the entries of a consent list that it names.
//
//   Motion carried, with Ek voting no on item B.        Noes: Holm (item 4 only)

import type { Dissent, Item, Vote } from '#schemas/record.ts';
import { factSpan, hull } from '../annotations/spans.ts';
import { evidenceOf } from '../layout/evidence.ts';
import type { Scope } from '../parse/context.ts';
import { namesConsentList } from '../parse/items/consent.ts';
import { itemsByName, referencedItems } from '../parse/items/item-references.ts';
import { statementsIn } from '../parse/statements/text-statements.ts';
import { noCounts } from '../parse/votes/counts.ts';
import { voteMatchers } from '../parse/votes/matchers.ts';
import { proseVoters } from '../parse/votes/prose-voters.ts';
import { reconciled } from '../parse/votes/votes.ts';
import { hasPhrase } from '../text/phrases/matcher.ts';
import { sentencesIn } from '../text/sentences.ts';
import { overlaps, type Span, sliceOf } from '../text/span.ts';
import { isDecidedWithList } from './consent.ts';

/** A voter whom a sentence names. */
interface Mention {
  readonly name: Span;
  readonly option: string;
}

interface Remark extends Mention {
  readonly sentence: Span;
  /** The ids of the items that it is about. */
  readonly entries: readonly string[];
}

/** Sets `appliesTo` of such ballots, and moves the dissent from the list to those entries. */
export function withEntryVotes(items: readonly Item[], scope: Scope): readonly Item[] {
  const decidedWith = Map.groupBy(items.filter(isDecidedWithList), ({ parent }) => parent);
  return items.reduce((all, list) => {
    const votes = list.votes.filter(({ appliesTo }) => appliesTo.length > 1);
    const own = decidedWith.get(list.id) ?? [];
    if (votes.length + own.length === 0) return all;
    const entries = items.filter(
      (item) => own.includes(item) || votes.some(({ appliesTo }) => appliesTo.includes(item.id)),
    );
    const remarks = remarksOn({ list, votes, entries }, items, scope);
    const concerned = remarks.length > 0 ? [list, ...entries].map(({ id }) => id) : [];
    return all.map((item) => (concerned.includes(item.id) ? withRemarks(item, remarks, scope) : item));
  }, items);
}

interface DecidedList {
  readonly list: Item;
  /** Those on the list as a whole. */
  readonly votes: readonly Vote[];
  readonly entries: readonly Item[];
}

function remarksOn({ list, votes, entries }: DecidedList, items: readonly Item[], scope: Scope): Remark[] {
  const { layout, folded, lexicon, items: segments } = scope.segmented;
  const motions = [...list.decisions, ...votes].map(factSpan);
  const others = items.flatMap((item) => item.votes.filter((vote) => !votes.includes(vote) && vote.result !== null));
  const sentences = segments
    .filter(({ body }, i) => i === list.order - 1 || motions.some((motion) => overlaps(body, motion)))
    .flatMap(({ body }) => sentencesIn(layout.text, body, lexicon))
    .filter((sentence) => !others.some(({ evidence }) => evidence.some((each) => overlaps(each, sentence))));
  const meant = (span: Span): Item[] => {
    // "… voted no on B."
    const letter = /(?:^| )\p{Ll}{2,4} \d{0,2}(\p{Lu})(?:[,;)]|\.?$)/u.exec(sliceOf(layout.text, span))?.[1];
    const numbered = [
      ...referencedItems(sliceOf(folded, span), entries, lexicon),
      ...entries.filter(({ number }) => number === letter),
    ];
    return numbered.length > 0 ? [...new Set(numbered)] : itemsByName(sliceOf(folded, span), entries);
  };
  return sentences.flatMap((sentence) => {
    const mentions = meant(sentence).length > 0 ? mentionsIn(sentence, votes, scope) : [];
    return mentions.flatMap((mention, i) => {
      const named = clausesOf(i, mentions, sentence, scope)
        .map(meant)
        .find(({ length }) => length > 0);
      return named && mention.option !== 'yes' ? { ...mention, sentence, entries: named.map(({ id }) => id) } : [];
    });
  });
}

/** The ballots in a sentence, and the attendees who only its words say to have voted. */
function mentionsIn(sentence: Span, votes: readonly Vote[], { segmented, context }: Scope): Mention[] {
  const { layout, folded, lexicon } = segmented;
  const cast = votes
    .flatMap(({ ballots }) => ballots)
    .flatMap(({ evidence, option }) => (evidence.length > 0 ? { name: hull(evidence), option } : []))
    .filter(({ name }) => overlaps(name, sentence));
  const told = statementsIn(sentence, segmented, context)
    .flatMap(({ unit }) => proseVoters({ ...unit, text: layout.text, folded, lexicon, counts: noCounts }))
    .flatMap((each) => each.ballots)
    .filter(
      ({ name }) => context.personId(sliceOf(layout.text, name)) && !cast.some((own) => overlaps(own.name, name)),
    );
  return [...cast, ...told].sort((a, b) => a.name.start - b.name.start);
}

/** Where the entries of a voter may be named: after the names that are listed with theirs, or else before those. */
function clausesOf(at: number, mentions: readonly Mention[], sentence: Span, { segmented }: Scope): Span[] {
  const { layout, folded, lexicon } = segmented;
  const after = (i: number): Span => ({
    start: mentions[i]?.name.end ?? sentence.start,
    end: mentions[i + 1]?.name.start ?? sentence.end,
  });
  const isListed = (i: number): boolean =>
    mentions[i]?.option === mentions[i + 1]?.option &&
    /^,? ?(?:\p{Ll}{1,3})?(?: ?\p{Lu}\p{L}{1,15}\.?(?= |$)){0,2}$/u.test(sliceOf(layout.text, after(i)));
  const last = mentions.findIndex((_, i) => i >= at && !isListed(i));
  // A bracket is about the name before it.
  const own = sliceOf(folded, after(last)).startsWith('(') ? after(at) : after(last);
  const lead = sliceOf(folded, after(-1));
  const { motions, results } = voteMatchers(lexicon);
  const isMotion = namesConsentList(lead, lexicon) || hasPhrase(motions, lead) || hasPhrase(results, lead);
  return isMotion || !mentions.slice(0, at).every((_, i) => isListed(i)) ? [own] : [own, after(-1)];
}

function withRemarks(item: Item, remarks: readonly Remark[], scope: Scope): Item {
  const isRemark = ({ person, personId, evidence = [] }: Dissent): boolean =>
    remarks.some(
      ({ name }) =>
        evidence.some((each) => overlaps(each, name)) &&
        (!personId || person?.includes(sliceOf(scope.segmented.layout.text, name))),
    );
  const against = remarks.filter(({ option, entries }) => option === 'no' && entries.includes(item.id));
  return {
    ...item,
    decisions: item.decisions.map((decision) => {
      const dissent = [
        ...decision.dissent.filter((each) => !isRemark(each)),
        ...against.map((remark) => dissentOf(remark, scope)),
      ];
      const isFirst = ({ person }: Dissent, i: number): boolean =>
        person === null || dissent.findIndex((other) => other.person === person) === i;
      return { ...decision, dissent: dissent.filter(isFirst) };
    }),
    votes: item.votes.map((vote) => withLimitedBallots(vote, remarks)),
  };
}

function dissentOf({ name, sentence }: Remark, { segmented: { layout }, context }: Scope): Dissent {
  const person = sliceOf(layout.text, name);
  const personId = context.personId(person);
  const evidence = evidenceOf(layout, sentence, 'dissent');
  return { person, group: null, text: sliceOf(layout.text, sentence), ...(personId && { personId }), evidence };
}

/** "Carried 7-0, with Ek voting no on item B" is no contradiction. */
function withLimitedBallots(vote: Vote, remarks: readonly Remark[]): Vote {
  const ballots = vote.ballots.map((ballot) => {
    const remark = remarks.find(({ name }) => ballot.evidence.some((each) => overlaps(each, name)));
    // In "Holm (item 4 only)", the bracket holds no party.
    const party = ballot.party && /[\d ]/u.test(ballot.party) ? null : ballot.party;
    return remark ? { ...ballot, party, appliesTo: [...remark.entries] } : ballot;
  });
  const onList = ballots.filter(({ appliesTo }) => !appliesTo);
  const isMismatch = vote.reconciliation.status === 'mismatch' && onList.length < ballots.length;
  const reconciliation = isMismatch ? reconciled(vote.counts, onList, vote.result) : vote.reconciliation;
  return { ...vote, ballots, reconciliation };
}
