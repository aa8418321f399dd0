// Reads a sheet of sources: a row for each, with its address, organisation, answer, first year and permission.
import { findHeader, readTables } from '#pipeline/stages/edits/metadata/table.ts';
import { cleanText } from '#pipeline/stages/edits/metadata/values.ts';
import { headerKey, keyOf, keysOf, roleOf } from '#pipeline/stages/edits/metadata/vocabulary.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { type PublicationAnswer, publicationAnswer } from '#schemas/edits/publication-answer.ts';

const headers = {
  place: keysOf('address, web address, adresse, source, kilde, place'),
  answer: keysOf('answer, svar'),
  from: keysOf('from, fra'),
  permission: keysOf('permission, with permission, tilladelse, med tilladelse'),
};
type Column = keyof typeof headers | 'organization';

/** Also as the app shows them, and as replies to "May the public see these files?". */
const answers: Readonly<Record<PublicationAnswer, readonly string[]>> = {
  'already-public': keysOf('already public, allerede offentlig, yes, ja'),
  'needs-approval': keysOf('needs approval, kræver frigivelse, no, nej'),
  'by-wording': keysOf('by wording, efter ordlyd'),
};

interface SourceRow {
  /** For messages: "list.csv, row 7". */
  readonly row: string;
  /** Without the empty ones. */
  readonly cells: Partial<Record<Column, string>>;
}

function columnOf(header: string): Column | undefined {
  const role = roleOf(header)?.role;
  if (role === 'organization') return role;
  if (role === 'sourceUrl') return 'place';
  return (['place', 'answer', 'from', 'permission'] as const).find((column) =>
    headers[column].includes(headerKey(header)),
  );
}

function headerScore(row: readonly string[]): number {
  const columns = row.flatMap((cell) => columnOf(cell) ?? []);
  return columns.includes('place') ? columns.length : 0;
}

/** `ignored` are the headers of other columns. Throws `bad_args` if the sheet as a whole cannot be used. */
export async function readSourceSheet(bytes: Buffer, name: string): Promise<{ rows: SourceRow[]; ignored: string[] }> {
  const [rows, ignored]: [SourceRow[], string[]] = [[], []];
  for (const table of await readTables(bytes, name, headerScore)) {
    const start = findHeader(table.rows, headerScore);
    const header = table.rows[start]?.map(cleanText);
    if (!header) continue;
    const columns = header.map(columnOf);
    const twice = columns.find((column, at) => column && columns.indexOf(column) < at);
    if (twice) {
      const labels = header.filter((_, at) => columns[at] === twice).join('" and "');
      throw new MinutebookError('bad_args', `${table.name} has both "${labels}". Rename one of them.`);
    }
    ignored.push(...header.filter((label, at) => label && !columns[at]));
    for (const [at, raw] of table.rows.entries()) {
      const [row, values] = [`${table.name}, row ${at + 1}`, raw.map(cleanText)];
      if (at <= start || !values.some(Boolean)) continue;
      if (values.slice(header.length).some(Boolean))
        throw new MinutebookError(
          'bad_args',
          `${row} has more cells than the header. Quote values that contain the delimiter.`,
        );
      const cells = columns.flatMap((column, index) => (column && values[index] ? [[column, values[index]]] : []));
      rows.push({ row, cells: Object.fromEntries(cells) });
    }
  }
  if (rows.length > 0) return { rows, ignored };
  throw new MinutebookError('bad_args', `${name} has no rows below a header with the column "address".`);
}

export function saysYes(text: string): boolean {
  const [isYes, isNo] = ['yes, ja, true, sand, x, 1', 'no, nej, false, falsk, 0'].map((words) =>
    keysOf(words).includes(keyOf(text)),
  );
  if (isYes || isNo) return !isNo;
  throw new MinutebookError('bad_args', 'The permission must be yes or no.');
}

export function answerNamed(text: string): PublicationAnswer {
  const answer = publicationAnswer.options.find((each) => answers[each].includes(keyOf(text)));
  if (answer) return answer;
  throw new MinutebookError('bad_args', `The answer must be one of ${publicationAnswer.options.join(', ')}.`);
}
