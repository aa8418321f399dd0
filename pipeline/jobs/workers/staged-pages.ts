// Pages of which some failed, which are not for keeping, from the part that read them to the parts that need them next.

import { isWhole } from '#pipeline/stages/read.ts';
import type { Context } from '#pipeline/stages/stage.ts';
import { readCache } from '#pipeline/store/objects/cache.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import type { Original } from '#pipeline/store/originals/original.ts';
import type { ReadDocument } from '#schemas/pages.ts';
import { readDocument } from '#schemas/pages.ts';
import { stage } from './staging.ts';

export interface StagedPages {
  /** The same context, whose reader first looks for what was handed on. */
  readonly context: Context;
  /** Removes what was handed on, if it was taken. */
  release(): Promise<void>;
}

/**
 * Hands on what was read of a document, so that it is not read once more for the sake of a page that may take minutes to
 * fail again. A whole document is kept anyway; what an earlier try has handed on gives way.
 */
export async function stagePages(original: Original, document: ReadDocument, context: Context): Promise<void> {
  if (isWhole(document)) return;
  const key = keys.stagedPages(original.sha256, context.build.version);
  await context.store.delete(key);
  await stage(key, document, original, context);
}

/** What was handed on, for a part that reads the document again only if there is nothing. */
export function stagedPages({ sha256 }: Original, context: Context): StagedPages {
  const key = keys.stagedPages(sha256, context.build.version);
  let taken = false;
  return {
    context: {
      ...context,
      async read(path, signal, companions) {
        const handed = await readCache(key, readDocument, context);
        taken = handed !== null;
        return handed ?? context.read(path, signal, companions);
      },
    },
    async release() {
      if (taken) await context.store.delete(key);
    },
  };
}
