// Opens the store at an address and checks its format.

import { demandS3 } from '#pipeline/system/config/services.ts';
import { openFolderStore } from './folder.ts';
import { withCurrentFormat } from './format.ts';
import { openNullStore } from './null.ts';
import { isS3Address } from './s3/address.ts';
import type { Store } from './store.ts';

/**
 * Opens the store at an address: `s3://bucket/prefix`, a folder, or null for one that keeps nothing. Rejects as
 * `openFolderStore` and `openS3Store` do, and with `bad_args` when no S3 server is configured and `upgrade_required` for a newer format.
 */
export async function openStore(address: string | null, options: { create: boolean }): Promise<Store> {
  if (address === null) return openNullStore();
  return withCurrentFormat(await openBackend(address, options), options);
}

async function openBackend(address: string, options: { create: boolean }): Promise<Store> {
  if (!isS3Address(address)) return openFolderStore(address, options);
  const service = await demandS3();
  // The S3 client is slow to load, and folder stores do not need it.
  const { openS3Store } = await import('./s3/s3.ts');
  return openS3Store(address, service, options);
}
