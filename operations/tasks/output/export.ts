// Writes the current records into a folder, a workbook or a bucket, in one of the export formats.

import * as z from 'zod';
import { parseFilter } from '#catalogue/filter.ts';
import { parseBagField } from '#exports/bagit/bag-info.ts';
import { writeDataset } from '#exports/dataset/dataset.ts';
import { canonicalTimeZone } from '#exports/date-time.ts';
import { isPublicCursor } from '#exports/entries/cursors.ts';
import type { Entries } from '#exports/entries/entries.ts';
import { checkSelection, type ExportSummary, exportStore, type Selection } from '#exports/export.ts';
import { allFormats, exportFormats } from '#exports/formats.ts';
import { exportWorkbookFile, isWorkbookFile } from '#exports/office/workbook-file.ts';
import { unknownAddress } from '#exports/oparl/addresses.ts';
import { editedText, saveEditedFiles } from '#exports/output/edited-files.ts';
import { holdsPublicExport } from '#exports/output/presence.ts';
import { hasSiteState } from '#exports/site/folder/site-folder.ts';
import { isS3Address } from '#pipeline/store/objects/s3/address.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { ignoreReadOnly } from '#pipeline/system/system-errors.ts';
import { publicInputs, stampOf } from '../../updates/inputs.ts';
import { lockOutput } from '../../updates/lock.ts';
import { changePlace, forgetPlace, idOf, type NewPlace, rememberPlace } from '../../updates/places.ts';
import type { ProgressHooks } from '../progress.ts';
import { type Call, defineTask } from '../task.ts';
import type { Warning } from '../warning.ts';
import { type Named, withNames } from './lacking.ts';
import { meetingFilter, rememberOption, siteUrl, staleFeed } from './options.ts';
import { outputPlace, untilUnchanged } from './places.ts';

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

interface Exported extends ExportSummary, Named {
  /** True if `out` is a workbook, and not a folder. */
  readonly isFile: boolean;
  readonly warnings: readonly Warning<'advice' | 'edited' | 'problem' | 'stale_feed'>[];
}

interface Hooks extends ProgressHooks {
  /** An update repeats it, and has chosen how the store is looked at. */
  readonly isRepeated?: boolean;
  /** A dataset is not asked what it holds. */
  readonly trustsNotes?: boolean;
}

