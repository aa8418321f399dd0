// Loads the facts that can have look-alikes from the catalogue, each with its wording.
import type { DatabaseSync, SQLInputValue } from 'node:sqlite';
import { lowConfidence } from '#extractors/confidence/low-confidence.ts';
import { sureKind } from '#schemas/decision.ts';
import type { LookAlike } from '#schemas/edits/look-alikes.ts';
import { memoised } from '../memoised.ts';
import { aroundAmount, wordingOf, wordsOf } from './wording.ts';

export interface Place extends Pick<LookAlike, 'document' | 'text' | 'start' | 'end' | 'before' | 'title'> {
  /** Its id in the catalogue. Null for text that is no fact. */
  readonly fact: string | null;
  readonly wording: string;
  readonly confidence: number;
  /** By a person. */
  readonly isConfirmed: boolean;
  /** For a decision, the results of its votes. For an amount, the text of its decision. For other text, the role of its section. */
  readonly setting: string | null;
  readonly operative?: string | null;
}

export const isInDoubt = ({ confidence, isConfirmed, before }: Place): boolean =>
  confidence < (before.kind ? sureKind : lowConfidence) || (before.outcome === 'unknown' && !isConfirmed);

export interface FactReader {
  wordingOf(text: string, document: string, role: string): string;
  languageOf(document: string): string;
  /** The SQL condition may use `document`, and the columns of the role's table. */
  factsWhere(role: string, condition: string, ...values: SQLInputValue[]): Place[];
  /** Only the id and the printed text, which is far quicker. */
  textsWhere(role: string, condition: string, ...values: SQLInputValue[]): { id: string; printed: string }[];
}

export const inItem = 'JOIN items i ON i.id = f.item AND NOT i.closed';
const ofItem = 'f.*, i.meeting AS document, i.title AS heading';

/** The facts that can have look-alikes, outside closed items. */
const queries: Readonly<Record<string, string>> = {
  decision: `SELECT ${ofItem}, f.text AS printed, json_object('outcome', f.outcome) AS read_values, (SELECT group_concat(DISTINCT
    v.result) FROM json_each(f.votes) j JOIN votes v ON v.id = j.value) AS setting FROM decisions f ${inItem}`,
  amount: `SELECT f.*, i.meeting AS document, i.title AS heading, concat_ws(char(10), d.text, d.operative) AS printed,
    json_object('kind', coalesce(f.kind, 'other')) AS read_values, d.text AS setting
    FROM amounts f JOIN decisions d ON d.id = f.decision JOIN items i ON i.id = d.item AND NOT i.closed`,
  vote: `SELECT ${ofItem}, coalesce((SELECT substr(s.text, f.text_start - s.text_start + 1, (f.places ->> '$[#-1].end') - f.text_start)
    FROM sections s WHERE s.item = i.id AND s.text_start <= f.text_start ORDER BY s.position DESC), '') AS printed,
    json_object('result', f.result) AS read_values, NULL AS setting FROM votes f ${inItem}`,
  attendee: `SELECT *, meeting AS document, NULL AS heading, name AS printed,
    json_object('role', role, 'status', status) AS read_values, NULL AS setting FROM attendance`,
  heading: `SELECT *, meeting AS document, NULL AS heading, title AS printed, json_object('level', level) AS read_values,
    NULL AS setting FROM items WHERE NOT closed`,
  attachment: `SELECT ${ofItem}, f.name AS printed, '{}' AS read_values, NULL AS setting
    FROM attachments f LEFT JOIN items i ON i.id = f.item WHERE NOT f.closed`,
};
export const comparedRoles: readonly string[] = Object.keys(queries);

type FactRow = Omit<Place, 'wording' | 'before' | 'isConfirmed'> & {
  readonly read_values: string;
  readonly verbatim: string | null;
  readonly confirmed_by: string | null;
};

export function factReader(db: DatabaseSync): FactReader {
  const prepared = memoised((sql) => db.prepare(sql));
  const select = <Row>(columns: string, role: string, condition: string, values: SQLInputValue[]): Row[] =>
    prepared(`SELECT ${columns} FROM (SELECT * FROM (${queries[role]}) WHERE ${condition})`).all(...values) as Row[];
  const meetingQuery = db.prepare(
    `SELECT language, (SELECT group_concat(name) FROM attendance WHERE meeting = d.id) AS names FROM documents d WHERE id = ?`,
  );
  const meetingOf = memoised((id) => {
    const { language, names } = meetingQuery.get(id) ?? {};
    return { language: String(language), names: new Set(wordsOf(String(names ?? '').replaceAll(/ \p{Ll}+/gu, ''))) };
  });
  const wording: FactReader['wordingOf'] = (text, document, role) => {
    if (role === 'attendee') return wordsOf(text).join(' ');
    const { language, names } = meetingOf(document);
    return wordingOf(text, language, names);
  };
  const placeOf = (row: FactRow, role: string): Place => {
    const { fact, document, title, setting, confidence, start, end, operative = null, verbatim } = row;
    const text = verbatim === null ? row.text : aroundAmount(row.text, verbatim);
    return {
      fact,
      document,
      title,
      text,
      setting,
      confidence,
      start,
      end,
      operative,
      isConfirmed: row.confirmed_by === 'person',
      before: JSON.parse(row.read_values),
      wording: wording(text, document, role),
    };
  };
  return {
    wordingOf: wording,
    languageOf: (id) => meetingOf(id).language,
    factsWhere(role, condition, ...values) {
      const end = role === 'decision' || role === 'vote' ? `places ->> '$[#-1].end'` : 'text_end';
      const columns = `id AS fact, document, heading AS title, printed AS text, read_values, setting, confidence, confirmed_by,
        text_start AS start, ${end} AS end, ${role === 'amount' ? 'verbatim' : 'NULL'} AS verbatim,
        ${role === 'decision' ? 'operative' : 'NULL'} AS operative`;
      return select<FactRow>(columns, role, condition, values)
        .filter(({ start }) => start !== null)
        .map((row) => placeOf(row, role));
    },
    textsWhere: (role, condition, ...values) => select('id, printed', role, condition, values),
  };
}
