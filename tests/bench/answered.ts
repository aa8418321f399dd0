// An archive of one invented meeting with its key, imported as the benchmark does, and a model's answer to it.
import fs from 'node:fs';
import path from 'node:path';
import type { Imported } from '#bench/benchmark/measure.ts';
import type { Build } from '#bench/compare/builds.ts';
import { archiveOf, importArchive } from '#bench/compare/readings.ts';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import { makePdf } from '../apps/command.ts';
import { minutes } from '../assist/samples.ts';
import { scratchFolder } from '../scratch.ts';

export async function importSample(): Promise<{ archive: Imported & { store: string }; build: Build; root: string }> {
  const root = fs.mkdtempSync(path.join(scratchFolder(), 'answered-'));
  const file = path.join(root, 'marsh.pdf');
  fs.writeFileSync(file, await makePdf([{ lines: minutes().flatMap((line) => [line.replace('!', ''), ' ']) }]));
  const build = { name: 'this checkout', root: packageRoot, stores: path.join(root, 'stores') };
  const store = await importArchive(archiveOf('marsh', [file]), { work: path.join(root, 'work'), jobs: '1' }, build);
  const decisions = [
    { words: 'minutes be approved', outcome: 'adopted' as const, kind: 'procedure' as const },
    {
      words: 'pond gets its railing',
      outcome: 'adopted' as const,
      kind: 'business' as const,
      topics: ['safety' as const],
    },
  ];
  return {
    archive: { name: 'marsh', files: 1, missing: [], store, keys: [{ file: 'marsh.pdf', decisions }] },
    build,
    root,
  };
}
