// One Excel workbook in which every row names its meeting. See docs/exports.md#excel.

import type { DatabaseSync } from 'node:sqlite';
import writeExcelFile from 'write-excel-file/node';
import { shownBodyName } from '#catalogue/tables/meeting-bodies.ts';
import { isHeld, organizationName } from '#catalogue/tables/views.ts';
import { transcribedBy } from '#pipeline/readers/formats/transcriptions/machine-label.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { ExportFormat, OfficeLanguage } from '../format.ts';
import { decisionKindLabels } from '../labels.ts';
import { exportLimits } from '../limits.ts';
import { selectTables, type TableRow } from '../tabular/selected-tables.ts';
import { type DetailSheet, detailSheets, otherAmountsSheet, totalsSheet } from './detail-sheets.ts';
import {
  answers,
  kindColumn,
  leadingColumns,
  type RecordRow,
  reviewedColumn,
  sheets,
  trailingColumns,
  transcribedColumn,
  type Value,
  withheldColumn,
} from './sheets.ts';
import { type Heading, workbookOptions, worksheet } from './worksheet.ts';

export const workbookName = 'minutebook.xlsx';

interface Entry {
  readonly file: string;
  /** Null in the public view. */
  readonly isReviewed: boolean | null;
  readonly models: string | null;
  readonly withheldItems: number;
  /** The catalogue's ids, in the order of their rows. */
  readonly decisions: readonly string[];
  /** By sheet. */
  readonly rows: readonly RecordRow[][];
}

export const workbook: ExportFormat = {
  name: 'xlsx',
  summary: 'one Excel workbook of decisions, votes, ballots, amounts and totals',
  leavesOut: 'copies',
  refuses: { since: 'A workbook cannot show what was removed. Leave out --since, or choose CSV.' },
  async open(folder, { office: language = 'en', publicStore, onProblem, allVersions, catalogue }) {
    const maxRows = exportLimits.workbookRows;
    const tooLarge = `A workbook holds at most ${maxRows} rows. Choose CSV or Parquet.`;
    const entries = new Map<string, Entry>();
    let rowCount = 0;
    return {
      async add({ record, withheldItems }) {
        const rows = sheets.map((sheet) => sheet.rows(record, language));
        rowCount += rows.flat().length;
        if (rowCount > maxRows) throw new MinutebookError('bad_args', tooLarge);
        const isReviewed = publicStore ? null : record.review?.status === 'reviewed';
        entries.set(record.id, {
          file: record.file.name,
          isReviewed,
          models: transcribedBy(record),
          withheldItems,
          decisions: record.items.flatMap(({ decisions }) => decisions.map(({ id }) => `${record.id}.${id}`)),
          rows,
        });
      },
      remove: async () => undefined,
      async finish() {
        using db = selectTables(catalogue, [...entries.keys()], { allVersions, publicStore });
        markSteps(db, entries.values(), language);
        const meetings = meetingsOf(db);
        const hasWithheld = entries.values().some(({ withheldItems }) => withheldItems > 0);
        const trailing = [
          ...trailingColumns,
          ...(publicStore ? [] : [reviewedColumn]),
          ...(hasWithheld ? [withheldColumn] : []),
          ...(entries.values().some(({ models }) => models) ? [transcribedColumn] : []),
        ];
        const byMeeting = (sheet: Heading, own: (id: string) => Value[][] | undefined) => {
          const rows = meetings.flatMap((meeting) => {
            const entry = entries.get(String(meeting.id));
            if (!entry) return [];
            const [before, after] = meetingCells(meeting, entry, language, hasWithheld);
            const filled = trailing.map((_, at) => after[at]);
            return (own(String(meeting.id)) ?? []).map((row) => [...before, ...row, ...filled]);
          });
          const columns = [...leadingColumns, ...sheet.columns, ...trailing];
          return worksheet({ ...sheet, columns }, rows, language);
        };
        const withNames = nameWriter(db);
        const files = filesOfMeetings(meetings);
        const content = sheets.map((sheet, index) => {
          const own = (id: string): RecordRow[] => entries.get(id)?.rows[index] ?? [];
          const joined = (id: string): RecordRow[] => sheet.join?.(files.get(id)?.flatMap(own) ?? []) ?? own(id);
          return byMeeting(sheet, (id) => joined(id).map((row) => withNames(id, row)));
        });
        const addDetails = (sheet: DetailSheet): void => {
          const rows = db.prepare(`${sheet.sql} LIMIT ${maxRows - rowCount + 1}`).all();
          if (rowCount + rows.length > maxRows) {
            onProblem?.(`The sheet ${sheet[language]} is left out. ${tooLarge}`);
            return;
          }
          rowCount += rows.length;
          const groups = Map.groupBy(rows, ({ meeting }) => meeting);
          content.push(byMeeting(sheet, (id) => groups.get(id)?.map((row) => labelled(row, sheet, language))));
        };
        for (const sheet of detailSheets) addDetails(sheet);
        const totals = db
          .prepare(totalsSheet.sql)
          .all()
          .map((row) => labelled(row, totalsSheet, language));
        content.push(worksheet(totalsSheet, totals, language));
        if (db.prepare(otherAmountsSheet.sql).get()) addDetails(otherAmountsSheet);
        await writeExcelFile(content, workbookOptions(content)).toFile(await folder.filePath(workbookName));
      },
    };
  },
};

