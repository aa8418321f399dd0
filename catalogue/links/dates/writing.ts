// Writes the dates that follow from file names and series. They are found before the bodies, which rest on them.
import type { DatabaseSync, SQLOutputValue } from 'node:sqlite';
import { entriesOfMeetings } from '#catalogue/search/definitions.ts';
import { textOrNull } from '../values.ts';
import { chooseDate, warningOf } from './choice.ts';
import type { Doubt } from './evidence.ts';
import { type Member, seriesOf } from './series.ts';

type Row = Readonly<Record<string, SQLOutputValue>>;

/** Those with a doubt that have gained or lost a document. */
const changedSeriesSql = `SELECT DISTINCT series FROM link_dates WHERE doubt NOT NULL AND series IN
  (SELECT value FROM json_each(?) UNION SELECT series FROM link_changes CROSS JOIN link_dates USING (meeting))`;

const inSeries =
  'FROM link_dates l JOIN meetings m ON m.id = l.meeting JOIN documents d ON d.id = m.id WHERE l.series = ?';

/** `stale` has the `series` of each deleted meeting. Returns the old and new placement of each whose date has changed. */
export function writeDates(db: DatabaseSync, stale: readonly Row[]): Row[] {
  const documents = db.prepare(
    `SELECT m.id, m.scope, m.body_id, m.date, m.document_date, m.date_source, m.date_warning, m.previous_meeting,
      m.next_meeting, coalesce(d.path, d.name) AS path, l.agreed_orders, l.doubt ${inSeries}`,
  );
  const update = db.prepare(
    `UPDATE meetings SET date = ?, date_source = ?, date_inferred = ?, date_warning = ?, date_confidence = ?, date_page = ?
      WHERE id = ?`,
  );
  const updateIndex = db.prepare(`UPDATE search_items SET date = ?1 WHERE item IN (${entriesOfMeetings('m.id = ?2')})`);
  const moved: Row[] = [];
  for (const { series: key = null } of db
    .prepare(changedSeriesSql)
    .all(JSON.stringify(stale.map((row) => row.series)))) {
    const rows = documents.all(key);
    const series = seriesOf(rows.map(memberOf));
    for (const row of rows.filter(({ doubt }) => doubt !== null)) {
      const [doubt, own]: [Doubt, Member] = [JSON.parse(String(row.doubt)), memberOf(row)];
      const chosen = chooseDate(doubt, own, series);
      const date = chosen?.date ?? doubt.date;
      const source = chosen?.source ?? (date === null ? null : 'document');
      const warning = chosen ? doubt.date && `the document gives ${doubt.date}` : warningOf(doubt, own, series);
      if (row.date === date && row.date_source === source && row.date_warning === warning) continue;
      const [confidence, page] = chosen ? [null, null] : [doubt.confidence, doubt.page];
      update.run(date, source, Number(chosen?.isInferred ?? doubt.isYearInferred), warning, confidence, page, own.id);
      if (row.date === date) continue;
      updateIndex.run(date, own.id);
      moved.push(row, { ...row, date });
    }
  }
  return moved;
}

function memberOf(row: Row): Member {
  return {
    id: String(row.id),
    path: String(row.path),
    date: textOrNull(row.document_date),
    previous: textOrNull(row.previous_meeting),
    next: textOrNull(row.next_meeting),
    agreedOrders: textOrNull(row.agreed_orders)?.split(',') ?? null,
  };
}
