// The library's `openArchive`: a store with its catalogue and change feed.

import { openClient } from './client.ts';
import { editingCalls } from './editing.ts';
import { withInputs } from './inputs.ts';
import { absolutePath, outputPath, withProfilePaths } from './paths.ts';
import type { Archive, ArchiveOptions } from './types.ts';

/** Opens the archive in a folder or at `s3://bucket/prefix`. S3 credentials are configured as for the CLI. */
export async function openArchive(store: string | URL, options: ArchiveOptions = {}): Promise<Archive> {
  const archive = { ...options, store: String(store).startsWith('s3://') ? String(store) : absolutePath(store) };
  const { call, close } = openClient({ cwd: process.cwd(), env: { ...process.env } });
  try {
    await call('open', { archive });
  } catch (error) {
    await close();
    throw error;
  }
  return {
    import: async (paths, { signal, onProgress, metadata, ...options } = {}) =>
      withInputs([paths].flat(), (inputs) =>
        call(
          'import',
          {
            archive,
            ...inputs,
            options: {
              allowPrivateAddresses: true,
              ...withProfilePaths(options),
              ...(metadata !== undefined && { metadata: absolutePath(metadata) }),
            },
          },
          { signal, onProgress },
        ),
      ),
    list: async (address, { signal, allowPrivateAddresses = true, ...options } = {}) =>
      call(
        'list',
        { archive, addresses: [String(address)], options: { ...options, allowPrivateAddresses } },
        { signal },
      ),
    assist: async ({ signal, ...options } = {}) => call('assist', { archive, options }, { signal }),
    ask: async (question, { signal, onProgress, ...options }) =>
      call('ask', { archive, question, options }, { signal, onProgress }),
    get: (id) => call('get', { archive, id }),
    ...editingCalls(call, archive),
    search: (query, options = {}) => call('search', { archive, query, options }),
    compare: (q, options = {}) => call('compare', { archive, q, options }),
    spending: (options = {}) => call('spending', { archive, options }),
    decisions: (options = {}) => call('decisions', { archive, options }),
    query: async (sql, { signal, ...options } = {}) => {
      const { rows, ...warning } = await call('query', { archive, sql, options }, { signal });
      return Object.assign(rows, warning);
    },
    changes: ((options = {}) => call('changes', { archive, options })) as Archive['changes'],
    answerPublication: (options) => call('answerPublication', { archive, options }),
    publish: async (out, { signal, logo, ...options } = {}) =>
      call(
        'publish',
        { archive, out: outputPath(out), options: { ...options, logo: logo && absolutePath(logo) } },
        { signal },
      ),
    export: async (out, { signal, ...options }) =>
      call('export', { archive, out: outputPath(out), options }, { signal }),
    push: async ({ signal, ...options }) => call('push', { archive, options }, { signal }),
    remove: (ids, options = {}) => call('remove', { archive, ids: [ids].flat(), options }),
    retry: async ({ signal, onProgress, ...options } = {}) =>
      call('retry', { archive, options }, { signal, onProgress }),
    reextract: async ({ signal, ...options } = {}) => call('reextract', { archive, options }, { signal }),
    verify: (options = {}) => call('verify', { archive, options }),
    close,
  };
}
