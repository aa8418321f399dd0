// Detects a line that ends within a sentence, although it has a full stop or is shorter than its column.
import { lexicons } from '../languages/languages.ts';
import { isProse } from './line-measures.ts';
import { type Line, right } from './model.ts';
import { layoutThresholds as t } from './thresholds.ts';

/** Of all languages, since layout runs before the language is known. */
const leadingWords = new Set(lexicons.flatMap(({ language }) => language.general.leadingWords));

/** A wide line whose last word needs another: `of the`, `Resolution No.`, `Mr.`, `for kr.`, but not `900 kr.` or `Ek: No.` */
export function isUnfinished({ words, text, box, size }: Line): boolean {
  const last = words.at(-1)?.word.text ?? '';
  if (box[2] <= t.justifiedEm * size || !leadingWords.has(last)) return false;
  return !last.endsWith('.') || !/(?:[\d:–-]| \p{Lu}\.|\d \p{Ll}{3,4}\.) \S{1,9}$/u.test(text);
}

/**
 * The right edge (points) at which the text around a line wraps. Prose may be narrower than the headings and tables of
 * its column. Infinity if too few lines show the edge.
 */
export function wrapEdge(lines: readonly Line[], at: number): number {
  const own = lines[at];
  if (!own || own.bold || !isProse(own)) return Infinity;
  const near = lines.slice(Math.max(0, at - t.wrapReach), at + t.wrapReach);
  const isAlike = ({ box, size }: Line): boolean => size === own.size && Math.abs(box[0] - own.box[0]) < t.indentPt;
  const wrapped = near.filter(
    (line, i) => isAlike(line) && isProse(line) && (isUnfinished(line) || /^\p{Ll}{2}/u.test(near[i + 1]?.text ?? '')),
  );
  return wrapped.length < t.wrapSample ? Infinity : Math.max(...[own, ...wrapped].map(({ box }) => right(box)));
}
