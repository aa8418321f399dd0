// One Excel workbook in which every row names its meeting. See docs/exports.md#downloads-in-the-app.

import writeExcelFile, { type Cell } from 'write-excel-file/node';
import { MinutebookError } from '../../pipeline/errors.ts';
import { transcribedBy } from '../../pipeline/transcriptions/machine-label.ts';
import type { ExportFormat, OfficeLanguage } from '../format.ts';
import { exportedTables, type Gathering, openGathering, type TableRow } from '../tabular/gathering.ts';
import { filterButtons } from './filters.ts';
import { leadingColumns, reviewedColumn, sheets, trailingColumns, transcribedColumn, type Value } from './sheets.ts';

/** Of all sheets together, because a workbook is built in memory. */
const maxRows = 250_000;
/** Excel calls a file with a longer cell damaged. */
const maxCellLength = 32_767;

const answers = { en: ['No', 'Yes'], da: ['Nej', 'Ja'] } as const;

interface Entry {
  readonly file: string;
  /** Null in the public view. */
  readonly isReviewed: boolean | null;
  readonly models: string | null;
  /** By sheet. */
  readonly rows: readonly Value[][][];
}

export const workbook: ExportFormat = {
  name: 'xlsx',
  summary: 'an Excel workbook',
  publicByDefault: false,
  async open(folder, { office: language = 'en', onlyPublic }) {
    const gathering = openGathering(await folder.filePath('gathering.sqlite'));
    folder.onDiscard(gathering.close);
    const entries = new Map<string, Entry>();
    let rowCount = 0;
    return {
      async add(shown) {
        const { record } = shown;
        const rows = sheets.map((sheet) => sheet.rows(record, language));
        rowCount += rows.flat().length;
        if (rowCount > maxRows)
          throw new MinutebookError('bad_args', `A workbook holds at most ${maxRows} rows. Choose CSV or Parquet.`);
        gathering.add(shown);
        const isReviewed = onlyPublic ? null : record.review?.status === 'reviewed';
        entries.set(record.id, { file: record.file.name, isReviewed, models: transcribedBy(record), rows });
      },
      remove: async () => undefined,
      async finish(edits = []) {
        gathering.link(edits);
        const meetings = meetingsOf(gathering);
        await gathering.close();
        const content = sheets.map((sheet, index) => {
          const columns = [
            ...leadingColumns,
            ...sheet.columns,
            ...trailingColumns,
            ...(onlyPublic ? [] : [reviewedColumn]),
            ...(entries.values().some(({ models }) => models) ? [transcribedColumn] : []),
          ];
          const header = columns.map((column): Cell => ({ value: column[language], fontWeight: 'bold' }));
          const rows = meetings.flatMap((meeting) => rowsOf(meeting, entries.get(String(meeting.id)), index, language));
          return {
            sheet: sheet[language],
            data: [header, ...rows],
            columns: columns.map(({ width }) => ({ width })),
            stickyRowsCount: 1,
            orientation: 'landscape' as const,
          };
        });
        await writeExcelFile(content, {
          fontFamily: 'Calibri',
          fontSize: 11,
          features: [filterButtons(content)],
        }).toFile(await folder.filePath('minutebook.xlsx'));
      },
    };
  },
};

/** By date, undated ones last, with the names of bodies as users have merged them. */
function meetingsOf(gathering: Gathering): TableRow[] {
  const table = (name: string): TableRow[] =>
    exportedTables.filter((each) => each.name === name).flatMap((each) => [...gathering.rows(each)]);
  const bodies = new Map(table('bodies').map((body) => [body.id, body]));
  return table('meetings')
    .map((meeting): TableRow => {
      const body = bodies.get(meeting.body_id);
      return { ...meeting, ...(body && { body: body.name ?? null, organization: body.organization ?? null }) };
    })
    .sort((a, b) => String(a.date ?? 'undated').localeCompare(String(b.date ?? 'undated'), 'en'));
}

function rowsOf(meeting: TableRow, entry: Entry | undefined, sheet: number, language: OfficeLanguage): Cell[][] {
  if (!entry) return [];
  const text = (name: string): Value => meeting[name]?.toString();
  const answer = (flag: boolean): string => answers[language][flag ? 1 : 0];
  const leading = [text('date'), text('body') ?? text('organization')];
  const trailing = [
    text('organization'),
    answer(!!meeting.superseded_by),
    entry.file,
    text('id')?.toString().slice(0, 12),
    ...(entry.isReviewed === null ? [] : [answer(entry.isReviewed)]),
    ...(entry.models ? [entry.models] : []),
  ];
  return (entry.rows[sheet] ?? []).map((row) => [...leading, ...row, ...trailing].map(cellOf));
}

/** The text format keeps a string from becoming a number, date or formula, even when the cell is edited. */
function cellOf(value: Value): Cell {
  if (typeof value === 'number') return { value, type: Number, align: 'left', alignVertical: 'top' };
  if (!value) return null;
  const text = value.length > maxCellLength ? `${value.slice(0, maxCellLength - 1)}…` : value;
  return { value: text, type: String, format: '@', wrap: true, alignVertical: 'top' };
}
