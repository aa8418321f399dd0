// Scores the rows that `minutebook decisions` lists for one file: their kinds, tallies, payees, topics and marks of doubt.
import type { ListedVote } from '#catalogue/decisions/schema.ts';
import { sumTolerance } from './business.ts';
import type { FileKey, KeyedDecision } from './key.ts';
import { agrees, isOptional, minShare, pairByRank, type ReadDecision, rowName, sharesOf, wordsOf } from './matching.ts';
import { type Finding, finding } from './scores.ts';

interface Sum {
  readonly value: number;
  readonly counted: boolean;
  readonly payee?: string | null;
}

export interface RegisterRow extends ReadDecision {
  /** A row without one counts as business. */
  readonly kind?: string;
  readonly topic?: string | null;
  readonly item: string;
  readonly uncertain: boolean;
  readonly divided: boolean;
  readonly votes: readonly Pick<ListedVote, 'yes' | 'no' | 'deciding' | 'consent'>[];
  readonly sums: readonly Sum[];
}

/** They are ignored when two payees are compared. */
const legalForms = wordsOf('inc llc ltd co corp company the of and gmbh sarl sas aps oy ab bv');

const kindOf = (row: RegisterRow): string => row.kind ?? 'business';
const keyedTally = ({ tally }: KeyedDecision): string | null => tally?.join('-') ?? null;
const isContested = (row: RegisterRow): boolean => row.divided || ['rejected', 'withdrawn'].includes(row.outcome);

function tallyOf({ votes }: RegisterRow): string | null {
  const vote = votes.find(({ deciding, yes }) => deciding && yes !== null);
  return vote ? `${vote.yes}-${vote.no ?? 0}` : null;
}

function summaryOf(row: RegisterRow | undefined): string {
  return row ? `read as ${kindOf(row)}, ${row.outcome} ${tallyOf(row) ?? ''}`.trim() : 'not found';
}

export function checkRegister({ decisions, optional, contested }: FileKey, rows: readonly RegisterRow[]): Finding[] {
  return [
    ...(decisions?.every(({ kind }) => kind) ? checkMeeting(decisions, rows, optional) : []),
    ...(decisions && rows.some(({ topic }) => topic) ? checkTopics(decisions, rows) : []),
    ...(contested ? checkContested(contested, rows) : []),
  ];
}

/** The row of each decision. One quotation may hold several decisions. */
function rowsOf(
  wanted: readonly KeyedDecision[],
  rows: readonly RegisterRow[],
  isPreferred: (row: RegisterRow) => boolean = () => false,
): (RegisterRow | undefined)[] {
  const shares = sharesOf(wanted, rows);
  const rowOf = pairByRank(wanted, rows, (decision, row, key, at) => {
    const { whole, own } = shares(key, at);
    const same = [tallyOf(row) === keyedTally(decision), agrees(decision, row), kindOf(row) === decision.kind];
    return whole >= minShare ? [isPreferred(row), whole, ...same, own] : null;
  });
  return wanted.map((_, key) => rows[rowOf.get(key) ?? rows.findLastIndex((_, at) => shares(key, at).own >= minShare)]);
}

function checkMeeting(wanted: readonly KeyedDecision[], rows: readonly RegisterRow[], optional?: string[]): Finding[] {
  const paired = rowsOf(wanted, rows);
  const keyedAs = (row: RegisterRow): KeyedDecision[] => wanted.filter((_, key) => paired[key] === row);
  const isNeutral = (row: RegisterRow): boolean =>
    !paired.includes(row) && (['noted', 'no-decision'].includes(row.outcome) || isOptional(row, optional));
  const lists = new Set(paired.filter((_, key) => wanted[key]?.paid === 'list').map((row) => row?.item));
  return [
    ...wanted.flatMap((decision, key) => checkDecision(decision, key, paired[key])),
    ...rows.filter((row) => !isNeutral(row)).flatMap((row) => checkRow(row, keyedAs(row))),
    ...checkPayees(
      wanted.flatMap(({ paid = [] }) => (paid === 'list' ? [] : paid)),
      rows.filter(({ item }) => !lists.has(item)),
    ),
  ];
}

