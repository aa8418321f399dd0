// The letter statistics, by language code. They load separately, because `npm run letters` needs the word lists.
import fs from 'node:fs';
import path from 'node:path';
import type { LetterTable } from '#extractors/judgement/letter-model.ts';
import { languageCodes, languagesFolder } from '../compiler/folders.ts';

function tableOf(code: string): LetterTable {
  const file = path.join(languagesFolder, code, 'letters.json');
  if (!fs.existsSync(file)) throw new Error(`languages/${code}/letters.json is missing; run \`npm run letters\`.`);
  return JSON.parse(fs.readFileSync(file, 'utf8'));
}

export const letterTables: Readonly<Record<string, LetterTable>> = Object.fromEntries(
  languageCodes().map((code) => [code, tableOf(code)]),
);
