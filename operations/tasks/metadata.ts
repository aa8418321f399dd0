// Metadata that a person supplies for stored files.
import * as z from 'zod';
import { metadataIn, suppliedBy } from '#extractors/annotators/metadata/state.ts';
import { setMetadata, storedFiles, updateMetadata } from '#pipeline/jobs/review/metadata.ts';
import { openFindingAid } from '#pipeline/stages/edits/metadata/open.ts';
import type { SheetFile } from '#pipeline/stages/edits/metadata/sheet.ts';
import { strictValues } from '#pipeline/stages/edits/metadata/values.ts';
import { readInputs } from '#pipeline/store/edits/repository.ts';
import { documentState, findResult } from '#pipeline/store/records/repository.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { Supplied } from '#schemas/edits/supplied.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { byId } from './documents/stored.ts';
import { NotFound } from './not-found.ts';
import { cataloguedVersions } from './subjects.ts';
import { defineTask } from './task.ts';

const input = z
  .strictObject({
    sheet: z
      .union([z.string(), z.array(z.custom<SheetFile>())])
      .optional()
      .describe('the path of a CSV or XLSX file, or the files'),
    pathPattern: z.string().optional(),
    dateOrder: z.enum(['dmy', 'mdy']).optional(),
    id: z.string().optional().describe('only the file of this document'),
    set: z
      .array(z.tuple([z.string(), z.string()]).readonly())
      .optional()
      .describe('pairs of a column and its value'),
    unset: z.array(z.string()).optional(),
    replace: z.boolean().default(false).describe('drop the earlier metadata of the matched files'),
    dryRun: z.boolean().default(false),
    jobs: z.int().positive().optional(),
  })
  .refine(({ id, set, unset }) => id !== undefined || !(set ?? unset), 'To set or unset values, give an id');

/**
 * Applies a sheet, a path pattern or single values to stored files, and updates their records. It is safe to repeat.
 */
export const supplyMetadata = defineTask({
  input,
  /** `scope` warns that a whole volume changes. `openVersions` are not restricted, although their meeting now is. */
  async run(context, { sheet, pathPattern, dateOrder, id, set, jobs = context.jobs, ...options }) {
    const { store, rebuilder, catalogue } = context;
    const values = id && (set || options.unset || options.replace) ? strictValues(set ?? [], dateOrder) : undefined;
    const aid = await openFindingAid({ metadata: sheet, pathPattern, dateOrder, values });
    if (aid === undefined) throw new MinutebookError('bad_args', 'Give a sheet, a path pattern, or an id with values.');
    const only = id === undefined ? null : await findResult(store, id);
    const scope = only?.type === 'minutes' && only.file.part ? checkVolume(only, values) : null;
    const fileId = only?.type === 'minutes' ? only.file.sha256 : only?.id;
    const files = (await storedFiles(store)).filter((file) => only === null || file.id === fileId);
    const update = await updateMetadata(aid, files, { ...options, store, rebuilder, jobs });
    const restricted = update.changed.flatMap((file) => (file.supplied.restricted ? [file.id] : []));
    const versions = restricted.length > 0 ? await cataloguedVersions(store, restricted, catalogue.file()) : [];
    return { ...update, scope, openVersions: versions.filter((each) => !each.restricted && !each.followsRestriction) };
  },
});

/** Metadata belongs to the file, which a user who names one of its meetings may not expect. Returns the warning. */
function checkVolume({ id, file }: MinutesRecord, { body, date }: Supplied = {}): string {
  const warning = `Metadata applies to every meeting of the volume ${file.path ?? file.name}. To change one meeting, correct it in \`minutebook review\`.`;
  if (id === file.sha256 || (body ?? date) === undefined) return warning;
  throw new MinutebookError('bad_args', `${warning} To change all, use --id ${file.sha256.slice(0, 12)}.`);
}

/** Changes the metadata of one document's file without listing the store, and returns all its values. */
export const setFileMetadata = defineTask({
  input: byId.extend({
    values: z.custom<Supplied>(),
    unset: z.array(z.string()).default([]),
    replace: z.boolean().default(false),
  }),
  async run({ store, rebuilder }, { id, values, ...dropped }) {
    const { fileId, originalSize } = await documentState(store, id);
    if (originalSize === null) throw new NotFound('There is no such document.');
    await setMetadata(fileId, values, { store, rebuilder, ...dropped });
    return suppliedBy(metadataIn(await readInputs(store, fileId)));
  },
});
