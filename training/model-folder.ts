// Writes and reads a trained model: the network, its trees and its confidences.
import fs from 'node:fs';
import path from 'node:path';
import { type CalibrationTable, calibrationTable, committedTable } from '#extractors/confidence/confidence.ts';
import { readModelFiles } from '#pipeline/stages/tagger/model-files.ts';
import { type Network, openNetwork } from '#pipeline/stages/tagger/network.ts';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import installedForests from '../extractors/tagger/rescore/forests.json' with { type: 'json' };
import { allForests } from './forests.ts';

export interface Fitted {
  readonly forests: object;
  readonly table: CalibrationTable;
}

export const installedFit: Fitted = { forests: installedForests, table: committedTable };

/** Without `out`, it replaces the installed files. */
export function writeFit({ forests, table }: Fitted, out?: string): void {
  const write = (home: string, name: string, text: string): void =>
    fs.writeFileSync(path.join(out ?? path.join(packageRoot, 'extractors', home), name), `${text}\n`);
  write('tagger/rescore', 'forests.json', JSON.stringify(forests));
  write('confidence', 'calibration.json', JSON.stringify(table, null, 2));
}

function readJson(folder: string, name: string): ReturnType<typeof JSON.parse> {
  const file = path.join(folder, name);
  try {
    return JSON.parse(fs.readFileSync(file, 'utf8'));
  } catch (cause) {
    const message = `${file} is missing or damaged. Name a folder that \`npm run train -- --out\` wrote.`;
    throw new MinutebookError('bad_args', message, { cause });
  }
}

export function networkIn(folder: string): Promise<Network> {
  return openNetwork(readModelFiles(folder, readJson(folder, 'checksums.json')));
}

/** Call it before any extraction: the folder's trees replace the imported ones. */
export async function loadModel(folder: string): Promise<{ network: Network; table: CalibrationTable }> {
  Object.assign(installedForests, allForests.parse(readJson(folder, 'forests.json')));
  return { table: calibrationTable.parse(readJson(folder, 'calibration.json')), network: await networkIn(folder) };
}
