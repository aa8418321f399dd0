// Finds the files that were rejected before they became documents, and have not been imported since.
import * as z from 'zod';
import type { Store } from '#pipeline/store/objects/store.ts';
import { runEvents } from '#pipeline/store/records/run-log.ts';
import { errorCode } from '#schemas/failure.ts';
import { rejectionReason } from '#schemas/rejection.ts';

export const rejectedFile = z.object({
  path: z.string(),
  code: errorCode,
  message: z.string(),
  reason: rejectionReason.optional(),
  time: z.iso.datetime(),
});
export type RejectedFile = z.infer<typeof rejectedFile>;

export async function rejectedFiles(store: Store): Promise<RejectedFile[]> {
  const rejected = new Map<string, RejectedFile>();
  const imported = new Map<string, string>();
  for await (const event of runEvents(store)) {
    if (event.event === 'refused') {
      const { event: _, ...file } = event;
      rejected.set(file.path, file);
    }
    if (event.event !== 'taken') continue;
    for (const path of event.transcriptions ?? []) imported.set(path, event.time);
    // A file also clears the folders and ZIP files that it is in.
    for (const { index } of event.path.matchAll(/[/\\]|$/g)) imported.set(event.path.slice(0, index), event.time);
  }
  return [...rejected.values()].filter(({ path, time }) => time > (imported.get(path) ?? ''));
}
