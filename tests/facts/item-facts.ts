// Reads the tables in tables/. A table is a list of topics, each with its cases and optionally a `Setting`.
// A case has its input under a language code (the text of an item) or under `minutes` (all lines of a document),
// and the expected facts under the names in `facts`. «…» in the input marks the expected text of a decision.
// In a fact, ` | ` separates decisions, votes or items, `-` means that there is none, and `?` stands for null.
// `miss` marks a case that the product gets wrong, and gives the wrong facts that it finds: `miss: { outcomes: noted }`.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { parse } from 'yaml';
import { adopted } from '#catalogue/outcomes.ts';
import { isUnknownAmount } from '#catalogue/rows/unknown-amounts.ts';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import type { Decision, Item, Vote } from '#schemas/record.ts';
import type { Code } from '../extractors/lexicons.ts';
import { documentOf } from '../extractors/typeset.ts';
import { itemMinutes, type Setting } from './item-minutes.ts';
import { type Case, miss } from './table.ts';

type Extracted = Awaited<ReturnType<typeof extractPages>>['record'];
type Fact = (items: readonly Item[], record: Extracted) => string;
type Row = Record<string, string>;

const list = (values: readonly unknown[], separator = ' | ') =>
  values.map((value) => value ?? '?').join(separator) || '-';
const ofItems = (read: (item: Item) => unknown) => (items: readonly Item[]) => list(items.flatMap(read));
const ofDecisions = (read: (decision: Decision) => unknown) => ofItems(({ decisions }) => decisions.flatMap(read));
const ofVotes = (read: (vote: Vote) => unknown) => ofItems(({ votes }) => votes.flatMap(read));
const ofBallots = (name: (ballot: Vote['ballots'][number]) => unknown) =>
  ofVotes(({ ballots }) => ballots.map((ballot) => `${name(ballot) ?? '?'} ${ballot.option}`).sort());
const ofMeeting =
  (field: keyof Extracted['meeting']): Fact =>
  (_, { meeting }) =>
    list([meeting[field]]);

function countsOf({ counts }: Vote) {
  const printed = Object.entries(counts).filter(([, count]) => count !== null);
  return printed.map(([option, count]) => `${count} ${option}`).join(', ') || null;
}

/** Texts are compared without punctuation and bullets. */
const words = (text: string) => text.replaceAll(/[^\p{L}\p{N}]+/gu, ' ').trim();

const facts: Record<string, Fact> = {
  outcomes: ofDecisions(({ outcome }) => outcome),
  knownOutcomes: ofDecisions(({ outcome }) => (outcome === 'unknown' ? [] : outcome)),
  texts: ofDecisions(({ text }) => words(text)),
  numbers: ofDecisions(({ number }) => number),
  parts: ofDecisions(({ parts = [] }) => parts.map(({ text }) => text)),
  operative: ofDecisions(({ operative = [] }) => operative.map(({ text }) => text)),
  amounts: ofDecisions(({ amounts }) => amounts.map(({ kind, value }) => `${kind} ${value}`)),
  expenditure: ofDecisions(({ amounts }) =>
    amounts.flatMap(({ kind, value }) => (kind === 'expenditure' ? value : [])),
  ),
  counted: ofDecisions(({ outcome, amounts }) =>
    amounts.flatMap(({ kind, value }) => (kind === 'expenditure' && adopted.includes(outcome) ? value : [])),
  ),
  countedByDecision: ofDecisions(({ amounts }) =>
    list(
      amounts.flatMap(({ kind, value }) => (kind === 'expenditure' ? value : [])),
      ', ',
    ),
  ),
  unknownAmounts: ofDecisions((decision) =>
    decision.amounts.flatMap((each) => (isUnknownAmount(each, decision) ? each.value : [])),
  ),
  currencies: ofDecisions(({ amounts }) => amounts.map(({ currency }) => currency)),
  dissent: ofDecisions(({ dissent }) =>
    dissent.map(({ person, personId, group }) => [person, personId, group && `[${group}]`].filter(Boolean).join(' ')),
  ),
  elected: ofDecisions(({ elected = [] }) => elected.map(({ name, office }) => `${name}: ${office ?? '?'}`)),
  electedIds: ofDecisions(({ elected = [] }) => elected.map(({ personId }) => personId)),
  results: ofVotes(({ result }) => result),
  counts: ofVotes(countsOf),
  decidingCounts: ofItems(({ decisions, votes }) =>
    votes.filter(({ id }) => decisions.some((decision) => decision.votes.includes(id))).map(countsOf),
  ),
  tallies: ofVotes(({ counts: { yes, no } }) => (yes === null ? [] : `${yes}-${no ?? 0}`)),
  opposed: ofItems(({ number, decisions }) =>
    decisions.flatMap(({ dissent }) => dissent.map(({ person }) => `${number} ${person}`)),
  ),
  limitedBallots: ofVotes(({ ballots }) =>
    ballots.flatMap(({ name, appliesTo }) => (appliesTo ? `${name} ${appliesTo}` : [])),
  ),
  majority: ofVotes(({ majority }) => majority),
  method: ofVotes(({ method }) => method),
  mover: ofVotes(({ mover }) => mover),
  seconder: ofVotes(({ seconder }) => seconder),
  ballots: ofBallots(({ name }) => name),
  ballotIds: ofBallots(({ person }) => person),
  ballotParties: ofBallots(({ party }) => party),
  appliesTo: ofVotes(({ appliesTo }) => appliesTo),
  reconciliation: ofVotes(({ reconciliation }) => reconciliation.status),
  contradiction: (_, { issues }) =>
    list(issues.filter(({ code }) => code === 'OUTCOME_CONTRADICTS_VOTE').map(({ severity }) => severity)),
  mismatch: (_, { issues }) =>
    list(issues.filter(({ code }) => code === 'VOTE_TALLY_MISMATCH').map(({ severity }) => severity)),
  history: ofItems(({ history }) => history.map(({ body, date, itemNumber }) => list([body, date, itemNumber], ', '))),
  referrals: ofItems(({ referrals }) => referrals.map(({ body, date }) => list([body, date], ', '))),
  actions: ofItems(({ actions }) => actions.map(({ responsible, deadline }) => list([responsible, deadline], ', '))),
  caseNumbers: ofItems(({ caseNumber }) => caseNumber ?? []),
  public: ofItems((item) => item.public),
  classification: ofItems(({ classification }) => classification),
  items: ofItems(({ number, title, decisions }) => {
    const outcomes = decisions.map(({ outcome }) => outcome);
    return `${number} ${title}: ${list(outcomes, ', ')}`;
  }),
  people: (_, { attendance }) => list(attendance.map(({ name, status, role }) => `${name} ${status} ${role}`)),
  organization: ofMeeting('organization'),
  body: ofMeeting('body'),
  date: ofMeeting('date'),
  startTime: ofMeeting('startTime'),
  endTime: ofMeeting('endTime'),
  location: ofMeeting('location'),
};

