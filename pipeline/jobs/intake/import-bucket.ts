// The S3 location of --take-from, from which the server imports announced objects and presigned uploads.
import { randomUUID } from 'node:crypto';
import { s3AddressOf, withoutBucket } from '#pipeline/store/objects/s3/address.ts';
import { openObject } from '#pipeline/store/objects/s3/download.ts';
import { openRequests, type S3Requests } from '#pipeline/store/objects/s3/requests.ts';
import type { S3Service } from '#pipeline/system/config/services.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';

export interface ImportBucket {
  /** `s3://bucket/prefix/`. */
  readonly place: string;
  /** True if an S3 event notification may import this object. That excludes the store itself and presigned uploads. */
  mayImport(bucket: string, key: string): boolean;
  /** The bytes of an object; null if it is not there. */
  open(bucket: string, key: string, versionId?: string): Promise<AsyncIterable<Uint8Array> | null>;
  /** A new URL to which anyone may PUT one object until it expires. */
  presign(): Promise<{ readonly upload: string; readonly url: string; readonly expires: string }>;
  /** The uploaded bytes; null if there are none. */
  openUpload(upload: string): Promise<AsyncIterable<Uint8Array> | null>;
  removeUpload(upload: string): Promise<void>;
}

export interface ImportBucketOptions {
  /** `s3://bucket/prefix`. */
  readonly address: string;
  readonly service: S3Service;
  /** Where clients reach the S3 server, if that differs from our endpoint. */
  readonly publicEndpoint: URL | null;
  /** `store.place`: objects of the store are never imported. */
  readonly storePlace: string;
}

/** Sends no request. Throws `bad_args` for an invalid address, or one inside the store. */
export function openImportBucket(
  { address, service, publicEndpoint, storePlace }: ImportBucketOptions,
  presignedSeconds: number,
): ImportBucket {
  const { bucket: own, prefix } = s3AddressOf(address);
  const place = `s3://${own}/${prefix}`;
  if (place.startsWith(`${storePlace}/`))
    throw new MinutebookError('bad_args', 'The --take-from location must be outside the store.');
  const connect = (endpoint: URL): S3Requests =>
    openRequests(withoutBucket({ ...service, endpoint }, address, storePlace));
  const requests = connect(service.endpoint);
  const { client, attempt } = requests;
  const signer = publicEndpoint === null ? client : connect(publicEndpoint).client;
  const uploads = `${prefix}uploads/`;
  const keyOf = (upload: string): string => `${uploads}${upload}.pdf`;
  const open: ImportBucket['open'] = (bucket, key, versionId) => openObject(requests, bucket, key, { versionId });
  return {
    place,
    mayImport: (bucket, key) =>
      bucket === own &&
      key.startsWith(prefix) &&
      !key.split('/').includes('..') &&
      !key.startsWith(uploads) &&
      !`s3://${bucket}/${key}`.startsWith(`${storePlace}/`),
    open,
    async presign() {
      const upload = randomUUID();
      const expires = new Date(Date.now() + presignedSeconds * 1000).toISOString();
      const url = await attempt('Presigning a URL', () =>
        signer.presignedPutObject(own, keyOf(upload), presignedSeconds),
      );
      return { upload, url, expires };
    },
    openUpload: (upload) => open(own, keyOf(upload)),
    removeUpload: (upload) => attempt('Removing an upload', () => client.removeObject(own, keyOf(upload))),
  };
}
