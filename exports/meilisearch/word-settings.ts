// The settings of a Meilisearch index that depend on its archive: stop words, and how case numbers are divided.
import { requireSnapshot } from '#catalogue/live/snapshot.ts';
import { minorWords } from '#catalogue/search/minor-words.ts';
import { lexiconsFor } from '#extractors/privacy/masks/spellings.ts';

export interface WordSettings {
  readonly stopWords: string[];
  readonly nonSeparatorTokens?: string[];
  readonly separatorTokens?: string[];
  readonly typoTolerance?: { readonly disableOnAttributes: string[] };
}

/** A stop word of one language is a subject in another, so a few stray documents bring none. */
const languagesSql = `SELECT language FROM documents WHERE language NOT NULL GROUP BY language
  HAVING count(*) * 10 >= (SELECT count(language) FROM documents) ORDER BY language`;

/** Meilisearch would divide "00.01.00-A00-1-24" into six words, and find every item that has the first of them. */
const joiners = ['.', '-', '/'];
const caseNumberSql = `SELECT 1 FROM items WHERE case_number GLOB '*[./-]*' LIMIT 1`;

/** The fields that may quote a case number. A misspelled word is still found in `stems`, which has no digits. */
const exactFields = ['caseNumber', 'references', 'shelfMark', 'title', 'headings', 'decisions', 'text', 'attachments'];

/** `file` is the catalogue of the audience. */
export async function wordSettingsOf(file: string, isPublic: boolean): Promise<WordSettings> {
  const { languages, hasCaseNumbers } = await requireSnapshot(file, isPublic, (db) => ({
    languages: db
      .prepare(languagesSql)
      .all()
      .map(({ language }) => String(language)),
    hasCaseNumbers: db.prepare(caseNumberSql).get() !== undefined,
  }));
  const stopWords = [...new Set(languages.flatMap(stopWordsIn))].sort();
  if (!hasCaseNumbers) return { stopWords };
  return {
    stopWords,
    nonSeparatorTokens: joiners,
    separatorTokens: joiners.flatMap((sign) => [
      `${sign} `,
      `${sign}\n`,
      ` ${sign}`,
      `\n${sign}`,
      `${sign},`,
      `${sign})`,
    ]),
    typoTolerance: { disableOnAttributes: exactFields },
  };
}

/** Meilisearch compares them with their capitals, and skips them even in a phrase, such as "not approved". */
function stopWordsIn(language: string): string[] {
  const { ignored = [] } = minorWords()[language] ?? {};
  const negations = ignored.length > 0 ? lexiconsFor(language).flatMap((each) => each.language.results.negations) : [];
  return ignored
    .filter((word) => !negations.includes(word))
    .flatMap((word) => [word, word.charAt(0).toUpperCase() + word.slice(1)]);
}
