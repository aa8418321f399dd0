// Deletes the old versions that a bucket with versioning keeps of an output's files, since they have what is now hidden.
import * as z from 'zod';
import { removeObject } from '#pipeline/store/objects/s3/bucket.ts';
import type { S3Requests } from '#pipeline/store/objects/s3/requests.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { VersionOrder } from './destination.ts';
import { each } from './sync.ts';

/** A cache must ask again, or it would go on showing what was withdrawn. It also marks a version as minutebook's. */
export const cacheControl = 'no-cache';

/** Up to so many names are listed one by one. */
const fewNames = 50;

const version = z.object({
  name: z.string(),
  versionId: z.coerce.string(),
  isLatest: z.boolean(),
  isDeleteMarker: z.boolean(),
});
type Version = z.output<typeof version>;

/** minio neither decodes the markers of a reply, nor escapes them as the signature of the next request needs. */
const decoded = (key = ''): string => decodeURIComponent(String(key).replaceAll('+', ' '));
const escaped = (text = ''): string =>
  encodeURIComponent(text).replace(/[!'()*]/g, (sign) => `%${sign.charCodeAt(0).toString(16).toUpperCase()}`);

async function versionsAt({ client, attempt }: S3Requests, bucket: string, prefix: string): Promise<Version[]> {
  const found: Version[] = [];
  for (let [after, isTruncated] = [{}, true]; isTruncated;) {
    const page = await attempt(`Listing the versions in s3://${bucket}/${prefix}`, () =>
      client.listObjectsQuery(bucket, prefix, '', { Delimiter: '', MaxKeys: 1_000, IncludeVersion: true, ...after }),
    );
    found.push(...page.objects.flatMap((object) => version.safeParse(object).data ?? []));
    after = { keyMarker: escaped(decoded(page.keyMarker)), versionIdMarker: escaped(page.versionIdMarker) };
    isTruncated = !!page.isTruncated;
  }
  return found;
}

/** Keys that are limited to a prefix may not ask the bucket, but an object shows it too. */
async function isVersioned({ client, attempt }: S3Requests, bucket: string, key: string | undefined): Promise<boolean> {
  const setting = await client.getBucketVersioning(bucket).catch(() => undefined);
  if (setting !== undefined) return !!setting.Status;
  return !!key && !!(await attempt(`Looking up ${key}`, () => client.statObject(bucket, key))).versionId;
}

export async function deleteOldVersions(
  requests: S3Requests,
  { bucket, prefix }: { readonly bucket: string; readonly prefix: string },
  { current, touched, isOwn, signal }: VersionOrder,
): Promise<void> {
  const { client, attempt } = requests;
  const isOurs = async ({ name, versionId }: Version): Promise<boolean> => {
    const { metaData } = await attempt(`Looking up ${name}`, () => client.statObject(bucket, name, { versionId }));
    return metaData['cache-control'] === cacheControl;
  };
  const remove = ({ name, versionId }: Version): Promise<void> => removeObject(requests, bucket, name, versionId);
  async function clean(all: readonly Version[]): Promise<void> {
    const { markers = [], versions = [] } = Object.groupBy(all, (one) => (one.isDeleteMarker ? 'markers' : 'versions'));
    let keepsOthers = false;
    for (const old of versions.filter(({ isLatest }) => !isLatest))
      if (await isOurs(old)) await remove(old);
      else keepsOthers = true;
    // A marker has the file's name. Without it, a version that somebody else wrote would be back.
    if (!keepsOthers) for (const marker of markers) await remove(marker);
  }
  try {
    if (!(await isVersioned(requests, bucket, current && prefix + current))) return;
    const starts = touched && touched.length <= fewNames ? touched : [''];
    const listed = (await Array.fromAsync(starts, (start) => versionsAt(requests, bucket, prefix + start))).flat();
    if (current && starts[0] === '' && listed.length === 0)
      throw new MinutebookError('store_unavailable', 'The server lists no versions.');
    const distinct = new Map(listed.map((one) => [`${one.versionId} ${one.name}`, one]));
    const byName = Map.groupBy(distinct.values(), ({ name }) => name.slice(prefix.length));
    await each(
      [...byName].flatMap(([name, all]) => (isOwn(name) ? [all] : [])),
      signal,
      clean,
    );
  } catch (error) {
    if (!(error instanceof MinutebookError)) throw error;
    const message = `s3://${bucket}/${prefix} is up to date, but may keep old versions with text that is now hidden. ${error.message}`;
    throw new MinutebookError(error.code, message, {
      cause: error,
      advice:
        'Allow s3:ListBucketVersions, s3:GetObjectVersion and s3:DeleteObjectVersion, and run it again. Otherwise use a bucket without versioning or object lock, and delete this one.',
    });
  }
}
