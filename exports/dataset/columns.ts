// The tables of a dataset: those of the catalogue, with lasting ids, types, and what the commonest questions would join.
import { type Column, column, optional, type Table } from '#catalogue/tables/column.ts';
import { amounts, itemAmounts } from '#catalogue/tables/decisions.ts';
import type { TypedColumn, ValueType } from '../parquet/types.ts';
import { exportedTables } from '../tabular/selected-tables.ts';

interface DatasetColumn extends TypedColumn {
  readonly sql: string;
}
type Columns = Readonly<Record<string, DatasetColumn>>;

export interface DatasetTable {
  readonly name: string;
  readonly note: string;
  readonly columns: Columns;
  /** The FROM and WHERE clauses, in which its own row is `t`. They need the tables of `prepareJoins`. */
  readonly from: string;
}

const box: ValueType = { list: 'real' };
const places: ValueType = { list: { fields: { page: 'integer', box, start: 'integer', end: 'integer' } } };

/** By the name of a column. Any other JSON is a list of strings. */
const otherTypes: Readonly<Record<string, ValueType>> = {
  ...{ box, places, operative_places: places, model: 'json', tagger: 'json' },
  dissent: { list: { fields: { person: 'text', group: 'text', text: 'text' } } },
  amounts: {
    list: { fields: { value: 'real', currency: 'text', verbatim: 'text', kind: 'text', confidence: 'real' } },
  },
  ...{ restricted: 'flag', cleared: 'flag', withheld: 'flag' },
};

const lastingId = (document: string): string =>
  `coalesce((SELECT meeting FROM headings WHERE document = ${document}), ${document})`;

function ownColumn(name: string, { type, nullable, note, refers }: Column): DatasetColumn {
  const isMeeting = refers === 'meetings' || name === 'meeting' || name === 'meeting_key';
  return {
    type: otherTypes[name] ?? (type === 'json' ? { list: 'text' } : type),
    nullable,
    note:
      type === 'flag' || otherTypes[name] === 'flag'
        ? note.replace(/\b1\b/, 'true').replaceAll(/\b0\b/g, 'false')
        : note,
    sql: isMeeting ? lastingId(`t."${name}"`) : `t."${name}"`,
  };
}

const from = (sql: string, described: TypedColumn): DatasetColumn => ({ ...described, sql });

const meeting = from('h.meeting', column('text', 'the lasting id of the meeting or paper, which names its JSON file'));
const document = from('h.document', column('text', 'the row of `documents` whose pages it is on'));

const ofMeeting: Columns = {
  meeting,
  organization: from('h.organization', optional('text', 'one name for all its spellings')),
  body: from('h.body', optional('text', 'likewise; a joint meeting has several, with commas between them')),
  body_id: from('h.body_id', optional('text', 'the first of them in `bodies`')),
  date: from('h.date', optional('date', 'of the meeting')),
};

const ofItem: Columns = {
  item_number: from('s.number', optional('text', 'as printed')),
  title: from('s.title', column('text', 'of its item, or of the item that names the subject if that is only a label')),
  case_id: from('i.case_id', optional('text', 'the matter, in `cases`')),
};

const ofSource: Columns = {
  document,
  file: from('h.file', column('text', 'name of the source')),
  source_url: from('h.source_url', optional('text', 'its web address')),
};

const ofDecision: Columns = {
  yes: from('v.yes', optional('integer', 'votes for, in the vote that settled it')),
  no: from('v.no', optional('integer', 'votes against')),
  abstain: from('v.abstain', optional('integer', 'abstentions')),
  vote_result: from('v.result', optional('text', '`pass`, `fail`, `tied`')),
  vote_majority: from('v.majority', optional('text', '`unanimous`, `majority`, `qualified`, `casting-vote`')),
  divided: from('v.divided', column('flag', 'true if the minutes show that it was not unanimous')),
  counted_sum: from('c.total', optional('real', 'its adopted expenditure; null if it has none, or several currencies')),
  currency: from('c.currency', optional('text', 'of that sum')),
  later_item: from(
    'l.id',
    optional('text', 'the last later step on its matter that was found; null does not mean that there was none'),
  ),
  later_date: from('l.date', optional('date', 'of that step')),
  later_body: from('l.body', optional('text', 'which took that step')),
  later_outcome: from('l.outcome', optional('text', 'of that step; null if it has none, several, or an uncertain one')),
  matter_status: from(
    'l.status',
    optional(
      'text',
      '`final` if no later step was found, `later` if one settled it, or `pending`; null for procedure, or if its next step is not in the dataset',
    ),
  ),
  awaits: from('l.awaits', optional('text', 'the body that a pending matter is to go to')),
};

