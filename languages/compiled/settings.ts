// The settings of all languages. Like every module in this folder, it is replaced by its values in a bundle.
import type { LanguageSettings } from '#extractors/languages/settings.ts';
import { loadLanguages } from '../compiler/folders.ts';

type Settings = readonly (LanguageSettings & { readonly code: string })[];

/** In the order of their codes. */
export const settingsByCode: Settings = (await loadLanguages()).map(({ code, settings }) => ({ code, ...settings }));

export const settingsByRank: Settings = settingsByCode.toSorted((a, b) => a.rank - b.rank);
