import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { stemOf, stopWordsOf } from '#catalogue/search/stems.ts';
import { letterModels } from '#extractors/judgement/letter-models.ts';
import { wordListSchemas } from '#extractors/languages/language.ts';
import { lexicons } from '#extractors/languages/languages.ts';
import { settingsByCode } from '#languages/compiled/settings.ts';
import { languagesFolder } from '#languages/compiler/folders.ts';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import packageFile from '../../package.json' with { type: 'json' };

describe.each(settingsByCode)('the folder of $name', ({ code, name, rank, ocr, search }) => {
  it('has every file and no other', () => {
    const yaml = [...Object.keys(wordListSchemas), 'catalogue', 'settings'].map((file) => `${file}.yaml`);
    expect(fs.readdirSync(path.join(languagesFolder, code)).sort()).toEqual([...yaml, 'letters.json'].sort());
    expect(letterModels.has(code)).toBe(true);
  });

  it('is named after its language, and has a rank of its own', () => {
    expect(new Intl.DisplayNames('en', { type: 'language' }).of(code)).toBe(name);
    expect(settingsByCode.filter((other) => other.rank === rank)).toHaveLength(1);
  });

  it('names an OCR model that is a dependency', () => {
    expect(Object.keys(packageFile.dependencies)).toContain(`@tesseract.js-data/${ocr.model}`);
  });

  it.runIf(search.stemmer)('names the stemmer and stop words of its language', () => {
    const words = lexicons.find(({ language }) => language.code === code)?.language;
    expect(words?.general.and.some((word) => stopWordsOf(code).includes(word))).toBe(true);
    expect(words?.attendance.notNames.some((word) => stemOf(word, code) !== word)).toBe(true);
  });
});

describe('the bundle', () => {
  it('holds the word lists, but neither the compiler nor its cache', () => {
    const dist = path.join(packageRoot, 'dist');
    const code = [dist, path.join(dist, 'chunks')]
      .flatMap((folder) => fs.globSync('*.js', { cwd: folder }).map((file) => path.join(folder, file)))
      .map((file) => fs.readFileSync(file, 'utf8'))
      .join('\n');
    expect(code.includes('taget til efterretning')).toBe(true);
    expect(code.match(/loadLanguages|compileLanguage|wordListSchemas/)?.[0]).toBeUndefined();
  });
});
