// The tables of decisions, votes and ballots.
import { minStatedConfidence } from '../uncertainty.ts';
import {
  column,
  confidence,
  confirmedBy,
  link,
  optional,
  owner,
  partyKey,
  place,
  places,
  type Row,
  table,
} from './column.ts';

const uncertain = (what: string, reason: string) =>
  column('flag', `1 if the ${what} may be misread: ${reason}, or a language model and the offline reader disagree`);

export const decisions = table({
  name: 'decisions',
  note: 'What was decided under an agenda item.',
  columns: {
    id: column('text', 'document id and id in the record: `….i3.d1`'),
    item: owner('items', 'the item'),
    position: column('integer', '1, 2, … in printed order'),
    number: optional('text', 'decision or resolution number, as printed'),
    text: column('text', 'as printed; it ends in ` …` if the sentence goes on'),
    outcome: column(
      'text',
      '`adopted`, `adopted-amended`, `rejected`, `postponed`, `referred`, `returned`, `withdrawn`, `noted`, `recommended`, `elected`, `no-decision`, `unknown`',
    ),
    outcome_verbatim: optional('text', 'the words that state the outcome'),
    votes: column('json', 'ids of the votes on this decision'),
    dissent: column('json', '[{person, group, text}]; one row each in `dissent`'),
    amounts: column('json', '[{value, currency, verbatim, kind, confidence}]; one row each in `amounts`'),
    confidence,
    ...place,
    page: column('integer', 'the PDF page to cite: where its text begins, or else the page of its item'),
    places,
    operative: optional(
      'text',
      'the recommendation or motion that was decided, if `text` only refers to it; one line for each point',
    ),
    operative_places: optional('json', 'where that is printed, like `places`'),
    confirmed_by: confirmedBy,
    uncertain: uncertain('outcome', 'the decision is doubtful'),
    kind: column(
      'text',
      '`business`, `step` or `procedure`; `business` in an outdated record until `minutebook retry` has run. A measure that passes again later is a `step` here',
    ),
    topic: optional('text', 'its [subject](record.md#topics), if a language model or a reviewer has given it'),
    measure: optional('text', 'the ordinance or resolution that it decides on: `ordinance 2024-14`'),
    measure_kind: optional('text', '`ordinance` or `resolution`'),
    earlier_readings: column('json', 'ids of the steps on its measure at earlier meetings'),
    rejection: optional('text', 'of a rejected one: the motion `failed`, the body `refused`, or `unknown`'),
    record_kind: column('text', 'the kind in its record'),
    kind_confirmed: column('flag', '1 if a person has set its kind'),
  },
  indices: ['outcome', 'measure'],
});
export type DecisionRow = Row<typeof decisions>;

export const amounts = table({
  name: 'amounts',
  note: 'A sum of money in a decision, or in the proposal that the decision refers to.',
  columns: {
    id: column('text', 'decision id and running number: `….i3.d1.m1`'),
    decision: owner('decisions', 'the decision'),
    position: column('integer', '1, 2, … as in the record'),
    value: column('real', 'in units of the currency'),
    currency: optional('text', 'ISO 4217: as printed, or else the currency that a user gave for the organization'),
    verbatim: column('text', 'as printed; empty for a typed sum that is not printed'),
    kind: optional(
      'text',
      '`expenditure`, `income`, `fee` or `other`; null in an outdated record until `minutebook reextract --apply` has run',
    ),
    counted: column('flag', '1 if it belongs in a sum of adopted expenditure'),
    count_reason: optional('text', 'why it is or is not counted'),
    ...place,
    unknown: column('flag', '1 if it is not counted because its purpose or the outcome of its decision is unknown'),
    confidence: optional('real', 'that the kind is right, from 0 to 1; null in an outdated record'),
    confirmed_by: optional('text', '`person` or `model` if one of them gave or confirmed its kind; otherwise null'),
    spent: column(
      'flag',
      '1 if a person has counted it, so that it counts even if the outcome of its decision is unknown',
    ),
    payee: optional('text', 'who receives it, as printed'),
    payee_id: optional(
      'text',
      'one value for all spellings of the payee, whatever their case, punctuation or legal form, and for merged payees',
    ),
    period: optional('text', '`month` or `year` if it is a price for each such period'),
    covered_by: optional('text', 'if it is left out as a repeat, the decision that covers it'),
    same_money: optional('text', 'the amount that it is joined to; if both are counted, they may be the same money'),
    printed_payee_id: optional('text', '`payee_id` before any merge'),
  },
  indices: ['payee_id'],
});
export type AmountRow = Row<typeof amounts>;

