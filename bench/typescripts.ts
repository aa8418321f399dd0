// Word error rate of scans against their transcriptions, in the reading order that layout gives.
//
//   node bench/typescripts.ts [FOLDER] [--language eng] [--show]      FOLDER holds NAME.pdf and NAME.txt
//
// Without FOLDER, it reads the typescripts of the real minutes.
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { dataFolder, requireData } from '#evaluation/data-folder.ts';
import { exitOnBadInput } from '#evaluation/script-errors.ts';
import { judgePages } from '#extractors/judgement/judgement.ts';
import { layOut } from '#extractors/layout/lay-out.ts';
import { openReaderPool } from '#pipeline/readers/formats/pdf-reader/pool.ts';
import { openOcrPool } from '#pipeline/readers/ocr/pool.ts';
import { mergedPage } from '#pipeline/readers/ocr/postprocess/merged-page.ts';
import { ocrLanguage } from '#pipeline/system/config/ocr-languages.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { editDistance } from './error-rate.ts';

exitOnBadInput();
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { language: { type: 'string', default: 'eng' }, show: { type: 'boolean', default: false } },
});
const folder = path.resolve(positionals[0] ?? requireData(dataFolder(), 'archive', 'typescripts'));
const names = globSync('*.pdf', { cwd: folder }).sort();
if (names.length === 0) throw new MinutebookError('bad_args', 'Give a folder with NAME.pdf and NAME.txt.');
const languages = [ocrLanguage.parse(values.language)];
const readers = await openReaderPool({ size: 1 });
const pool = await openOcrPool({ size: 2, limits: { pageSeconds: 1800 } });
try {
  for (const line of await Promise.all(names.map(measure))) console.log(line);
} finally {
  await Promise.all([readers.close(), pool.close()]);
}

async function measure(name: string): Promise<string> {
  const file = path.join(folder, name);
  const { document, judgements } = judgePages(await readers.read(file));
  const pages = await Promise.all(
    document.pages.map(async (page, index) => {
      const found = await pool.recognise({ path: file, page: page.number, images: page.images.length, languages });
      return mergedPage(page, judgements[index] ?? null, found, true);
    }),
  );
  const { text } = layOut({ ...document, pages });
  const expected = wordsOf(readFileSync(file.replace(/\.pdf$/u, '.txt'), 'utf8'));
  const wrong = editDistance(expected, wordsOf(text));
  const result = `${name}: ${wrong} of ${expected.length} words wrong (${((100 * wrong) / expected.length).toFixed(1)} %)`;
  return values.show ? `${text}\n${result}` : result;
}

/** Ignores case and punctuation. */
function wordsOf(text: string): string[] {
  const words = text.toLowerCase().split(/\s/u);
  return words.map((word) => word.replaceAll(/[^\p{L}\p{N}]/gu, '')).filter((word) => word !== '');
}
