// Loads the facts and the text of one organisation's meetings from the catalogue, each with its wording.
import type { DatabaseSync } from 'node:sqlite';
import { hull } from '../../extractors/annotations/spans.ts';
import { lexiconFor } from '../../extractors/languages/closures/phrases.ts';
import { fold } from '../../extractors/text/folding.ts';
import { sentencesIn } from '../../extractors/text/sentences.ts';
import { overlaps, type Span } from '../../extractors/text/span.ts';
import type { LookAlike } from '../../schemas/edits/look-alikes.ts';
import { rowsOf } from '../check-up/rows.ts';
import { memoised } from '../memoised.ts';
import { aroundAmount, fixedWords, wordingOf, wordsOf } from './wording.ts';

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

export interface Places {
  wordingOf(text: string, document: string, role: string): string;
  languageOf(document: string): string;
  facts(role: string): readonly Place[];
  /** Those that have a lower confidence than this, or an unknown outcome. The others are not loaded. */
  unsureFacts(role: string, confidence: number): readonly Place[];
  byWording(role: string): ReadonlyMap<string, readonly Place[]>;
  byDocument(role: string): ReadonlyMap<string, readonly Place[]>;
  /** The text of a meeting at its own offsets. Headings and closed items are blank. */
  textOf(document: string): string;
  /** Passages that may resemble the example, and are no fact of that role. */
  unread(role: string, example: Pick<Place, 'document' | 'text' | 'wording'>, isExact: boolean): Place[];
}

const inItem = 'JOIN items i ON i.id = f.item AND NOT i.closed';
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

/** An agenda is left out, because adding a decision would turn it into minutes. */
const textQuery = `SELECT t.* FROM (SELECT i.meeting AS document, i.title, f.role AS setting, f.text, f.text_start AS start
  FROM sections f ${inItem} UNION ALL SELECT meeting, NULL, NULL, text, text_start FROM passages) t
  JOIN documents d ON d.id = t.document AND d.kind IN ('minutes', 'decision-list') AND t.start NOT NULL`;

/** So many of an example's longest words select the text that is split into sentences. */
const keyWords = 4;

type FactRow = Omit<Place, 'wording' | 'before' | 'isConfirmed'> & {
  readonly read_values: string;
  readonly verbatim: string | null;
  readonly confirmed_by: string | null;
};

/** `scope` is the key of the organisation. Each kind of place is loaded when it is first needed. */
export function placesIn(db: DatabaseSync, scope: string | null): Places {
  const select = <Row>(columns: string, query: string): Row[] =>
    rowsOf<Row>(
      db,
      `SELECT ${columns} FROM (${query}) WHERE document IN (SELECT id FROM meetings WHERE scope IS ?)`,
      scope,
    );
  const meetingQuery = db.prepare(
    `SELECT language, (SELECT group_concat(name) FROM attendance WHERE meeting = d.id) AS names FROM documents d WHERE id = ?`,
  );
  const meetingOf = memoised((id) => {
    const { language, names } = meetingQuery.get(id) ?? {};
    return { language: String(language), names: new Set(wordsOf(String(names ?? '').replaceAll(/ \p{Ll}+/gu, ''))) };
  });
  const wording: Places['wordingOf'] = (text, document, role) => {
    const { language, names } = meetingOf(document);
    return role === 'attendee' ? wordsOf(text).join(' ') : wordingOf(text, language, names);
  };
  const factsWhere = (role: string, condition: string): Place[] => {
    const end = role === 'decision' || role === 'vote' ? `places ->> '$[#-1].end'` : 'text_end';
    const columns = `id AS fact, document, heading AS title, printed AS text, read_values, setting, confidence, confirmed_by,
      text_start AS start, ${end} AS end, ${role === 'amount' ? 'verbatim' : 'NULL'} AS verbatim,
      ${role === 'decision' ? 'operative' : 'NULL'} AS operative`;
    const query = `SELECT * FROM (${queries[role]}) WHERE ${condition}`;
    return select<FactRow>(columns, query).flatMap(({ read_values, verbatim, confirmed_by, ...row }) => {
      if (row.start === null) return [];
      const text = verbatim === null ? row.text : aroundAmount(row.text, verbatim);
      return {
        ...row,
        text,
        isConfirmed: confirmed_by === 'person',
        before: JSON.parse(read_values),
        wording: wording(text, row.document, role),
      };
    });
  };
  const facts = memoised((role) => factsWhere(role, 'true'));
  const byDocument = memoised((role) => Map.groupBy(facts(role), ({ document }) => document));
  let texts: (Pick<Place, 'document' | 'title' | 'setting' | 'text' | 'start'> & { folded: string })[] | undefined;
  return {
    facts,
    unsureFacts: (role, confidence) =>
      factsWhere(role, `confidence < ${confidence}${role === 'decision' ? " OR outcome = 'unknown'" : ''}`),
    byDocument,
    textOf: memoised((id) =>
      rowsOf<Place>(db, `${textQuery} WHERE document = ? ORDER BY start`, id).reduce(
        (whole, { start, text }) => whole.padEnd(start, '\n') + text,
        '',
      ),
    ),
    languageOf: (id) => meetingOf(id).language,
    wordingOf: wording,
    byWording: memoised((role) => Map.groupBy(facts(role), (place) => place.wording)),
    unread(role, example, isExact) {
      texts ??= select<Place>('*', textQuery).map((row) => ({ ...row, folded: fold(row.text) }));
      const words = [...new Set(fixedWords(example.wording))].sort((a, b) => b.length - a.length).slice(0, keyWords);
      const hasWords = (folded: string): boolean =>
        words.filter((word) => folded.includes(word)).length >= words.length / (isExact ? 1 : 2);
      const { language } = meetingOf(example.document);
      return texts.flatMap(({ folded, text, start, ...section }) => {
        const isInPlace = role === 'heading' || role === 'attendee' || section.title !== null;
        if (!isInPlace || !hasWords(folded)) return [];
        const all = byDocument(role).get(section.document) ?? [];
        if (role === 'attendee' && all.some((fact) => hasWords(fact.wording))) return [];
        // A missed name can lie within the entry of another attendee, who is kept when it is added.
        const known = all.filter(({ isConfirmed }) => role !== 'attendee' || isConfirmed);
        return passagesLike(example.text, text, language, role === 'attendee').flatMap((span): Place[] => {
          const place = { start: start + span.start, end: start + span.end, text: text.slice(span.start, span.end) };
          if (!hasWords(fold(place.text)) || known.some((fact) => overlaps(fact, place))) return [];
          const unread = { fact: null, before: {}, confidence: 0, isConfirmed: false };
          return [{ ...section, ...place, ...unread, wording: wording(place.text, section.document, role) }];
        });
      });
    },
  };
}

/** The runs of as many sentences as the example has. A name is found wherever it stands. */
function passagesLike(example: string, text: string, language: string, isName: boolean): Span[] {
  const at = text.indexOf(example);
  if (isName) return at < 0 ? [] : [{ start: at, end: at + example.length }];
  const split = (whole: string): readonly Span[] =>
    sentencesIn(whole, { start: 0, end: whole.length }, lexiconFor(language));
  const count = Math.max(1, split(example).length);
  return split(text).map((_, i, all) => hull(all.slice(i, i + count)));
}
