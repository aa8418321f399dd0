// Prepares a layout for the rules and the tagger: detects its language, and corrects old spelling and OCR errors.
import { detectLanguage } from '../languages/detection.ts';
import { fallbackLexicon, lexicons } from '../languages/languages.ts';
import type { Lexicon } from '../languages/lexicon.ts';
import { withModernSpelling } from '../languages/old-spelling.ts';
import type { Layout } from '../layout/model.ts';
import { fixOcrErrors } from '../layout/ocr-correction.ts';
import { ownLanguageEnd } from '../layout/own-language.ts';
import { fold } from '../text/folding.ts';
import { withoutEnclosedMinutes } from './document/agenda-packet.ts';
import type { Segmented } from './model.ts';

export type PreparedText = Pick<Segmented, 'layout' | 'folded' | 'lexicon' | 'language' | 'isSaidMinutes'>;

interface Options {
  readonly isSaidMinutes?: boolean | undefined;
  /** The only language to read it in. */
  readonly lexicon?: Lexicon;
}

export function prepareText(whole: Layout, { isSaidMinutes = false, lexicon: given }: Options = {}): PreparedText {
  const [known, fallback] = given ? [[given], given] : [lexicons, fallbackLexicon];
  const layout = isSaidMinutes ? whole : withoutEnclosedMinutes(whole);
  const uncorrected = fold(layout.text);
  const detected = detectLanguage(
    uncorrected.slice(0, ownLanguageEnd(layout)),
    known,
    layout.info.typeset?.language,
  )?.lexicon;
  const lexicon = detected ?? fallback;
  const folded = fixOcrErrors(layout, withModernSpelling(uncorrected, lexicon), lexicon);
  return {
    layout,
    folded,
    lexicon,
    language: detected?.language.code ?? 'und',
    ...(isSaidMinutes && { isSaidMinutes }),
  };
}