export const itemAmounts = table({
  name: 'item_amounts',
  note: 'A sum of money that belongs to no decision, and that a person has counted or left out.',
  columns: {
    id: column('text', 'item id and running number: `….i3.m1`'),
    item: owner('items', 'the item'),
    position: column('integer', '1, 2, … as in the record'),
    value: amounts.columns.value,
    currency: amounts.columns.currency,
    printed_currency: optional('text', 'ISO 4217, if the minutes show it'),
    verbatim: amounts.columns.verbatim,
    kind: column('text', '`expenditure`, `income`, `fee` or `other`'),
    counted: column(
      'flag',
      '1 if it belongs in a sum of expenditure, unless another version of the minutes is preferred',
    ),
    ...place,
  },
  indices: [],
});
export type ItemAmountRow = Row<typeof itemAmounts>;

export const dissent = table({
  name: 'dissent',
  note: 'The disagreement of one person or party with a decision, as the minutes record it.',
  columns: {
    id: column('text', 'decision id and running number: `….i3.d1.n1`'),
    decision: owner('decisions', 'the decision'),
    position: column('integer', '1, 2, … in printed order'),
    name: optional('text', 'as printed; null for a whole party or an unnamed minority'),
    attendance: link('attendance', 'attendance entry of the person'),
    person: link('people', 'the linked person in `people`'),
    party: optional('text', 'as printed'),
    party_key: partyKey,
    text: column('text', 'as printed'),
    ...place,
  },
  indices: [],
});
export type DissentRow = Row<typeof dissent>;

export const elections = table({
  name: 'elections',
  note: 'One person whom a decision elects or appoints.',
  columns: {
    id: column('text', 'decision id and running number: `….i3.d1.e1`'),
    decision: owner('decisions', 'the decision'),
    position: column('integer', '1, 2, … in printed order'),
    name: column('text', 'as printed'),
    attendance: link('attendance', 'attendance entry of the person'),
    person: link('people', 'the linked person in `people`'),
    office: optional('text', 'the office, or the body joined, as printed'),
    ...place,
  },
  indices: [],
});
export type ElectionRow = Row<typeof elections>;

export const votes = table({
  name: 'votes',
  note: 'A vote under an agenda item. If the minutes do not give a count, such as the votes against, it is null.',
  columns: {
    id: column('text', 'document id and id in the record: `….i3.v1`'),
    item: owner('items', 'the item'),
    position: column('integer', '1, 2, … in printed order'),
    motion: optional('text', 'as printed'),
    mover: optional('text', 'as printed'),
    seconder: optional('text', 'as printed'),
    method: optional(
      'text',
      '`roll-call`, `show-of-hands`, `voice`, `electronic`, `secret-ballot`, `written`, `consent`',
    ),
    yes: optional('integer', 'votes for'),
    no: optional('integer', 'votes against'),
    abstain: optional('integer', 'abstentions'),
    absent: optional('integer', 'absent from the vote'),
    majority: optional('text', '`unanimous`, `majority`, `qualified`, `casting-vote`'),
    result: optional('text', '`pass`, `fail`, `tied`'),
    result_verbatim: optional('text', 'the words that state the result'),
    applies_to: column('json', 'ids of the items that this one vote approves together'),
    reconciliation: column(
      'text',
      'whether counts, ballots and attendance agree: `consistent`, `mismatch`, `incomplete`',
    ),
    reconciliation_notes: optional('text', 'description of the mismatch'),
    confidence,
    ...place,
    places,
    mover_person: link('people', 'the mover in `people`; null if the name fits no member or attendee'),
    seconder_person: link('people', 'the seconder in `people`; null if the name fits no member or attendee'),
    confirmed_by: confirmedBy,
    uncertain: uncertain('result', `the confidence is below ${minStatedConfidence}`),
  },
  indices: ['result'],
});
export type VoteRow = Row<typeof votes>;

export const ballots = table({
  name: 'ballots',
  note: 'The vote of one named person or group.',
  columns: {
    id: column('text', 'vote id and running number: `….i3.v1.b1`'),
    vote: owner('votes', 'the vote'),
    position: column('integer', '1, 2, … in printed order'),
    name: column('text', 'as printed'),
    attendance: link('attendance', 'attendance entry of the voter'),
    person: link(
      'people',
      'the linked person in `people`; null if a whole party voted, or if the name fits no member or attendee',
    ),
    party: optional('text', 'as printed'),
    option: column('text', '`yes`, `no`, `abstain`, `blank`, `absent`, `excused`, `recused`, `not-voting`, `other`'),
    basis: column(
      'text',
      'always `explicit`, which means printed with the name; `inferred-unanimous` and `inferred-majority` are reserved',
    ),
    ...place,
    party_key: partyKey,
    whole_party: column('flag', '1 if a party voted as one'),
    applies_to: optional('json', 'ids of the only entries of a consent list that it was cast on'),
  },
  indices: ['option'],
});
export type BallotRow = Row<typeof ballots>;
