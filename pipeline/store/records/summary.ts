// Summarises the quality of a record for reports and run logs.
import * as z from 'zod';
import { type IssueCode, issueCode } from '#schemas/codes.ts';
import { isReadPaper } from '#schemas/papers.ts';
import { appliedProfile, grade, type MinutesRecord } from '#schemas/record.ts';

export const summary = z.strictObject({
  /** `partly-read`: a record was made, but not from all pages. */
  status: z.enum(['read', 'partly-read']),
  grade,
  pages: z.int().nonnegative(),
  /** Numbers of the pages of handwriting without a transcription, if there are any. */
  handwrittenPages: z.array(z.int().positive()).optional(),
  /** Numbers of the poorly read pages of a scan, if there are any. */
  poorPages: z.array(z.int().positive()).optional(),
  /** Those of them that the second OCR engine has read already. */
  stillPoorPages: z.array(z.int().positive()).optional(),
  items: z.int().nonnegative(),
  /** Issues with severity `error`, and with `warning`. */
  errors: z.int().nonnegative(),
  warnings: z.int().nonnegative(),
  /** Codes of these issues, each once, errors first. */
  codes: z.array(issueCode),
  /** Why a transcription was not used, for the first few. */
  ignoredTranscriptions: z.array(z.string()).optional(),
  profile: appliedProfile.optional(),
  /** Set if it is a paper whose text was read. Its grade then says nothing. */
  paper: z.literal(true).optional(),
  /** Only for a file that was split. The other fields then cover all its meetings. */
  meetings: z.int().positive().optional(),
});
export type Summary = z.infer<typeof summary>;

/** Issues that mean the content of a page is missing from the record. A blank page among others is only `info`. */
const pagesMissing: ReadonlySet<IssueCode> = new Set(['PAGE_FAILED', 'PAGE_WITHOUT_TEXT']);

const maxMessages = 5;

const ignored = (messages: readonly string[]): Pick<Summary, 'ignoredTranscriptions'> =>
  messages.length > 0 ? { ignoredTranscriptions: [...new Set(messages)].slice(0, maxMessages) } : {};

export function summarise(record: MinutesRecord): Summary {
  const errors = record.issues.filter((issue) => issue.severity === 'error');
  const warnings = record.issues.filter((issue) => issue.severity === 'warning');
  const { coverage, pages, profile } = record.extraction;
  const { part, pageCount } = record.file;
  const partly =
    pages.length < (part ? part.lastPage - part.firstPage + 1 : pageCount) ||
    coverage.failedPages.length > 0 ||
    record.issues.some(
      ({ code, severity }) => pagesMissing.has(code) && (severity !== 'info' || coverage.characters === 0),
    );
  return {
    status: partly ? 'partly-read' : 'read',
    grade: record.extraction.grade,
    pages: coverage.pages,
    ...pageLists({
      ...coverage,
      stillPoorPages: coverage.poorPages?.filter((page) => coverage.secondEnginePages?.includes(page)),
    }),
    items: record.items.length,
    errors: errors.length,
    warnings: warnings.length,
    codes: [...new Set([...errors, ...warnings].map((issue) => issue.code))],
    ...ignored(warnings.filter(({ path }) => path?.endsWith('/transcription')).map(({ message }) => message)),
    ...(profile && { profile }),
    ...(isReadPaper(record) && { paper: true }),
  };
}

const listNames = ['handwrittenPages', 'poorPages', 'stillPoorPages'] as const;
type PageLists = Pick<Summary, (typeof listNames)[number]>;

/** Joins the lists and omits empty ones. Two meetings can share a page. */
function pageLists(...parts: readonly PageLists[]): PageLists {
  const lists: PageLists = {};
  for (const name of listNames) {
    const pages = new Set(parts.flatMap((part) => part[name] ?? []));
    if (pages.size > 0) lists[name] = [...pages];
  }
  return lists;
}

/** For the records of one file: their totals and their lowest grade. `later` summarises those that follow them. */
export function summariseFile(records: readonly MinutesRecord[], later: readonly Summary[] = []): Summary {
  return [...records.map(summarise), ...later].reduce((all, one) => ({
    profile: all.profile ?? one.profile,
    status: one.status === 'read' ? all.status : one.status,
    grade: grade.options.indexOf(one.grade) > grade.options.indexOf(all.grade) ? one.grade : all.grade,
    pages: records[0]?.file.pageCount ?? 0,
    ...pageLists(all, one),
    items: all.items + one.items,
    errors: all.errors + one.errors,
    warnings: all.warnings + one.warnings,
    codes: [...new Set([...all.codes, ...one.codes])],
    ...ignored([all, one].flatMap(({ ignoredTranscriptions = [] }) => ignoredTranscriptions)),
    ...(all.paper && one.paper && { paper: true as const }),
    meetings: records.length + later.length,
  }));
}
