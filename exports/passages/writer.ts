// Writes the passages of an export. A changed document is written whole, and replaces its earlier passages.
import type { ExportWriter, PassageTarget, Shown } from '../format.ts';
import type { PassageDocument } from './passage-document.ts';
import { type Replacement, replacementOf } from './replacements.ts';

export function passageWriter(target: PassageTarget, read: (shown: Shown) => Promise<PassageDocument[]>): ExportWriter {
  const replaced: Replacement[] = [];
  let count = 0;
  return {
    async add(shown) {
      const passages = await read(shown);
      for (const passage of passages) await target.index(passage);
      count += passages.length;
      if (shown.isIncremental) replaced.push(replacementOf(shown.record.id, passages));
    },
    async remove({ document, whole }) {
      if (whole) replaced.push(replacementOf(document, []));
    },
    finish: () => target.finish(replaced),
    seal: async (summary) => ({ ...summary, passages: count }),
  };
}
