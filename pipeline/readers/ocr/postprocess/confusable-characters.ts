// Corrects characters that OCR confuses, where the context allows only one of them.
//
//    2 against, O abstained      a capital alone within a sentence, before a lowercase letter: zero
//    For: 3  Against: O          after a colon, in a line where a number is after another: zero
//    39 $ Budget                 at the head of a line, between a number and a title: a section sign
//    LÖffler, kØbe               within a lowercase word: the small letter, which has the same shape
//    Oktober‘ 1978               an opening quotation mark after a word, in a line without a low one: a speck
//    l0th, $4l5                  in a number: the digit, for which a typewriter has the same key
//    K1. 15.00                   before a time: the Nordic abbreviation
import type { HocrLine, HocrWord } from '../engine/hocr.ts';

const innerCapital = /(?<=^\p{Lu}|\p{Ll})[ÖÜØ](?=\p{Ll}{2})/u;

export function fixConfusables(line: HocrLine, page: readonly HocrLine[] = []): HocrLine {
  const hasLetterList = page.some(({ words }) => /^[km]\.$/u.test(words[0]?.text ?? ''));
  return {
    ...line,
    words: line.words.map((word, at) => ({ ...word, text: correctedText(line.words, word, at, hasLetterList) })),
  };
}

function correctedText(words: readonly HocrWord[], { text }: HocrWord, at: number, hasLetterList: boolean): string {
  const [before = '', after = ''] = [words[at - 1]?.text, words[at + 1]?.text];
  if (text === 'O' && /[\p{Ll}\d][,;:]?$/u.test(before) && /^\p{Ll}/u.test(after)) return '0';
  if (text === 'O' && before.endsWith(':') && hasCount(words)) return '0';
  if (text === 'l.' && at === 0 && /^\p{Lu}/u.test(after) && !hasLetterList) return '1.';
  if (/^[Kk][1I]\.$/u.test(text) && /^\d/u.test(after)) return `${text[0]}l.`;
  if (text === '$' && at === 1 && /^\d{1,4}$/u.test(before) && /^\p{Lu}/u.test(after)) return '§';
  if (/\p{L}‘$/u.test(text) && !words.some((word) => /^[‚,]\p{L}/u.test(word.text))) return text.slice(0, -1);
  if (/^[^\p{L}]{0,20}l[l\d]{0,3}\d|^[$£€][\d.,]{0,20}l|^\d{3}l[.,]?$|^[123]l(?:[.,]|th|st)/u.test(text))
    return text.replace(/(?<![^\P{L}l])l(?![^\P{L}l])/gu, '1');
  return text.replace(innerCapital, (capital) => capital.toLowerCase());
}

function hasCount(words: readonly HocrWord[]): boolean {
  return words.some(({ text }, at) => text.endsWith(':') && /^\d{1,3}[,;]?$/u.test(words[at + 1]?.text ?? ''));
}
