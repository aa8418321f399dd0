// `npm run train:doubts`: fits the mark of doubtful decisions.
import fs from 'node:fs';
import path from 'node:path';
import { fitNonNegative } from '#evaluation/calibration/fit.ts';
import { openPageReader } from '#evaluation/read-pages.ts';
import { probability } from '#extractors/confidence/confidence.ts';
import { minDoubt } from '#extractors/validation/doubts/doubts.ts';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import { trainingArchives } from '../data/corpus.ts';
import { commandWithFolders, type Folders, runCommand } from '../options.ts';
import { labelledRows, type Row } from './rows.ts';

const markFile = path.join(packageRoot, 'extractors', 'validation', 'doubts', 'mark.json');
/** L2 penalty on standardised weights. */
const ridge = 10;

async function train(folders: readonly string[], { data, work }: Folders): Promise<void> {
  const reader = await openPageReader({ ocr: 'never', limits: {} }, 1);
  try {
    const archives = trainingArchives.map((archive) => path.join(data, 'collections', archive, 'files'));
    const rows = await labelledRows([...archives, ...folders], reader, path.join(work, 'pages', 'outcomes'));
    fs.writeFileSync(markFile, `${JSON.stringify(fitNonNegative(rows, ridge), null, 2)}\n`);
    console.log(heldOutReport(rows));
  } finally {
    await reader.close();
  }
}

/** Each archive is marked by a fit to the others. */
function heldOutReport(rows: readonly Row[]): string {
  const marked = [...Map.groupBy(rows, ({ archive }) => archive).values()].flatMap((own) => {
    const others = rows.filter(({ archive }) => archive !== own[0]?.archive);
    const model = fitNonNegative(others, ridge);
    return own.filter(({ features }) => 1 - probability(model, features) >= minDoubt);
  });
  const wrong = (some: readonly Row[]): number => some.filter(({ target }) => target === 0).length;
  return `${wrong(rows)} of ${rows.length} rows are wrong. Held out, ${marked.length} are marked, and ${wrong(marked)} of those are wrong.`;
}

await runCommand(
  commandWithFolders('npm run train:doubts --')
    .description('Fits the mark of doubtful decisions.')
    .argument('<folders...>', 'folders with the labelled minutes that are not among the real minutes')
    .action(train),
);
