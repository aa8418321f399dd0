// Repairs the dates of a site as the catalogue does, but only from the documents that may be published.
import type { DatabaseSync } from 'node:sqlite';
import { rowsOf } from '#catalogue/check-up/rows.ts';
import { chooseDate } from '#catalogue/links/dates/choice.ts';
import { type Member, seriesOf } from '#catalogue/links/dates/series.ts';
import type { Verdict } from './selection.ts';

/** `repaired` is the date that the document was last judged and written with. */
export const dateDefinitions = `
  CREATE TABLE site_dates (id TEXT PRIMARY KEY, file TEXT NOT NULL REFERENCES site_files(id) ON DELETE CASCADE,
    series TEXT NOT NULL, member TEXT NOT NULL, doubt TEXT, repaired TEXT) STRICT;
  CREATE INDEX site_dates_file ON site_dates(file)`;

export function datingWriter(db: DatabaseSync): (file: string, verdict: Verdict, repaired?: string) => void {
  const insert = db.prepare('INSERT INTO site_dates VALUES (?, ?, ?, ?, ?, ?)');
  return (file, { id, dating }, repaired) => {
    if (dating === undefined) return;
    const { series, path, doubt, agreedOrders, record } = dating;
    const { date, previousMeeting: previous, nextMeeting: next } = record.meeting;
    const member: Member = { id, path, date, previous, next, agreedOrders: agreedOrders?.split(',') ?? null };
    insert.run(id, file, series, JSON.stringify(member), doubt && JSON.stringify(doubt), repaired ?? null);
  };
}

type Row = Record<'id' | 'file' | 'series' | 'member', string> & Record<'doubt' | 'repaired', string | null>;

/** The repaired dates by document, and the files that were written with other dates. */
export function repairDates(
  db: DatabaseSync,
  filedDate: (id: string) => string | null | undefined,
): { dates: Map<string, string>; outdated: Set<string> } {
  const rows = rowsOf<Row>(
    db,
    'SELECT * FROM site_dates WHERE series IN (SELECT series FROM site_dates WHERE doubt NOT NULL OR repaired NOT NULL)',
  );
  const dates = new Map<string, string>();
  for (const own of Map.groupBy(rows, ({ series }) => series).values()) {
    const series = seriesOf(own.map(({ member }) => JSON.parse(member)));
    for (const { id, member, doubt } of own) {
      const chosen = doubt === null ? null : chooseDate(JSON.parse(doubt), JSON.parse(member), series, filedDate(id));
      if (chosen) dates.set(id, chosen.date);
    }
  }
  const changed = rows.filter(({ id, repaired }) => repaired !== (dates.get(id) ?? null));
  return { dates, outdated: new Set(changed.map(({ file }) => file)) };
}
