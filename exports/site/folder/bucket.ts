// Copies the folder of a site to a prefix in an S3 bucket.
import path from 'node:path';
import type { Store } from '#pipeline/store/objects/store.ts';
import { openBucket } from '../../output/bucket.ts';
import { type FileCounts, synchronise } from '../../output/sync.ts';
import { isSitePath, paths } from '../paths.ts';
import type { Run } from '../run.ts';
import { writtenFiles } from './site-folder.ts';

interface SiteBucket {
  /** True if a site has been sent there, even an empty one. */
  readonly hasSite: boolean;
  /** Deletes what the site in this folder no longer has, and then sends what differs. */
  send(root: string, run: Pick<Run, 'signal' | 'beforeWrite' | 'followsLogs'>): Promise<FileCounts>;
}

/** Throws `bad_args` if there is no such bucket. */
export async function openSiteBucket(store: Store, address: string): Promise<SiteBucket> {
  const destination = await openBucket(store, address);
  return {
    hasSite: (await destination.readNotes()) !== undefined,
    send: async (root, { signal, beforeWrite, followsLogs }) =>
      synchronise({
        destination,
        earlier: await destination.readNotes(),
        files: writtenFiles(root).map(([name, size, key]) => ({
          name,
          size,
          key,
          rank: Number(name === paths.home),
          content: path.join(root, name),
        })),
        describe: () => ({ holds: 'website', public: true, onlyCleared: false }),
        isOwn: isSitePath,
        trustsNotes: followsLogs,
        beforeWrite,
        signal,
      }),
  };
}
