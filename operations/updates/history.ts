// The times of the latest updates.
//
//   updates/history/<revision>.json
import * as z from 'zod';
import { readRevision, revise } from '#pipeline/store/objects/revisions.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { vanishedFiles } from './vanished.ts';

const prefix = 'updates/history/';
const maxKept = 20;

/** `added` counts the files that were read. */
const history = z.array(z.object({ started: z.iso.datetime(), ended: z.iso.datetime(), added: z.int() }));
type Update = z.infer<typeof history>[number];

/** The last update, and then the latest ones that added or lost files. A damaged list counts as empty. */
export async function readUpdates(store: Store): Promise<Update[]> {
  const { value = [] } = await readRevision(store, prefix, history);
  return value instanceof Error ? [] : value;
}

export const isDuring = ({ started, ended }: Update, time: string): boolean => started <= time && time <= ended;

export async function noteUpdate(store: Store, update: Update): Promise<void> {
  const losses = await vanishedFiles(store);
  const hasNews = (each: Update): boolean => each.added > 0 || losses.some(({ since }) => isDuring(each, since));
  await revise(store, prefix, history, (earlier = []) => [update, ...earlier.filter(hasNews).slice(0, maxKept)]);
}
