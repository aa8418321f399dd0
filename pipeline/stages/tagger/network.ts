// Scores windows of text with the tagger's network.
import { setImmediate } from 'node:timers/promises';
import type { ScoredWindow } from '#extractors/tagger/decode/candidates.ts';
import type { Window } from '#extractors/tagger/windows.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { openForward } from './forward.ts';
import { type ModelFiles, readModelFiles } from './model-files.ts';

export interface Network {
  run(window: Window): Promise<ScoredWindow>;
}

let installed: Promise<Network> | null = null;

/** The package's model, loaded once per process. Rejects with `tagger_unavailable` if it is damaged or cannot run. */
export async function installedNetwork(): Promise<Network> {
  installed ??= openNetwork(readModelFiles()).catch((cause: unknown) => {
    installed = null;
    throw new MinutebookError('tagger_unavailable', `The offline reader cannot be loaded: ${cause}`, { cause });
  });
  return installed;
}

export async function openNetwork(files: ModelFiles): Promise<Network> {
  const forward = openForward(files);
  return {
    async run(window) {
      // Signals, timers and other documents get their turn between the windows of a long document.
      await setImmediate();
      return { ...window, scores: forward(window) };
    },
  };
}
