// Says which rows of the catalogue make up a file of the dataset. Its schema and its content both follow from this.
import type { Table } from '#catalogue/tables/column.ts';
import { amounts, ballots, decisions, dissent, elections, itemAmounts, votes } from '#catalogue/tables/decisions.ts';
import { documents } from '#catalogue/tables/documents.ts';
import { actions, history, referrals } from '#catalogue/tables/handling.ts';
import { attachments, items, sections } from '#catalogue/tables/items.ts';
import { attendance, attendanceChanges, meetings } from '#catalogue/tables/meetings.ts';

export interface Part {
  readonly table: Table;
  /** The column with the id of the row that it stands in. */
  readonly owner?: string;
  /** Those of the type `json` are lists of strings. */
  readonly columns: readonly string[];
  /** Set if it has evidence: the column with its printed words. */
  readonly wording?: string;
  readonly parts?: Readonly<Record<string, Part>>;
}

/** The name of a column in JSON: `case_id` → `case`, `outcome_verbatim` → `outcomeVerbatim`. */
export const fieldOf = (column: string): string =>
  column === 'case_id' ? 'case' : column.replaceAll(/_(.)/g, (_, letter: string) => letter.toUpperCase());

const part = (table: Table, owner: string, wording: string, columns: string, parts: Part['parts'] = {}): Part => ({
  table,
  owner,
  wording,
  columns: ['id', ...columns.split(' ')],
  parts,
});

const sum = 'value currency verbatim kind counted';
const attachment = 'number name reference case_number file_name public pages url';

const decision = part(
  decisions,
  'item',
  'text',
  'number text operative kind topic outcome outcome_verbatim uncertain votes confidence confirmed_by',
  {
    amounts: part(amounts, 'decision', 'verbatim', `${sum} period payee payee_id confirmed_by`),
    dissent: part(dissent, 'decision', 'text', 'name person party text'),
    elected: part(elections, 'decision', 'name', 'name person office'),
  },
);

const vote = part(
  votes,
  'item',
  'result_verbatim',
  'motion mover mover_person seconder seconder_person method yes no abstain absent majority result uncertain applies_to confidence confirmed_by',
  { ballots: part(ballots, 'vote', 'name', 'name person party option whole_party') },
);

const item = part(
  items,
  'meeting',
  'title',
  'number level parent title classification closed off_agenda case_number case_id reference_numbers recusals page_start page_end',
  {
    sections: part(sections, 'item', 'text', 'role heading text'),
    decisions: decision,
    votes: vote,
    amounts: part(itemAmounts, 'item', 'verbatim', sum),
    attachments: part(attachments, 'item', 'name', attachment),
    history: part(history, 'item', 'text', 'body date item_number text earlier_item'),
    referrals: part(referrals, 'item', 'text', 'body date text next_item'),
    actions: part(actions, 'item', 'text', 'text responsible deadline'),
  },
);

/** The lists of a meeting that has extracts hold those of all its documents. */
export const lists = {
  attendance: part(
    attendance,
    'meeting',
    'verbatim',
    'name person party organization role title status substitute_for',
  ),
  attendanceChanges: part(attendanceChanges, 'meeting', 'verbatim', 'attendance change item timing time'),
  items: item,
  // Those of an item stand in that item.
  attachments: part(attachments, 'item', 'name', attachment),
} as const;

export const heading: Part = {
  table: meetings,
  columns: 'date date_inferred start_time end_time location title number classification chair secretary'.split(' '),
};

export const source: Part = {
  table: documents,
  columns: 'id name kind language approval pages grade shelf_mark source_url transcribed_by withheld_items'.split(' '),
};
