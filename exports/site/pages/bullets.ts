// Makes the bullets of word processors readable without their fonts. Records keep the characters as they are printed.

/** A symbol font's character has no glyph in a browser. Word's second level is the letter "o" in Courier. */
export function withPlainBullets(lines: readonly string[], language: string): string[] {
  // Without a ticked one, a box at the start of a line is no part of a form.
  const isForm = lines.some((line) => /[☑☒✓✗]/u.test(line));
  // "o" is a word in Portuguese and Spanish, so there it needs a tab, or a list around it.
  const isList = lines.filter((line) => /^[o•\p{Co}]\s/u.test(line)).length > 1;
  const letter = !['pt', 'es'].includes(language) ? /^o\s/u : isList ? /^o(?:\t| (?=\p{Lu}))/u : /^o\t/u;
  return lines.map((line) =>
    line
      .replace(isForm ? /^\p{Co}\s/u : /^(?:[\p{Co}☐□�]\s|\p{Co}(?=\p{Lu}))/u, '• ')
      .replace(letter, '◦ ')
      .replaceAll(/(?<=\s)\p{Co}(?=\s)/gu, '•')
      .replaceAll(/(?<=\s)o(?=\s\p{Lu})/gu, ['pt', 'es', 'sv'].includes(language) ? 'o' : '◦'),
  );
}
