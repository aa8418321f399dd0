// Builds the rows of an item's decisions and votes, and of their details.

import { isConfirmed } from '#schemas/confirmation.ts';
import { withCutsMarked } from '#schemas/cut-quotes.ts';
import { kindOf } from '#schemas/decision.ts';
import type { Amount, Decision, Item, Vote } from '#schemas/record.ts';
import { decisionMeasures, measureKindOf } from '../links/measures.ts';
import { isListedParty, partyKey } from '../links/parties.ts';
import { payeeIdOf } from '../links/payee-ids.ts';
import type {
  AmountRow,
  BallotRow,
  DecisionRow,
  DissentRow,
  ElectionRow,
  ItemAmountRow,
  VoteRow,
} from '../tables/decisions.ts';
import { confirmedBy } from './confirmed-by.ts';
import type { Ids } from './ids.ts';
import { citedPage, flag, placeOf, placesOf } from './places.ts';
import { rejectionOf } from './rejections.ts';
import { isUnknownAmount } from './unknown-amounts.ts';

export function decisionRows(
  item: Item,
  ids: Ids,
  uncertain: ReadonlySet<string>,
  language: string,
  subject: Item = item,
): DecisionRow[] {
  const measures = decisionMeasures({ ...item, title: subject.title }, language);
  const marked = item.decisions.map((decision) => withCutsMarked(decision, item));
  return marked.map((decision, index) => ({
    id: ids.of(decision.id),
    item: ids.of(item.id),
    position: index + 1,
    number: decision.number,
    text: decision.text,
    outcome: decision.outcome,
    outcome_verbatim: decision.outcomeVerbatim,
    votes: JSON.stringify(decision.votes.map((vote) => ids.of(vote))),
    dissent: JSON.stringify(decision.dissent.map(({ person, group, text }) => ({ person, group, text }))),
    amounts: JSON.stringify(
      decision.amounts.map(({ value, currency, kind, confidence, ...amount }) => ({
        value,
        currency,
        verbatim: printedWords(amount),
        kind,
        confidence,
      })),
    ),
    confidence: decision.confidence,
    ...placeOf(decision.evidence),
    page: citedPage(decision, item),
    places: placesOf(decision.evidence),
    operative: decision.operative?.map(({ text }) => text).join('\n') || null,
    operative_places: decision.operative?.length
      ? placesOf(decision.operative.flatMap(({ evidence }) => evidence))
      : null,
    confirmed_by: confirmedBy(decision, 'decision'),
    uncertain: flag(uncertain.has(decision.id)),
    kind: kindOf(decision),
    topic: decision.topic ?? null,
    measure: measures[index] ?? null,
    measure_kind: measures[index] ? measureKindOf(measures[index], language) : null,
    earlier_readings: '[]',
    rejection: decision.outcome === 'rejected' ? rejectionOf(decision, item, language) : null,
    record_kind: kindOf(decision),
    kind_confirmed: flag(isConfirmed(decision, ['kind'])),
  }));
}

function detailOf(decision: Decision, letter: string, index: number, ids: Ids) {
  return { id: ids.of(`${decision.id}.${letter}${index + 1}`), decision: ids.of(decision.id), position: index + 1 };
}

/** A sum that a person has typed has no evidence unless it is printed too. */
const printedWords = ({ verbatim, evidence }: Pick<Amount, 'verbatim' | 'evidence'>): string =>
  evidence?.length === 0 ? '' : verbatim;

export function amountRows(decision: Decision, ids: Ids, language: string): AmountRow[] {
  const payeeId = ({ payee }: Amount): string | null => (payee ? payeeIdOf(payee.name, language) : null);
  return decision.amounts.map((amount, index) => ({
    ...detailOf(decision, 'm', index, ids),
    value: amount.value,
    currency: amount.currency,
    verbatim: printedWords(amount),
    kind: amount.kind ?? null,
    counted: 0,
    count_reason: null,
    ...placeOf(amount.evidence ?? decision.evidence),
    unknown: flag(isUnknownAmount(amount, decision)),
    confidence: amount.confidence ?? null,
    confirmed_by: confirmedBy(amount, 'amount'),
    spent: flag(amount.spent === true),
    payee: amount.payee?.name ?? null,
    payee_id: payeeId(amount),
    period: amount.period ?? null,
    covered_by: null,
    same_money: null,
    printed_payee_id: payeeId(amount),
  }));
}

export function itemAmountRows({ id, amounts = [] }: Item, ids: Ids): ItemAmountRow[] {
  return amounts.map(({ value, currency, verbatim, kind = 'other', spent = false, evidence = [] }, index) => ({
    id: ids.of(`${id}.m${index + 1}`),
    item: ids.of(id),
    position: index + 1,
    value,
    currency,
    printed_currency: currency,
    verbatim,
    kind,
    counted: flag(spent),
    ...placeOf(evidence),
  }));
}

export function dissentRows(decision: Decision, ids: Ids, language: string): DissentRow[] {
  return decision.dissent.map(({ person, personId = null, group, text, evidence = decision.evidence }, index) => ({
    ...detailOf(decision, 'n', index, ids),
    name: person,
    attendance: ids.person(personId),
    person: null,
    party: group,
    party_key: partyKey(group, language),
    text,
    ...placeOf(evidence),
  }));
}

export function electionRows(decision: Decision, ids: Ids): ElectionRow[] {
  return (decision.elected ?? []).map(({ name, personId = null, office, evidence }, index) => ({
    ...detailOf(decision, 'e', index, ids),
    name,
    attendance: ids.person(personId),
    person: null,
    office,
    ...placeOf(evidence),
  }));
}

export function voteRows(item: Item, ids: Ids, uncertain: ReadonlySet<string>): VoteRow[] {
  return item.votes.map((vote, index) => ({
    id: ids.of(vote.id),
    item: ids.of(item.id),
    position: index + 1,
    motion: vote.motion,
    mover: vote.mover,
    seconder: vote.seconder,
    mover_person: null,
    seconder_person: null,
    method: vote.method,
    ...vote.counts,
    majority: vote.majority,
    result: vote.result,
    result_verbatim: vote.resultVerbatim,
    applies_to: JSON.stringify(vote.appliesTo.map((applies) => ids.of(applies))),
    reconciliation: vote.reconciliation.status,
    reconciliation_notes: vote.reconciliation.notes,
    confidence: vote.confidence,
    ...placeOf(vote.evidence),
    places: placesOf(vote.evidence),
    confirmed_by: confirmedBy(vote, 'vote'),
    uncertain: flag(uncertain.has(vote.id)),
  }));
}

export function ballotRows(vote: Vote, ids: Ids, language: string): BallotRow[] {
  return vote.ballots.map(({ name, person, party, option, basis, appliesTo, evidence }, index) => {
    const isParty = person === null && (party === name || (party === null && isListedParty(name, language)));
    return {
      id: ids.of(`${vote.id}.b${index + 1}`),
      vote: ids.of(vote.id),
      position: index + 1,
      name,
      attendance: ids.person(person),
      person: null,
      party: isParty ? name : party,
      option,
      basis,
      ...placeOf(evidence),
      party_key: partyKey(isParty ? name : party, language),
      whole_party: flag(isParty),
      applies_to: appliesTo ? JSON.stringify(appliesTo.map((id) => ids.of(id))) : null,
    };
  });
}
