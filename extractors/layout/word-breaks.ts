// The marks that break a word at the end of a line, in print and in transcribed handwriting.
//
//   Udstyk-      Levneds=      Forhand¬
//   ning         =midler       ling  ← some writers repeat the mark

const marks = '-=–¬‗⸗‐\u00AD';

/** True where the last word of a line ends in a letter and a mark that can break it. */
export function endsBroken(text: string): boolean {
  return marks.includes(text.slice(-1)) && /[\p{L}\p{M}].$/u.test(text.slice(-3));
}

/** True where a word begins with such a mark and goes on in letters: `=midler`. */
export function repeatsMark(word: string): boolean {
  return marks.includes(word.charAt(0)) && /^.\p{L}/u.test(word);
}
