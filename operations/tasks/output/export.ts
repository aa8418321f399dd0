// Writes the current records into a folder, a workbook or a bucket, in one of the export formats.

import * as z from 'zod';
import { parseFilter } from '#catalogue/filter.ts';
import { parseBagField } from '#exports/bagit/bag-info.ts';
import { canonicalTimeZone } from '#exports/date-time.ts';
import { checkSelection, type ExportSummary, exportStore } from '#exports/export.ts';
import { allFormats, exportFormats } from '#exports/formats.ts';
import { exportWorkbookFile, isWorkbookFile } from '#exports/office/workbook-file.ts';
import { unknownAddress } from '#exports/oparl/addresses.ts';
import { countDocuments, type Selection } from '#exports/selection/documents.ts';
import { isS3Address } from '#pipeline/store/objects/s3/address.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { ProgressHooks } from '../progress.ts';
import { type Call, defineTask } from '../task.ts';
import type { Warning } from '../warning.ts';
import { exportDataset } from './dataset.ts';
import { meetingFilter, rememberOption, siteUrl, staleFeed } from './options.ts';
import { outputPlace } from './places.ts';
import { type Unordered, unorderedIn } from './unordered.ts';

const flag = z.boolean().default(false);

const timeZone = z.string().transform((text, context) => {
  try {
    return canonicalTimeZone(text.trim());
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
  remember: rememberOption,
});
type Input = z.output<typeof input>;

interface Exported extends ExportSummary, Unordered {
  /** True if `out` is a workbook, and not a folder. */
  readonly isFile: boolean;
  readonly warnings: readonly Warning<'advice' | 'problem' | 'stale_feed'>[];
}

interface Hooks extends ProgressHooks {
  /** An update repeats it, and has chosen how the store is looked at. */
  readonly isRepeated?: boolean;
  /** A dataset is not asked what it holds. */
  readonly trustsNotes?: boolean;
}

export const exportRecords = defineTask({
  input,
  async run({ store, protectAll: protect, catalogue, warn }, options, call: Call<Hooks>): Promise<Exported> {
    const { signal, startProgress, trustsNotes } = call;
    const traits = allFormats.find(({ name }) => name === options.to);
    if (traits === undefined) {
      const names = allFormats.map(({ name }) => name).join(', ');
      throw new MinutebookError('bad_args', `Unknown format: ${options.to}. Use one of ${names}.`);
    }
    const isBucket = isS3Address(options.out);
    if (isBucket && traits.refuses?.public && !options.all)
      throw new MinutebookError(
        'bad_args',
        'A deposit package holds closed and masked text. To send it to a bucket, add --all.',
      );
    const selection = selectionFrom(options, traits.publicByDefault || isBucket);
    checkSelection(traits, selection);
    const bagInfo = options.bagInfo?.map(parseBagField);
    if (bagInfo && traits.name !== 'bagit') throw new MinutebookError('bad_args', '--bag-info needs --to bagit.');
    if (options.locale && traits.name !== 'xlsx') throw new MinutebookError('bad_args', '--locale needs --to xlsx.');
    if (options.siteUrl && !traits.isSearchFeed && !options.passages)
      throw new MinutebookError('bad_args', '--site-url needs a search feed or --passages.');
    const out = await outputPlace(store, options.out);
    const common = { store, protect, catalogue: catalogue.customFile(), selection, out, signal };
    const withUnordered = async (summary: ExportSummary): Promise<ExportSummary & Unordered> => ({
      ...summary,
      ...(summary.public && (await catalogue.readAsShown((db) => unorderedIn(db, selection.filter)))),
    });
    const format = exportFormats.find(({ name }) => name === options.to);
    if (format === undefined) {
      if (options.allVersions)
        throw new MinutebookError('bad_args', 'A dataset has each meeting once. Leave out --all-versions.');
      if (!call.isRepeated && isS3Address(store.place)) catalogue.followLogs?.();
      const { to, body, organization, from, until, language, all, cleared, remember } = options;
      const kept = { to, body, organization, from, until, language, ...(all && { all }), ...(cleared && { cleared }) };
      const order = { ...common, trustsNotes, listFromLogs: catalogue.listFromLogs };
      const summary = await exportDataset(order, remember ? kept : undefined);
      return { ...(await withUnordered(summary)), isFile: false, warnings: [] };
    }
    const warnings: Exported['warnings'][number][] = warn(adviceOn(options));
    const progress = startProgress?.(await countDocuments(store, selection));
    const order = {
      ...common,
      format,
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
      onDocument: (): void => progress?.add(),
      onStaleFeed: (): void => void warnings.push(staleFeed),
    };
    try {
      const isFile = await isWorkbookFile(order);
      const summary = isBucket
        ? await (await import('#exports/output/bucket-export.ts')).exportToBucket(order, isFile)
        : await (isFile ? exportWorkbookFile(order) : exportStore(order));
      return { ...(await withUnordered(summary)), isFile, warnings };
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
    /^\w+-\d+$/.test(since ?? '') &&
      'This cursor is from the change feed or an earlier release, and cannot tell of merges or renames. Export everything once.',
  ].flatMap((message) => (message ? { code: 'advice' as const, message } : []));
}
