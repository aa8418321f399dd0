import { lexicons } from '#extractors/languages/languages.ts';
import type { Lexicon } from '#extractors/languages/lexicon.ts';

export type Code = 'da' | 'en' | 'no' | 'sv' | 'de' | 'fi' | 'fr' | 'nl' | 'es' | 'pt';

export function lexiconOf(code: Code): Lexicon {
  const lexicon = lexicons.find(({ language }) => language.code === code);
  if (!lexicon) throw new Error(`no language ${code}`);
  return lexicon;
}
