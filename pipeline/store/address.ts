// The address of a store, as a user writes it, into the store.
import { demandS3 } from '../config/services.ts';
import { openFolderStore } from './folder.ts';
import { openNullStore } from './null.ts';
import { isS3Address } from './s3-address.ts';
import type { Store } from './store.ts';

/**
 * Opens the store at an address: `s3://bucket/prefix`, a folder, or null for one that keeps nothing. Rejects as
 * `openFolderStore` and `openS3Store` do, and with `bad_args` when no S3 server is configured.
 */
export async function openStore(address: string | null, options: { create: boolean }): Promise<Store> {
  if (address === null) return openNullStore();
  if (!isS3Address(address)) return openFolderStore(address, options);
  const service = await demandS3();
  // The client of S3 servers is large: whoever keeps a folder does not wait for it.
  const { openS3Store } = await import('./s3.ts');
  return openS3Store(address, service, options);
}
