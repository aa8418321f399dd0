// Marks the words of a decision that stop before their sentence does. The record has them as printed.
import type { Decision, Item } from './record.ts';

/** Characters of the last words by which a quote's end is found in its section. */
const maxEndChars = 200;

/** With an ellipsis after its text and after its operative text, where they are cut. */
export function withCutsMarked(decision: Decision, { sections }: Pick<Item, 'sections'>): Decision {
  const marked = <Quote extends { text: string }>(quote: Quote): Quote =>
    isCut(quote.text, sections) ? { ...quote, text: `${quote.text} …` } : quote;
  const operative = decision.operative?.map((part, i, all) => (i === all.length - 1 ? marked(part) : part));
  return { ...marked(decision), ...(operative && { operative }) };
}

/** It stops before its sentence does, or before the list that it announces. */
function isCut(text: string, sections: Item['sections']): boolean {
  if (text === '' || /[.!?…][)"'’”»]?$/.test(text)) return false;
  if (/[:,;]$/.test(text)) return true;
  const end = new RegExp(
    `${text.slice(-maxEndChars).split(/\s/).slice(-4).map(RegExp.escape).join('\\s')}(.{0,3})`,
    'gsu',
  );
  const rests = sections.flatMap((section) => Array.from(section.text.matchAll(end), ([, rest = '']) => rest));
  return rests.length > 0 && rests.every((rest) => /^(?:[,;: \t]|\n\p{Ll}{2})/u.test(rest));
}