function factsNamed(expected: Row, items: readonly Item[], record: Extracted): Row {
  return Object.fromEntries(
    Object.keys(expected).map((name) => {
      const fact = facts[name];
      if (!fact) throw new Error(`No fact is named ${name}.`);
      return [name, fact(items, record)];
    }),
  );
}

function itemCase(topic: string, shared: Setting, row: Row, wrong?: Row): Case {
  const { metBy = shared.metBy, metOn = shared.metOn, present = shared.present, title, ...rest } = row;
  const [[code, marked] = ['', ''], ...stated] = Object.entries(rest);
  const expected = Object.fromEntries(stated);
  const texts = expected.texts?.split(' | ') ?? marked.match(/«[^»]{1,900}»/gu);
  if (texts) expected.texts = list(texts.map(words));
  const read = async () => {
    const minutes = itemMinutes(code as Code, marked.replaceAll(/[«»]/gu, ''), { metBy, metOn, present, title });
    const { record } = await extractPages(minutes);
    return factsNamed(expected, record.items.slice(1, -1), record);
  };
  const name = [topic, code, metBy, metOn, title, marked].filter(Boolean).join(': ');
  return [name, read, expected, wrong && miss({ ...expected, ...wrong })];
}

/** One case for each fact, so that a miss does not hide the others. */
function documentCases(topic: string, { minutes = '', ...expected }: Row, wrong: Row = {}): Case[] {
  const lines = minutes.split('\n');
  let extraction: ReturnType<typeof extractPages> | undefined;
  return Object.entries(expected).map(([name, value]) => {
    const read = async () => {
      extraction ??= extractPages(documentOf(lines));
      const { record } = await extraction;
      return factsNamed({ [name]: value }, record.items, record);
    };
    const known = name in wrong ? miss({ [name]: wrong[name] }) : undefined;
    return [`${topic}: ${lines[0]}: ${name}`, read, { [name]: value }, known];
  });
}

export function casesIn(table: string): Case[] {
  const source = readFileSync(path.join(import.meta.dirname, 'tables', `${table}.yaml`), 'utf8');
  const topics: (Setting & { topic: string; cases: (Row & { miss?: Row })[] })[] = parse(source, {
    schema: 'failsafe',
  });
  return topics.flatMap(({ topic, cases, ...setting }) =>
    cases.flatMap(({ miss: wrong, ...row }) =>
      'minutes' in row ? documentCases(topic, row, wrong) : [itemCase(topic, setting, row, wrong)],
    ),
  );
}