const withHeading = (owner: string): string => `JOIN headings h ON h.document = ${owner}`;
const withItem = `JOIN items i ON i.id = t.item JOIN items s ON s.id = coalesce(i.subject_item, i.id) ${withHeading('i.meeting')}`;

/** How a table differs from the catalogue's. */
const changes: Readonly<Record<string, (own: Columns) => Partial<DatasetTable>>> = {
  documents: (own) => ({ columns: { ...own, meeting }, from: `documents t ${withHeading('t.id')}` }),
  meetings: (own) => ({
    note: 'One meeting that was held, with the heading of its last version or first extract.',
    columns: { ...own, id: meeting, document },
    from: `meetings t ${withHeading('t.id')} WHERE t.part = 1`,
  }),
  meeting_bodies: () => ({
    from: 'meeting_bodies t JOIN meetings m ON m.id = t.meeting WHERE coalesce(m.part, 1) = 1',
  }),
  decisions: (own) => ({
    columns: { id: own.id as DatasetColumn, ...ofMeeting, ...ofItem, ...own, ...ofDecision, ...ofSource },
    from: `decisions t ${withItem} JOIN deciding_votes v ON v.decision = t.id LEFT JOIN counted_sums c ON c.decision = t.id
      JOIN matters l ON l.decision = t.id WHERE h.preferred`,
  }),
  amounts: (own) => ({
    note: `${amounts.note} One without a decision has been counted or left out by a person.`,
    columns: {
      id: own.id as DatasetColumn,
      ...ofMeeting,
      ...ofItem,
      item: from('t.item', column('text', 'the item')),
      ...own,
      decision: from('t.decision', optional('text', 'the decision')),
      outcome: from('x.outcome', optional('text', 'of the decision')),
      topic: from('x.topic', optional('text', 'likewise')),
      payee_name: from('p.name', optional('text', 'one name for all spellings of the payee')),
      page: from('coalesce(t.page, x.page)', optional('integer', '1-based PDF page')),
      ...ofSource,
    },
    from: `all_amounts t ${withItem} LEFT JOIN decisions x ON x.id = t.decision
      LEFT JOIN payee_names p ON p.payee_id = t.payee_id WHERE h.preferred`,
  }),
  attendance: (own) => ({
    columns: {
      ...own,
      ...ofMeeting,
      represents: own.organization as DatasetColumn,
      person_name: from('coalesce(p.name, t.name)', column('text', 'one name for all spellings of the person')),
      attended: from(
        "iif(t.status = 'unknown', NULL, t.status IN ('present', 'partial', 'remote'))",
        optional('flag', 'true also for a part of the meeting, or online; null if it is unknown'),
      ),
      ...ofSource,
    },
    from: `attendance t ${withHeading('t.meeting')} LEFT JOIN people p ON p.id = t.person WHERE t.id NOT IN repeated_attendance`,
  }),
  items: (own) => ({ columns: { ...own, document }, from: `items t ${withHeading('t.meeting')}` }),
  attachments: (own) => ({ columns: { ...own, document }, from: `attachments t ${withHeading('t.meeting')}` }),
};

function datasetTable({ name, note, columns }: Table): DatasetTable {
  const own = Object.fromEntries(Object.entries(columns).map(([key, each]) => [key, ownColumn(key, each)]));
  return { name, note, columns: own, from: `${name} t`, ...changes[name]?.(own) };
}

export const datasetTables: readonly DatasetTable[] = exportedTables
  .filter((table) => table !== itemAmounts)
  .map(datasetTable);
