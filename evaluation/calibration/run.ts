// `npm run fit`: rebuilds every fitted file and reports how accurate the estimates are. See docs/confidence.md.
import { existsSync } from 'node:fs';
import fs from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { Command } from 'commander';
import { defaultConfiguration } from '../../pipeline/config/configuration.ts';
import { letterTables } from '../letters/tables.ts';

const root = path.join(import.meta.dirname, '..', '..');
const command = new Command('npm run fit --')
  .option('--data <folder>', 'folder with series/, municipal/ and corpus/dev/', path.join(root, '..', 'shared'))
  .option('--pages <folder>', 'cache of read pages, filled as needed')
  .option('--letters-only', 'rebuild only the letter models, which need no labelled sets')
  .parse();
const { data, pages, lettersOnly } = command.opts<{ data: string; pages?: string; lettersOnly?: true }>();
if (!lettersOnly && !existsSync(data))
  command.error(`${data} does not exist. Use --data to name the folder of the labelled sets.`);

for await (const { file, text } of letterTables()) await fs.writeFile(file, text);
if (lettersOnly) process.exit(0);

// The pipeline loads the letter models, so it is imported after they are written.
const { openPageReader } = await import('../read-pages.ts');
const { collectSamples } = await import('./samples.ts');
const { calibrate } = await import('./fit.ts');
const { calibrationReport } = await import('./report.ts');

const reader = await openPageReader(defaultConfiguration, os.availableParallelism());
const { table, heldOut } = calibrate(await collectSamples(data, reader, pages).finally(reader.close));
await fs.writeFile(path.join(root, 'extractors/confidence/calibration.json'), `${JSON.stringify(table, null, 2)}\n`);

const report = calibrationReport(heldOut);
const page = path.join(root, 'docs/confidence.md');
const marker = '<!-- The rest of this page is written by npm run fit. -->';
const [method] = (await fs.readFile(page, 'utf8')).split(marker);
await fs.writeFile(page, `${method}${marker}\n\n${report}\n`);
process.stdout.write(`${report}\n`);
