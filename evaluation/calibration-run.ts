// `npm run calibrate`: fits the confidence weights to labelled documents and reports the calibration error.
import fs from 'node:fs/promises';
import path from 'node:path';
import { featuresIn } from '../extractors/confidence/features.ts';
import { calibrationTable, identityTable } from '../extractors/confidence.ts';
import { MinutebookError } from '../pipeline/errors.ts';
import { readLimits } from '../pipeline/limits.ts';
import { openReaderPool, type ReaderPool } from '../pipeline/pdf/pool.ts';
import { extractPages } from '../pipeline/run/extract-pages.ts';
import { identify } from '../pipeline/stages/intake.ts';
import type { MinutesRecord } from '../schemas/record.ts';
import { calibrate, type FeaturedFact, type TemplateFacts, tableText } from './calibration.ts';
import { compareRecord } from './comparison.ts';
import { type GoldDocument, readGold } from './gold-set.ts';
import { templateOf } from './leave-out.ts';
import { calibrationLines } from './report-text.ts';

const tableFile = path.join(import.meta.dirname, '..', 'extractors', 'confidence', 'calibration.json');

/** Documents are extracted with the table that changes nothing, so the table in use has no influence on the new one. */
async function judgedByTemplate(golds: readonly GoldDocument[], readers: ReaderPool): Promise<TemplateFacts[]> {
  const judged = new Map<string, FeaturedFact[]>();
  for (const document of golds) {
    const template = templateOf(document);
    judged.set(template, [...(judged.get(template) ?? []), ...(await judgedIn(document, readers))]);
  }
  return [...judged].map(([template, facts]) => ({ template, facts }));
}

async function judgedIn(document: GoldDocument, readers: ReaderPool): Promise<FeaturedFact[]> {
  const record = await rawRecord(document, readers);
  const features = featuresIn(record);
  return compareRecord(document.gold, record).judged.map(({ fact, ...judged }) => ({
    ...judged,
    features: fact === null ? features.ofField(judged.confidence) : features.of(fact),
  }));
}

async function rawRecord({ pdf }: GoldDocument, { read }: ReaderPool): Promise<MinutesRecord> {
  const original = await identify(pdf, path.basename(pdf), readLimits.fileBytes);
  return (await extractPages(await read(pdf), original, identityTable)).record;
}

if (import.meta.main) {
  const [goldFolder, syntheticFolder] = process.argv.slice(2);
  if (goldFolder === undefined)
    throw new MinutebookError('bad_args', 'Usage: npm run calibrate -- GOLD_DIR [SYNTHETIC_DIR]');
  const readers = await openReaderPool({ size: 1 });
  try {
    const templates = await judgedByTemplate(await readGold(goldFolder), readers);
    const synthetic =
      syntheticFolder === undefined ? [] : await judgedByTemplate(await readGold(syntheticFolder), readers);
    const { table, checks } = calibrate(
      templates,
      synthetic.flatMap(({ facts }) => facts),
    );
    await fs.writeFile(tableFile, tableText(calibrationTable.parse(table)));
    process.stdout.write(`${calibrationLines(checks).join('\n')}\n`);
  } finally {
    await readers.close();
  }
}
