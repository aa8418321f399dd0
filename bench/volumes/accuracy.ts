// Measures splitting on labelled minutes, with each subfolder joined into one volume.
//
//   node bench/volumes/accuracy.ts FOLDER
import { type GoldDocument, readGold } from '#evaluation/gold-set.ts';
import { isHeldOut } from '#evaluation/held-out.ts';
import { openPageReader } from '#evaluation/read-pages.ts';
import { exitOnBadInput } from '#evaluation/script-errors.ts';
import { evaluateVolumes } from '#evaluation/volumes.ts';
import { defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';

exitOnBadInput();
const [folder] = process.argv.slice(2);
if (folder === undefined) throw new MinutebookError('bad_args', 'Name a folder of PDFs with gold records.');
const setOf = (document: GoldDocument): string => (isHeldOut(document.folder) ? 'held-out' : 'development');
const percent = (share: number | null): string => (100 * (share ?? 0)).toFixed(1);
const reader = await openPageReader(defaultConfiguration, 2);
try {
  for (const [name, golds] of Map.groupBy(await readGold(folder), setOf)) {
    const { joins, found, extra, separate, joined } = await evaluateVolumes(golds, ({ pdf }) => reader.read(pdf));
    process.stdout.write(
      `${name}: ${found} of ${joins} boundaries, ${extra} extra; F1 ${percent(joined)} joined, ${percent(separate)} separate\n`,
    );
  }
} finally {
  await reader.close();
}
