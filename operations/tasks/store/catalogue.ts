// Builds or updates the catalogue, and the public one if it exists.
import { existsSync, rmSync } from 'node:fs';
import * as z from 'zod';
import { rowCounts } from '#catalogue/counts.ts';
import { openForReading } from '#catalogue/database.ts';
import { catalogueFileOf, publicCatalogueFile } from '#catalogue/location.ts';
import type { UpdateOptions } from '#catalogue/update.ts';
import type { TimedUpdate } from '#operations/archive/context.ts';
import { updateWatched } from '#operations/archive/local-updates.ts';
import type { ArchiveOptions } from '#operations/archive/options.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { type Call, defineTask } from '../task.ts';
import type { Warning } from '../warning.ts';

export const buildCatalogue = defineTask({
  input: z.strictObject({ rebuild: z.boolean().default(false) }),
  async run(
    { store, catalogue, protectAll },
    { rebuild },
    call: Call<Pick<ArchiveOptions, 'watchUpdate' | 'onUpdated'>>,
  ) {
    const update = async (scope: Pick<UpdateOptions, 'file' | 'public'>): Promise<TimedUpdate> => {
      const started = performance.now();
      const updated = await updateWatched({ store, rebuild, ...scope }, call.watchUpdate);
      const timed = { ...updated, seconds: (performance.now() - started) / 1000 };
      call.onUpdated?.(timed);
      return timed;
    };
    const full = await update({ file: catalogueFileOf(store, catalogue.customFile() ?? null) });
    const publicFile = publicCatalogueFile(full.file);
    const warnings: Warning[] = [];
    try {
      if (existsSync(publicFile)) await update({ file: publicFile, public: (await protectAll(null)).checked });
    } catch (error) {
      if (!(error instanceof MinutebookError)) throw error;
      rmSync(publicFile, { force: true });
      const message = `The public catalogue was deleted, because it cannot be updated. ${error.message}`;
      warnings.push({ code: 'public_catalogue_deleted', message });
    }
    using db = openForReading(full.file);
    return { ...full, rows: rowCounts(db), warnings };
  },
});
