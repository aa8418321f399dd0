// Finds the words of a page that an OCR engine has read, and separates their letters from their punctuation.
//
//   (Colloge),   →   before "("   core "Colloge"   after "),"
import type { PageModel, Word } from '#schemas/pages.ts';
import { scanLayer } from '../judgement/scan-layer.ts';

export interface Token {
  readonly word: Word;
  readonly before: string;
  /** From its first letter or digit to its last. */
  readonly core: string;
  readonly after: string;
  /** The core in lowercase. */
  readonly lower: string;
  /** Whether the next token is on another line. */
  readonly endsLine: boolean;
  /** Whether it is one half of a word that is hyphenated at the end of a line. */
  readonly isHalf: boolean;
}

/** Whether the page's text is a hidden layer that another program's OCR made. */
function hasOcrLayer(page: PageModel): boolean {
  const isTranscribed = page.transcription || page.machineTranscription || page.hasTypedCopy;
  // Boxes are estimated where typed lines are stretched over handwriting.
  return page.layerFinding === 'hidden-layer' && !isTranscribed && !page.words.some(({ lineBox }) => lineBox);
}

/** In reading order within each line. Born-digital text and transcriptions have none. */
export function tokensOf(page: PageModel): Token[] {
  if (page.transcription || page.machineTranscription) return [];
  const layer = new Set(hasOcrLayer(page) ? scanLayer(page) : []);
  return tokenised(page.words.filter((word) => word.confidence !== undefined || layer.has(word)));
}

const parts = /^([^\p{L}\p{N}]{0,8})(.{0,60}?)([^\p{L}\p{N}]{0,8})$/u;

function tokenised(words: readonly Word[]): Token[] {
  const endsLine = (at: number): boolean => !isOnLine(words[at], words[at + 1]);
  const isHyphenated = (at: number): boolean => /\p{L}[-‐¬=⸗\u00AD]{1,2}$/u.test(words[at]?.text ?? '') && endsLine(at);
  return words.map((word, at) => {
    const [, before = word.text, core = '', after = ''] = parts.exec(word.text) ?? [];
    const isHalf = isHyphenated(at) || isHyphenated(at - 1);
    return { word, before, core, after, lower: core.toLowerCase(), endsLine: endsLine(at), isHalf };
  });
}

function isOnLine(word: Word | undefined, next: Word | undefined): boolean {
  if (!word || !next) return false;
  return next.box[0] > word.box[0] && Math.abs(next.baseline - word.baseline) < Math.max(word.box[3], next.box[3]);
}

export const isLetters = (text: string): boolean => /^\p{L}{1,60}$/u.test(text);
export const isLowercase = (text: string): boolean => /^\p{Ll}{1,60}$/u.test(text);
export const hasUsualCase = (text: string): boolean => /^(?:\p{Lu}?\p{Ll}{1,60}|\p{Lu}{2,60})$/u.test(text);
