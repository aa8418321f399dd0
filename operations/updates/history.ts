// The times of the latest updates.
//
//   updates/history/<revision>.json
import * as z from 'zod';
import { readRevision, revise } from '#pipeline/store/objects/revisions.ts';
import type { Store } from '#pipeline/store/objects/store.ts';

const prefix = 'updates/history/';
const maxKept = 20;

/** `added` counts the files that were read. */
const history = z.array(z.object({ started: z.iso.datetime(), ended: z.iso.datetime(), added: z.int() }));
type Update = z.infer<typeof history>[number];

/** The last update, and then the latest ones that added files. A damaged list counts as empty. */
export async function readUpdates(store: Store): Promise<Update[]> {
  const { value = [] } = await readRevision(store, prefix, history);
  return value instanceof Error ? [] : value;
}

export const noteUpdate = (store: Store, update: Update): Promise<void> =>
  revise(store, prefix, history, (earlier = []) => [
    update,
    ...earlier.filter(({ added }) => added > 0).slice(0, maxKept),
  ]);
