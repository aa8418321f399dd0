// Estimates what a language model would cost for files that are to be queued. They are read into a temporary store.
import { existsSync } from 'node:fs';
import { mkdtempDisposable } from 'node:fs/promises';
import path from 'node:path';
import { planOf } from '#assist/endpoint/settings.ts';
import { outdatedOffer } from '#operations/earlier/profiles.ts';
import { type ModelHooks, runModel } from '#operations/runs/model.ts';
import { fileOptions, resolveOffer } from '#operations/runs/options.ts';
import { enqueue } from '#pipeline/jobs/intake/enqueue.ts';
import { openIntake } from '#pipeline/jobs/intake/intake.ts';
import { openFindingAid } from '#pipeline/stages/edits/metadata/open.ts';
import { openStore } from '#pipeline/store/objects/address.ts';
import { resolveConfiguration } from '#pipeline/system/config/options.ts';
import { temporaryPrefix } from '#pipeline/system/temporary-folders.ts';
import { type Call, defineTask } from '../task.ts';
import type { Warning } from '../warning.ts';
import { awaitBatch, type BatchHooks } from './await-batch.ts';

export const estimateFiles = defineTask({
  input: fileOptions,
  async run(context, options, call: Call<BatchHooks & { readonly model?: ModelHooks }>) {
    const [{ signal }, { jobs = context.jobs }] = [call, options];
    const plan = planOf({ ...options, dryRun: true });
    const [offer, aid] = [await resolveOffer(options), await openFindingAid(options)];
    const configuration = resolveConfiguration(options);
    const warnings: Warning[] = context.warn(outdatedOffer(offer));
    await using folder = await mkdtempDisposable(temporaryPrefix('minutebook-model-'));
    const address = folder.path;
    const store = await openStore(address, { create: true });
    const queue = { address, jobs, graceSeconds: 0 };
    const intake = await openIntake({ configuration, offer, store, queue, command: 'enqueue' });
    try {
      const batch = await intake.openBatch();
      const ownStore = path.resolve(context.address);
      await enqueue({
        ...options,
        aid,
        intake,
        batch,
        signal,
        priority: 'bulk',
        place: existsSync(ownStore) ? ownStore : store.place,
        onResult(result) {
          if ('fault' in result)
            warnings.push({ code: 'refused', message: `${result.file.path}: ${result.fault.message}` });
        },
        onSkipped: () => undefined,
      });
      await intake.closeBatch(batch);
      await awaitBatch(store, batch, call);
    } finally {
      await intake.close();
    }
    return { estimate: await runModel(null, plan, { store, address, jobs, signal }, call.model), warnings };
  },
});