/** Only the catalogue knows that a measure passed again later. */
function markSteps(db: DatabaseSync, entries: Iterable<Entry>, language: OfficeLanguage): void {
  const found = db.prepare("SELECT id FROM decisions WHERE kind = 'step' AND record_kind <> kind").all();
  const steps = new Set(found.map(({ id }) => id));
  const sheet = sheets.findIndex(({ columns }) => columns.includes(kindColumn));
  const { columns = [] } = sheets[sheet] ?? {};
  const cell = columns.indexOf(kindColumn);
  for (const { decisions, rows } of entries)
    for (const [at, row] of (rows[sheet] ?? []).entries())
      if (steps.has(decisions[at])) row[cell] = decisionKindLabels[language].step;
}

/** By date, undated ones last, with the names of bodies as users have merged them. */
function meetingsOf(db: DatabaseSync): TableRow[] {
  return db
    .prepare(
      `SELECT m.id, m.date, m.superseded_by, m.meeting_key, m.part, ${shownBodyName('m')} AS body, ${organizationName} AS organization
      FROM meetings m WHERE m.id IN (SELECT d.id FROM documents d WHERE ${isHeld('d')}) ORDER BY m.date NULLS LAST, m.meeting_key, m.part NULLS LAST, m.rowid`,
    )
    .all();
}

/** By the id of the first file of each meeting, all its files. A superseded version stands alone. */
function filesOfMeetings(meetings: readonly TableRow[]): Map<string, string[]> {
  const groups = Map.groupBy(meetings, ({ id, meeting_key: key, part }) => (part === null ? id : key));
  return new Map(groups.values().map((files) => [String(files[0]?.id), files.map(({ id }) => String(id))]));
}

/** Gives each person one name in all meetings. A name that a meeting prints for two people stays as printed. */
function nameWriter(db: DatabaseSync): (meeting: string, row: RecordRow) => Value[] {
  const rows = db
    .prepare(
      `SELECT x.meeting || x.name AS printed, p.name FROM (SELECT meeting, name, person FROM attendance
        UNION SELECT i.meeting, b.name, b.person FROM ballots b JOIN votes v ON v.id = b.vote JOIN items i ON i.id = v.item
        UNION SELECT i.meeting, b.name, b.person FROM dissent b JOIN decisions d ON d.id = b.decision JOIN items i ON i.id = d.item) x
      JOIN people p ON p.id = x.person AND NOT p.ambiguous GROUP BY printed HAVING count(*) = 1`,
    )
    .all();
  const names = new Map(rows.map(({ printed, name }) => [printed, name]));
  return (meeting, row) =>
    row.map((cell) =>
      typeof cell === 'object' && cell !== null
        ? cell.map(({ name, remark = '' }) => `${names.get(meeting + name) ?? name}${remark}`).join('\n')
        : cell,
    );
}

function labelled(
  { meeting: _meeting, ...row }: TableRow,
  { columns }: DetailSheet,
  language: OfficeLanguage,
): Value[] {
  return Object.values(row).map(
    (value, at) =>
      columns[at]?.labels?.[language]?.[String(value)] ?? (typeof value === 'number' ? value : value?.toString()),
  );
}

function meetingCells(
  meeting: TableRow,
  entry: Entry,
  language: OfficeLanguage,
  hasWithheld: boolean,
): [leading: Value[], trailing: Value[]] {
  const text = (name: string): Value => meeting[name]?.toString();
  const answer = (flag: boolean): string => answers[language][flag ? 1 : 0];
  const leading = [text('date'), text('body') ?? text('organization')];
  const trailing = [
    text('organization'),
    answer(!!meeting.superseded_by),
    entry.file,
    text('id')?.toString().slice(0, 12),
    ...(entry.isReviewed === null ? [] : [answer(entry.isReviewed)]),
    ...(hasWithheld ? [entry.withheldItems] : []),
    ...(entry.models ? [entry.models] : []),
  ];
  return [leading, trailing];
}