export const exportRecords = defineTask({
  input,
  async run({ store, protectAll, catalogue, warn }, options, call: Call<Hooks>): Promise<Exported> {
    const { signal, trustsNotes, isRepeated } = call;
    const traits = allFormats.find(({ name }) => name === options.to);
    if (traits === undefined) {
      const names = allFormats.map(({ name }) => name).join(', ');
      throw new MinutebookError('bad_args', `Unknown format: ${options.to}. Use one of ${names}.`);
    }
    const selection = selectionFrom(options);
    checkSelection(traits, selection);
    const bagInfo = options.bagInfo?.map(parseBagField);
    if (bagInfo && traits.name !== 'bagit') throw new MinutebookError('bad_args', '--bag-info needs --to bagit.');
    if (options.locale && traits.name !== 'xlsx') throw new MinutebookError('bad_args', '--locale needs --to xlsx.');
    if (options.siteUrl && !traits.isSearchFeed && !options.passages)
      throw new MinutebookError('bad_args', '--site-url needs a search feed or --passages.');
    const format = exportFormats.find(({ name }) => name === options.to);
    if (!format && options.allVersions)
      throw new MinutebookError('bad_args', 'A dataset has each meeting once. Leave out --all-versions.');
    const out = await outputPlace(store, options.out);
    const output: NewPlace = { kind: format ? 'export' : 'dataset', place: out, options: keptOptions(options) };
    // No mask changes an export of everything.
    const isRemembered = options.remember && (!format || selection.onlyPublic);
    await using _lock = isRemembered ? await lockOutput(store, output, signal) : undefined;
    const isMeantForPublic = options.public || options.cleared || !format || !!traits.isSearchFeed;
    const reportsRemovals = selection.since !== null && (isMeantForPublic || isPublicCursor(selection.since));
    let inputs = '';
    const common = {
      store,
      catalogue: catalogue.customFile(),
      selection,
      out,
      signal,
      isRepeated,
      async protect() {
        const publicStore = await protectAll();
        if (format && isRemembered) inputs = await publicInputs(publicStore);
        return publicStore;
      },
      beforeWrite: isRemembered ? () => rememberPlace(store, output) : undefined,
      onListed:
        isRepeated || reportsRemovals ? undefined : (all: Entries) => refuseEmpty(store, output, all, isMeantForPublic),
    };
    if (format === undefined) {
      if (!isRepeated && isS3Address(store.place)) catalogue.followLogs?.();
      const order = { ...common, trustsNotes, listFromLogs: catalogue.listFromLogs };
      const summary = await untilUnchanged(() => writeDataset(order));
      return { ...(await withNames(store, catalogue, summary)), isFile: false, warnings: [] };
    }
    const warnings: Exported['warnings'][number][] = warn(adviceOn(options));
    let progress: ReturnType<NonNullable<Hooks['startProgress']>> | undefined;
    const order = {
      ...common,
      format,
      settings: {
        ...options,
        office: options.locale,
        bagInfo,
        onProblem: (message: string): void => void warnings.push({ code: 'problem', message }),
      },
      async beforeWrite() {
        await common.beforeWrite?.();
        const edited = (isRemembered || isRepeated) && !isS3Address(out) && saveEditedFiles(store, out);
        if (edited) warnings.push({ code: 'edited', message: editedText(edited, 'export') });
      },
      startProgress(total: number) {
        progress = call.startProgress?.(total);
        return (): void => progress?.add();
      },
      onStaleFeed: (): void => void warnings.push(staleFeed),
    };
    try {
      const isFile = await isWorkbookFile(order);
      const summary = isS3Address(out)
        ? await (await import('#exports/output/bucket-export.ts')).exportToBucket(order, isFile)
        : await (isFile ? exportWorkbookFile(order) : exportStore(order));
      const isWhole = !summary.skipped && !summary.missing.some(({ isFailure }) => isFailure);
      // The next update leaves it, and its cursor, as they are until something changes.
      const stamps = [stampOf(output, inputs)];
      if (isRemembered && isWhole)
        await changePlace(store, idOf(output), (place) => ({ ...place, stamps })).catch(ignoreReadOnly);
      if (!isRemembered && !isRepeated) await forgetPlace(store, idOf(output)).catch(ignoreReadOnly);
      return { ...(await withNames(store, catalogue, summary)), isFile, warnings };
    } finally {
      progress?.end();
    }
  },
});

/** Those that `update` repeats it with. The defaults are left out. */
function keptOptions({ out: _, remember: __, public: ___, sitePdf, baseUrl, ...options }: Input): NewPlace['options'] {
  return {
    ...Object.fromEntries(Object.entries(options).filter(([, value]) => value)),
    ...(sitePdf === false && { sitePdf }),
    ...(baseUrl !== unknownAddress && { baseUrl }),
  };
}

/** An earlier output must be emptied, but a new one would only look like a result. With `mayWait`, approvals will fill it. */
async function refuseEmpty(
  store: Store,
  { place, options }: NewPlace,
  entries: Entries,
  mayWait: boolean,
): Promise<void> {
  const { unanswered, awaitingApproval } = entries.summary();
  const count = unanswered ?? (mayWait ? undefined : awaitingApproval);
  if (!count || entries.shown().length > 0) return;
  if (await holdsPublicExport(store, place, String(options.to))) return;
  if (!isS3Address(place) && hasSiteState(place)) return;
  const documents = count === 1 ? 'the document' : `the ${count.toLocaleString('en')} documents`;
  const [cause, remedy] = unanswered
    ? [
        `nobody has said whether the public may see ${documents}`,
        '`minutebook publication FOLDER` with --already-public, --needs-approval or --by-wording',
      ]
    : [`nobody has approved ${documents}`, '`minutebook corrections clear ID`'];
  throw new MinutebookError('partial', `Nothing was written, because an export is public, and ${cause}.`, {
    advice: `For your own use, add --all. To publish, run ${remedy}.`,
  });
}

function selectionFrom(options: Input): Selection {
  if (options.all && (options.public || options.cleared))
    throw new MinutebookError('bad_args', 'An export of everything cannot be public. Give only one of the options.');
  return {
    filter: parseFilter({ ...options, to: options.until }),
    onlyPublic: !options.all,
    onlyCleared: options.cleared,
    since: options.since ?? null,
    passages: options.passages,
  };
}

function adviceOn({ to, timeZone }: Input): Warning<'advice'>[] {
  const message =
    'Printed times are exported as local times. A strict validator needs their offset: add --time-zone, such as Europe/Copenhagen.';
  return ['oparl', 'popolo'].includes(to) && !timeZone ? [{ code: 'advice', message }] : [];
}
