// Writes the external object lists of OParl, each as a single page.
import { appendFile } from 'node:fs/promises';
import type { OutFolder } from '../output/out-folder.ts';

export interface Lists {
  /** Creates the list if it is new, also for no objects. */
  add(path: string, objects: readonly unknown[]): Promise<void>;
  finish(): Promise<void>;
}

/** No file stays open, because an archive may have thousands of bodies. */
export function openLists(folder: OutFolder): Lists {
  const counts = new Map<string, number>();
  return {
    async add(path, objects) {
      const count = counts.get(path) ?? 0;
      const entries = objects.map((object, at) => `${count + at > 0 ? ',' : ''}\n${JSON.stringify(object)}`);
      const text = (counts.has(path) ? '' : '{"data":[') + entries.join('');
      if (text !== '') await appendFile(await folder.filePath(path), text);
      counts.set(path, count + objects.length);
    },
    async finish() {
      for (const [path, count] of counts) {
        const end = `\n],"pagination":{"totalElements":${count}},"links":{}}\n`;
        await appendFile(await folder.filePath(path), end, { flush: true });
      }
    },
  };
}
