// Puts raised words on the baseline of their line, where they would otherwise form a row of their own.
//
//                     ᵗʰ
//   on Friday, March 8   at the office      → on Friday, March 8th at the office
import type { PageModel, Word } from '../../schemas/pages.ts';
import { sizeOf } from './lines.ts';
import { enclosing, right } from './model.ts';
import { superscriptThresholds as t } from './thresholds.ts';

/** Given a page, returns it with its superscripts lowered, and with raised endings joined to the word that they touch. */
export function withSuperscripts(page: PageModel): PageModel {
  // The sizes and baselines of OCR are estimates.
  const words = page.words
    .filter(({ turned, confidence }) => !turned && confidence === undefined)
    .sort((a, b) => a.baseline - b.baseline);
  const largest = page.styles.reduce((most, { size }) => Math.max(most, size), 0);
  const changed = new Map<Word, Word | null>();
  let below = 0;
  for (const word of words) {
    if (word.text.length > t.characters || page.styles[word.style]?.footnoteMark) continue;
    const em = sizeOf(page, word);
    while ((words[below]?.baseline ?? Infinity) <= word.baseline + t.leastRisePt) below++;
    const foot = word.baseline + t.mostRiseEm * Math.min(largest, em / t.leastSize);
    let end = below;
    while (end < below + t.reach && (words[end]?.baseline ?? Infinity) <= foot) end++;
    const base = end > below ? baseOf(page, word, words.slice(below, end)) : undefined;
    if (!base) continue;
    if (isEnding(page, word, base)) {
      changed.set(base, { ...base, text: base.text + word.text, box: enclosing([base.box, word.box]) });
      changed.set(word, null);
    } else if (isSmaller(page, word, base)) changed.set(word, { ...word, baseline: base.baseline });
  }
  if (changed.size === 0) return page;
  return { ...page, words: page.words.flatMap((word) => (changed.has(word) ? (changed.get(word) ?? []) : word)) };
}

/** The nearest neighbour that a word is raised above; none where text lies right below it. */
function baseOf(page: PageModel, word: Word, lower: readonly Word[]): Word | undefined {
  const near = lower.filter((other) => {
    const em = sizeOf(page, other);
    const rise = (other.baseline - word.baseline) / em;
    const isRaised = rise >= t.leastRiseEm && rise <= t.mostRiseEm;
    return isRaised && other.hidden === word.hidden && gapBetween(word, other) < t.gapEm * em;
  });
  if (near.some((other) => gapBetween(word, other) < -t.touchingEm * sizeOf(page, other))) return undefined;
  return near.sort((a, b) => gapBetween(word, a) - gapBetween(word, b))[0];
}

/** Points between two words; negative where they overlap. */
function gapBetween(a: Word, b: Word): number {
  return Math.max(a.box[0] - right(b.box), b.box[0] - right(a.box));
}

/** `th`, `ère`, `º`: letters that touch a number. Some fonts report them in full size. */
function isEnding(page: PageModel, word: Word, base: Word): boolean {
  const touches = Math.abs(word.box[0] - right(base.box)) < t.touchingEm * sizeOf(page, base);
  return touches && /\d$/u.test(base.text) && /^[\p{L}°]{1,4}[.,;:)]?$/u.test(word.text);
}

function isSmaller(page: PageModel, word: Word, base: Word): boolean {
  const share = sizeOf(page, word) / sizeOf(page, base);
  return share >= t.leastSize && share <= t.mostSize;
}
