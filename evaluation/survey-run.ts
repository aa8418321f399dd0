// `npm run survey -- DIR [FOLDER …]`: PDFs that nobody labelled, extracted from their text layers, and how much was found in them.
import path from 'node:path';
import { layOut } from '../extractors/layout/lay-out.ts';
import type { Block } from '../extractors/layout/model.ts';
import { MinutebookError } from '../pipeline/errors.ts';
import { readLimits } from '../pipeline/limits.ts';
import { openReaderPool, type ReaderPool } from '../pipeline/pdf/pool.ts';
import { extractPages } from '../pipeline/run/extract-pages.ts';
import { listSources } from '../pipeline/run/sources.ts';
import { identify } from '../pipeline/stages/intake.ts';
import { type Surveyed, survey, surveyLines } from './survey.ts';

/** A line of a contents list, without the cells that hold page numbers alone. */
const isEntry = ({ contents, cell }: Block): boolean => contents && (cell === null || cell.column < cell.columns - 1);

/** A file that cannot be read is named on the error output and left out: the survey counts documents. */
async function surveyFile(file: string, folder: string, { read }: ReaderPool): Promise<Surveyed[]> {
  try {
    const document = await read(file);
    const original = await identify(file, path.basename(file), readLimits.fileBytes);
    const { record } = await extractPages(document, original);
    return [{ folder, record, contentsEntries: layOut(document).blocks.filter(isEntry).length }];
  } catch (error) {
    if (!(error instanceof MinutebookError)) throw error;
    process.stderr.write(`${file}: ${error.message}\n`);
    return [];
  }
}

if (import.meta.main) {
  const [directory, ...except] = process.argv.slice(2);
  if (directory === undefined)
    throw new MinutebookError('bad_args', 'Usage: npm run survey -- DIR [EXCLUDED_SUBFOLDER …]');
  const { sources } = await listSources([directory], null);
  const readers = await openReaderPool({ size: 1 });
  const surveyed: Surveyed[] = [];
  try {
    for (const source of sources) {
      const [folder = ''] = path.relative(directory, source.path).split(path.sep);
      if (!except.includes(folder)) surveyed.push(...(await surveyFile(source.path, folder, readers)));
    }
  } finally {
    await readers.close();
  }
  process.stdout.write(`${surveyLines(survey(surveyed)).join('\n')}\n`);
}
