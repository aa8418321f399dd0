// Tells where the lines of labelled lists begin a field, and where they only wrap.
import type { Line } from './model.ts';

/** `Present: Ann Holm` and `Absent: Bo Ek` are two fields, however full the first line is, unless it ends within a name or a sentence. */
export function isNextField(first: Line, above: Line, line: Line): boolean {
  const hasLabel = ({ text }: Line): boolean => /^\p{Lu}[\p{L}/-]{2,24}(?: [\p{L}/-]{1,24}){0,2}: \p{Lu}/u.test(text);
  const isWhole = /(?:[,;)]|\p{Lu}\S{0,30} \p{Lu}\S{1,30})$/u.test(above.text.slice(-64));
  return [first, line].every(hasBoldLabel) || ([first, line].every(hasLabel) && isWhole);
}

export function hasBoldLabel({ words, boldLead, text }: Line): boolean {
  return /^\p{Lu}/u.test(text) && words[boldLead - 1]?.word.text.endsWith(':') === true;
}

/** `…, Bo Ek, Ida Marie` above `Lund, Per Dam`: among full names, a lone word ends the name above it. */
export function wrapsName({ text }: Line, next: Line): boolean {
  const isList = /(?:, \p{Lu}[\p{L}-]{1,30} \p{Lu}[\p{L}-]{1,30}){2}$/u.test(text.slice(-130));
  return isList && /^\p{Lu}\p{Ll}{1,30}, \p{Lu}\p{Ll}{1,30} \p{Lu}/u.test(next.text);
}
