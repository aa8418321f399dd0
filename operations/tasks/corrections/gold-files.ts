// Gives the gold records of all reviewed documents, with their PDFs.

import * as z from 'zod';
import { readablePdf } from '../../../pipeline/formats/office/conversion.ts';
import { goldOf } from '../../../pipeline/review/corrections/gold.ts';
import type { DamagedDocument } from '../documents/damaged.ts';
import { meetingsWithInputs } from '../documents/damaged.ts';
import type { Call } from '../task.ts';
import { defineTask } from '../task.ts';

interface Hooks {
  readonly write?: (name: string, content: string | Uint8Array) => Promise<unknown>;
}

/** Files are named by the start of an id, because the names at import need not be unique. */
const nameDigits = 12;

export const goldFiles = defineTask({
  input: z.strictObject({}),
  /** The meetings of a volume share its PDF. `files` are the names of the gold records. */
  async run({ store }, _, { write }: Call<Hooks>) {
    const damaged: DamagedDocument[] = [];
    const files: string[] = [];
    const pdfs = new Set<string>();
    for await (const { state, range, document } of meetingsWithInputs(store, damaged)) {
      if (state.corrections.length === 0 || state.status !== 'reviewed') continue;
      const file = `${document.fileId.slice(0, nameDigits)}.pdf`;
      const pdf = pdfs.has(file) ? null : await readablePdf(store, document.fileId);
      if (pdf !== null) await write?.(file, pdf);
      pdfs.add(file);
      const name = `${state.id.slice(0, nameDigits)}.gold.json`;
      await write?.(name, `${JSON.stringify({ ...goldOf(state.record, range), file }, null, 2)}\n`);
      files.push(name);
    }
    return { files, damaged };
  },
});
