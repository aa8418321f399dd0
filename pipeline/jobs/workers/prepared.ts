// Gives a run without a store the pages, transcriptions and answers of a temporary store that holds the same files.

import { readInputs } from '#pipeline/store/edits/repository.ts';
import { openStore } from '#pipeline/store/objects/address.ts';
import { openNullStore } from '#pipeline/store/objects/null.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import type { DocumentInput } from '#schemas/edits/input.ts';
import type { Task } from './result.ts';

interface Prepared {
  /** Keeps nothing, and has no records. */
  readonly store: Store;
  inputsOf(task: Task): Promise<DocumentInput[]>;
}

const cached = /^(?:pages\/|ocr\/|sources\/[0-9a-f]{64}\/transcription\.)/;

export async function openPrepared(address: string): Promise<Prepared> {
  const source = await openStore(address, { create: false });
  return {
    store: { ...openNullStore(), get: async (key) => (cached.test(key) ? source.get(key) : null) },
    async inputsOf({ original, inputs = [] }) {
      // Two copies of a file share their answers, but each has its own metadata.
      const own = inputs.filter(({ kind }) => kind === 'metadata');
      const stored = (await readInputs(source, original.sha256)).filter(({ kind }) => kind !== 'metadata');
      return [...own, ...stored].map((input, index) => ({ ...input, number: index + 1 }));
    },
  };
}
