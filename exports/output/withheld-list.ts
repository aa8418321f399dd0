// Writes `withheld.ndjson`, the list of what a public export leaves out.
import type { Withheld } from '#pipeline/public/withheld.ts';
import type { OutFolder } from './out-folder.ts';
import type { TextFile } from './text-file.ts';

export interface WithheldList {
  add(entries: readonly Withheld[]): Promise<void>;
  /** Returns the number of entries. Without entries there is no file. */
  finish(): Promise<number>;
}

/** For the formats that have only free text for it. */
export function withheldNote(items: number): string | null {
  if (items === 0) return null;
  return items === 1 ? '1 item is not public and is left out.' : `${items} items are not public and are left out.`;
}

export function openWithheldList(folder: OutFolder): WithheldList {
  let file: TextFile | null = null;
  let count = 0;
  return {
    async add(entries) {
      for (const entry of entries) {
        file ??= await folder.file('withheld.ndjson');
        await file.write(`${JSON.stringify(entry)}\n`);
        count += 1;
      }
    },
    async finish() {
      await file?.close();
      return count;
    },
  };
}