function checkDecision(decision: KeyedDecision, key: number, row: RegisterRow | undefined): Finding[] {
  const [tally, findings]: [string | null, Finding[]] = [keyedTally(decision), []];
  const details = [decision.words, `${decision.kind}, ${decision.outcome} ${tally ?? ''}`.trim(), summaryOf(row)];
  const hasKind = row !== undefined && kindOf(row) === decision.kind;
  if (decision.kind === 'business')
    findings.push(finding('business', hasKind && agrees(decision, row) ? 'right' : 'missed', key, ...details));
  if (row) findings.push(finding('kinds', hasKind ? 'right' : 'missed', key, ...details));
  if (row && tally) {
    const shown = tallyOf(row);
    findings.push(finding('tallies', shown === tally ? 'right' : shown ? 'false' : 'missed', key, ...details));
  }
  return findings;
}

/** A second row for one decision is false business, and so is a row of procedure that is listed as business. */
function checkRow(row: RegisterRow, keyed: readonly KeyedDecision[]): Finding[] {
  const agreeing = keyed.filter((decision) => agrees(decision, row));
  const [name, findings]: [string, Finding[]] = [rowName(row), []];
  if (kindOf(row) === 'business' && !agreeing.some(({ kind }) => kind === 'business'))
    findings.push(finding('business', 'false', name, row.outcome, row.text));
  // An unknown outcome states nothing.
  if (row.outcome !== 'unknown')
    findings.push(finding(row.uncertain ? 'marked' : 'unmarked', agreeing.length > 0 ? 'right' : 'false', name));
  return findings;
}

/** Of the business that was found, whatever its outcome. */
function checkTopics(wanted: readonly KeyedDecision[], rows: readonly RegisterRow[]): Finding[] {
  const paired = rowsOf(wanted, rows);
  return wanted.flatMap(({ words, topics = [] }, key) => {
    const row = paired[key];
    if (!row || topics.length === 0) return [];
    const verdict = topics.some((topic) => topic === row.topic) ? 'right' : row.topic ? 'false' : 'missed';
    return [finding('topics', verdict, key, words, topics.join(' or '), `read as ${row.topic ?? 'none'}`)];
  });
}

function checkPayees(wanted: readonly { payee: string; sum: number }[], rows: readonly RegisterRow[]): Finding[] {
  const counted = rows.flatMap(({ sums, page }) => sums.filter((sum) => sum.counted).map((sum) => ({ ...sum, page })));
  const named = new Set(counted.filter(({ payee }) => payee));
  const keyed = wanted.flatMap(({ payee, sum }, key) => {
    const isSameSum = ({ value }: Sum): boolean => Math.abs(sum - value) <= sumTolerance * sum;
    const match = [...named].find((each) => isSameSum(each) && isSamePayee(payee, each.payee ?? ''));
    if (match) named.delete(match);
    return [
      finding('paid', counted.some(isSameSum) ? 'right' : 'missed', key, `${sum} to ${payee}`),
      finding('payees', match ? 'right' : 'missed', key, `${sum} to ${payee}`),
    ];
  });
  const extra = Array.from(named, ({ value, payee, page }) => ({ page, text: `${value} to ${payee}` }));
  return [...keyed, ...extra.map((sum) => finding('payees', 'false', rowName(sum), sum.text))];
}

function isSamePayee(keyed: string, found: string): boolean {
  const [one, other] = [wordsOf(keyed).difference(legalForms), wordsOf(found).difference(legalForms)];
  return 2 * one.intersection(other).size >= Math.max(one.size, other.size, 1);
}

function checkContested(wanted: readonly KeyedDecision[], rows: readonly RegisterRow[]): Finding[] {
  const paired = rowsOf(wanted, rows, isContested);
  const notFalse = new Set<RegisterRow>();
  const keyed = wanted.flatMap((decision, key) => {
    const [row, tally] = [paired[key], keyedTally(decision)];
    const hasOutcome = row !== undefined && agrees(decision, row);
    const hasTally = row !== undefined && (tally === null || tallyOf(row) === tally);
    // A row that lacks only its tally is incomplete, and not false.
    if (row && (decision.optional || (hasOutcome && (hasTally || tallyOf(row) === null)))) notFalse.add(row);
    if (decision.optional) return [];
    const verdict = hasOutcome && hasTally && isContested(row) ? 'right' : 'missed';
    const expected = `${decision.outcome} ${tally ?? ''}`.trim();
    return [finding('contested', verdict, key, decision.words, expected, summaryOf(row))];
  });
  const extra = rows.filter((row) => isContested(row) && !notFalse.has(row) && !row.votes.some((vote) => vote.consent));
  return [...keyed, ...extra.map((row) => finding('contested', 'false', rowName(row), summaryOf(row), row.text))];
}
