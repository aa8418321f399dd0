// Writes the dates that follow from file names and series. They are found before the bodies, which rest on them.
import type { DatabaseSync, SQLOutputValue } from 'node:sqlite';
import { entriesOfMeetings } from '#catalogue/search/definitions.ts';
import type { Checked } from '#pipeline/public/protected-store.ts';
import { chooseDate, warningOf } from './choice.ts';
import type { Doubt } from './evidence.ts';
import { type Member, seriesOf } from './series.ts';

type Row = Readonly<Record<string, SQLOutputValue>>;

/** Those with a doubt that have gained or lost a document. */
const changedSeriesSql = `SELECT DISTINCT series FROM link_dates WHERE doubt NOT NULL AND series IN
  (SELECT value FROM json_each(?) UNION SELECT series FROM link_changes CROSS JOIN link_dates USING (meeting))`;

const inSeries = 'FROM link_dates l JOIN meetings m ON m.id = l.meeting WHERE l.series = ?';

/** A `Member`. Towns name their files alike, so a series can be long, and JSON is read faster than rows. */
const memberSql = `json_object('id', m.id, 'path', l.path, 'date', m.document_date,
  'previous', m.previous_meeting, 'next', m.next_meeting, 'agreedOrders', json('["' || replace(l.agreed_orders, ',', '","') || '"]'))`;

/** `stale` has the `series` of each deleted meeting. Returns the old and new placement of each whose date has changed. */
export function writeDates(db: DatabaseSync, stale: readonly Row[], checked?: Checked): Row[] {
  const members = db.prepare(`SELECT json_group_array(${memberSql}) AS json ${inSeries}`);
  const doubted = db.prepare(
    `SELECT m.id, m.scope, m.body_id, m.date, m.date_source, m.date_warning, ${memberSql} AS member, l.doubt
      ${inSeries} AND l.doubt NOT NULL`,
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
    const series = seriesOf(JSON.parse(String(members.get(key)?.json)));
    for (const row of doubted.all(key)) {
      const [doubt, own]: [Doubt, Member] = [JSON.parse(String(row.doubt)), JSON.parse(String(row.member))];
      const chosen = chooseDate(doubt, own, series, checked?.[own.id]?.filing?.date);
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
