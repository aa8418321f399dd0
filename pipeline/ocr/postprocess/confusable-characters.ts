// Corrects characters that OCR confuses, where the context allows only one of them.
//
//    2 against, O abstained      a capital alone within a sentence, before a lowercase letter: zero
//    For: 3  Against: O          after a colon, in a line where a number is after another: zero
//    39 $ Budget                 at the head of a line, between a number and a title: a section sign
//    LÖffler, kØbe               within a lowercase word: the small letter, which has the same shape
//    Oktober‘ 1978               an opening quotation mark after a word, in a line without a low one: a speck
import type { HocrLine, HocrWord } from '../engine/hocr.ts';

const innerCapital = /(?<=^\p{Lu}|\p{Ll})[ÖÜØ](?=\p{Ll}{2})/u;

export function fixConfusables(line: HocrLine): HocrLine {
  if (!line.words.some(({ text }) => text === 'O' || text === '$' || text.endsWith('‘') || innerCapital.test(text)))
    return line;
  return { ...line, words: line.words.map((word, at) => ({ ...word, text: correctedText(line.words, word, at) })) };
}

function correctedText(words: readonly HocrWord[], { text }: HocrWord, at: number): string {
  const [before = '', after = ''] = [words[at - 1]?.text, words[at + 1]?.text];
  if (text === 'O' && /[\p{Ll}\d][,;:]?$/u.test(before) && /^\p{Ll}/u.test(after)) return '0';
  if (text === 'O' && before.endsWith(':') && hasCount(words)) return '0';
  if (text === '$' && at === 1 && /^\d{1,4}$/u.test(before) && /^\p{Lu}/u.test(after)) return '§';
  if (/\p{L}‘$/u.test(text) && !words.some((word) => /^[‚,]\p{L}/u.test(word.text))) return text.slice(0, -1);
  return text.replace(innerCapital, (capital) => capital.toLowerCase());
}

function hasCount(words: readonly HocrWord[]): boolean {
  return words.some(({ text }, at) => text.endsWith(':') && /^\d{1,3}[,;]?$/u.test(words[at + 1]?.text ?? ''));
}
