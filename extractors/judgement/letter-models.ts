// The tables of letters of every language into models, by the two letters of the language.
import { letterTables } from '#languages/compiled/letters.ts';
import { type LetterModel, letterModel } from './letter-model.ts';

/** In the order of their codes. */
export const letterModels: ReadonlyMap<string, LetterModel> = new Map(
  Object.entries(letterTables).map(([code, table]) => [code, letterModel(table)]),
);
