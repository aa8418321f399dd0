// The record or the failure of one file, without a store.
import * as z from 'zod';
import { resolveConfiguration } from '../../../pipeline/config/options.ts';
import { MinutebookError } from '../../../pipeline/errors.ts';
import { sourcesOfFile } from '../../../pipeline/intake/files/listing.ts';
import { eachFile } from '../../../pipeline/intake/local/entries.ts';
import { runDocuments } from '../../../pipeline/intake/local/run.ts';
import { parseResult } from '../../../pipeline/store/records/migrations.ts';
import type { Result } from '../../../pipeline/workers/result.ts';
import { profileOptions, readingOptions, resolveOffer } from '../../runs/options.ts';
import { outdatedOffer } from '../../runs/profile-upgrade.ts';
import { defineTask } from '../task.ts';

export const resultOfFile = defineTask({
  input: readingOptions.extend({ ...profileOptions.shape, file: z.string() }),
  async run(_, { file, ...options }, { signal }) {
    const offer = await resolveOffer(options);
    const configuration = resolveConfiguration(options);
    const sources = await sourcesOfFile(file);
    if (sources.length > 1)
      throw new MinutebookError(
        'bad_args',
        `${file} holds ${sources.length} documents. Use \`extract\` or \`import\`.`,
      );
    const results: Result[] = [];
    const { outcomes, stop } = await runDocuments({
      command: 'show',
      store: null,
      configuration,
      offer,
      jobs: 1,
      signal,
      total: 1,
      entries: (intake) => eachFile(sources, intake),
      onOutcome: (_, result) => void (result && results.push(result)),
    });
    const [result] = results;
    const found =
      result?.failure ?? (result?.delivered && parseResult(Buffer.from(result.delivered.json), file).result);
    if (found) return { found, outcomes, warnings: outdatedOffer(offer) };
    const fault = stop ?? outcomes[0]?.fault;
    throw new MinutebookError(fault?.code ?? 'internal', fault?.message ?? `${file} produced no result.`);
  },
});
