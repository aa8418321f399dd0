// Writes the current records into a folder or a workbook, in one of the export formats.
import * as z from 'zod';
import { parseFilter } from '#catalogue/filter.ts';
import { parseBagField } from '#exports/bagit/bag-info.ts';
import { offsetFormat } from '#exports/date-time.ts';
import { checkSelection, type ExportSummary, exportStore } from '#exports/export.ts';
import { exportFormats } from '#exports/formats.ts';
import { exportWorkbookFile, isWorkbookFile } from '#exports/office/workbook-file.ts';
import { unknownAddress } from '#exports/oparl/addresses.ts';
import { countDocuments, type Selection } from '#exports/selection/documents.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { ProgressHooks } from '../progress.ts';
import { type Call, defineTask } from '../task.ts';
import type { Warning } from '../warning.ts';
import { meetingFilter, siteUrl, staleFeed } from './options.ts';

const flag = z.boolean().default(false);

const timeZone = z.string().transform((text, context) => {
  try {
    return offsetFormat(text.trim()).resolvedOptions().timeZone;
  } catch {
    context.addIssue('It must be an IANA time zone such as Europe/Copenhagen');
    return z.NEVER;
  }
});

const baseUrl = z
  .string()
  .refine(
    (text) => URL.canParse(text) && /^https?:\/\//u.test(text),
    'It must be a URL such as https://example.org/oparl/',
  )
  .transform((text) => (text.endsWith('/') ? text : `${text}/`));

const input = meetingFilter.extend({
  to: z.string(),
  out: z.string(),
  since: z.string().optional(),
  baseUrl: baseUrl.default(unknownAddress),
  siteUrl,
  sitePdf: z.boolean().optional(),
  timeZone: timeZone.optional(),
  locale: z.enum(['en', 'da']).optional(),
  bagInfo: z.array(z.string()).optional(),
  passages: flag,
  allVersions: flag,
  public: flag,
  cleared: flag,
  all: flag,
});
type Input = z.output<typeof input>;

interface Exported extends ExportSummary {
  /** True if `out` is a workbook, and not a folder. */
  readonly isFile: boolean;
  readonly warnings: readonly Warning<'advice' | 'problem' | 'stale_feed'>[];
}

export const exportRecords = defineTask({
  input,
  async run(
    { store, protectAll: protect, catalogue, warn },
    options,
    { signal, startProgress }: Call<ProgressHooks>,
  ): Promise<Exported> {
    const format = exportFormats.find(({ name }) => name === options.to);
    if (format === undefined) {
      const names = exportFormats.map(({ name }) => name).join(', ');
      throw new MinutebookError('bad_args', `Unknown format: ${options.to}. Use one of ${names}.`);
    }
    const selection = selectionFrom(options, format.publicByDefault);
    checkSelection(format, selection);
    const bagInfo = options.bagInfo?.map(parseBagField);
    if (bagInfo && format.name !== 'bagit') throw new MinutebookError('bad_args', '--bag-info needs --to bagit.');
    if (options.locale && format.name !== 'xlsx') throw new MinutebookError('bad_args', '--locale needs --to xlsx.');
    if (options.siteUrl && !format.publicByDefault && !options.passages)
      throw new MinutebookError('bad_args', '--site-url needs a search feed or --passages.');
    const warnings: Exported['warnings'][number][] = warn(adviceOn(options));
    const progress = startProgress?.(await countDocuments(store, selection));
    const order = {
      store,
      protect,
      catalogue: catalogue.customFile(),
      format,
      selection,
      out: options.out,
      settings: {
        baseUrl: options.baseUrl,
        siteUrl: options.siteUrl,
        sitePdf: options.sitePdf,
        timeZone: options.timeZone,
        office: options.locale,
        allVersions: options.allVersions,
        bagInfo,
        onProblem: (message: string): void => void warnings.push({ code: 'problem', message }),
      },
      signal,
      onDocument: (): void => progress?.add(),
      onStaleFeed: (): void => void warnings.push(staleFeed),
    };
    try {
      const isFile = await isWorkbookFile(order);
      return { ...(await (isFile ? exportWorkbookFile(order) : exportStore(order))), isFile, warnings };
    } finally {
      progress?.end();
    }
  },
});

function selectionFrom(options: Input, publicByDefault: boolean): Selection {
  if (options.all && (options.public || options.cleared))
    throw new MinutebookError('bad_args', 'An export of everything cannot be public. Give only one of the options.');
  return {
    filter: parseFilter({ ...options, to: options.until }),
    onlyPublic: options.public || options.cleared || (publicByDefault && !options.all),
    onlyCleared: options.cleared,
    since: options.since ?? null,
    passages: options.passages,
  };
}

function adviceOn({ to, timeZone, since }: Input): Warning<'advice'>[] {
  return [
    ['oparl', 'popolo'].includes(to) &&
      !timeZone &&
      'Printed times are exported as local times. A strict validator needs their offset: add --time-zone, such as Europe/Copenhagen.',
    ['csv', 'parquet'].includes(to) &&
      since !== undefined &&
      'New minutes can change earlier rows, such as which amount is counted. Take totals from a complete export.',
  ].flatMap((message) => (message ? { code: 'advice' as const, message } : []));
}
