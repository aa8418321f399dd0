// Lists a bucket for an import on this machine. A file is downloaded when its turn comes, and a ZIP file at once.
import path from 'node:path';
import type { Skipped, Source } from '#pipeline/readers/formats/source.ts';
import { eachInBucket } from './bucket-sources.ts';
import { isStreamedZip, withStreamedZip } from './input-files.ts';
import type { Listing, ListingOptions } from './listing.ts';

interface BucketOptions extends ListingOptions {
  /** `version` changes with the content of the object. */
  wants(path: string, version: unknown): boolean;
}

/** `except` is the address of the store. The ZIP files last until `temporary` is disposed. */
export async function listBucket(
  address: string,
  except: string,
  { wants, ...options }: BucketOptions,
  temporary: AsyncDisposableStack,
): Promise<Listing> {
  const [sources, skipped]: [Source[], Skipped[]] = [[], []];
  for await (const find of eachInBucket(address, except)) {
    if ('skipped' in find) skipped.push(find.skipped);
    if ('skipped' in find || !wants(find.source.path, [find.size, find.etag])) continue;
    const { source, size } = find;
    if (!isStreamedZip(source)) {
      const { pages: _, folder: __, ...streamed } = source;
      sources.push({ ...streamed, name: path.posix.basename(source.path), size });
      continue;
    }
    const [listed, released] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
    const zip = { ...options, folder: source.path === address ? '' : source.relative, maxBytes: Infinity };
    const saved = withStreamedZip(source, zip, (inside, others) => {
      for (const each of inside) sources.push({ ...each, isFromElsewhere: true });
      skipped.push(...others);
      listed.resolve();
      return released.promise;
    });
    await Promise.race([listed.promise, saved]);
    temporary.defer(() => {
      released.resolve();
      return saved;
    });
  }
  return { sources, skipped };
}
