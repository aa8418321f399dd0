// Puts raised words on the baseline of their line, where they would otherwise form a row of their own.
//
//                     ᵗʰ
//   on Friday, March 8   at the office      → on Friday, March 8th at the office
import type { PageModel, Word } from '#schemas/pages.ts';
import { sizeOf } from './lines.ts';
import { enclosing, right } from './model.ts';

/** When a word is a superscript. Sizes and distances are shares of the font size of its neighbour. */
const t = {
  /** Characters of the longest: `22nd,` or `1ères`. */
  characters: 7,
  /** Word processors set them in 0.58 to 0.8 of the size; text beside a large number or initial is smaller. */
  leastSize: 0.5,
  mostSize: 0.85,
  /** They are raised by a third to a half; the line above is a whole em away. */
  leastRiseEm: 0.2,
  mostRiseEm: 0.65,
  /** Baselines that differ by less (points) are the same. */
  leastRisePt: 1,
  /** At most a stretched space lies between both, and less than the second where they touch. */
  gapEm: 1,
  touchingEm: 0.15,
  /** Its line is within this many of its own font sizes. The next line of ordinary text is not, which saves the search. */
  reachEm: 1.1,
  /** Words below it that are compared: more than a row has, and a bound on crowded pages. */
  reach: 80,
} as const;

/** Given a page, returns it with its superscripts lowered, and with raised endings joined to the word that they touch. */
export function withSuperscripts(page: PageModel): PageModel {
  // The sizes and baselines of OCR are estimates.
  const words = page.words
    .filter(({ turned, confidence }) => !turned && confidence === undefined)
    .sort((a, b) => a.baseline - b.baseline);
  const changed = new Map<Word, Word | null>();
  let below = 0;
  for (const word of words) {
    if (word.text.length > t.characters || page.styles[word.style]?.footnoteMark) continue;
    while ((words[below]?.baseline ?? Infinity) <= word.baseline + t.leastRisePt) below++;
    const base = baseOf(page, word, words, below);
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
function baseOf(page: PageModel, word: Word, words: readonly Word[], below: number): Word | undefined {
  const foot = word.baseline + t.reachEm * sizeOf(page, word);
  let base: Word | undefined;
  for (let i = below; i < below + t.reach; i++) {
    const other = words[i];
    if (!other || other.baseline > foot) break;
    const em = sizeOf(page, other);
    const [rise, gap] = [(other.baseline - word.baseline) / em, gapBetween(word, other)];
    if (rise < t.leastRiseEm || rise > t.mostRiseEm || other.hidden !== word.hidden || gap >= t.gapEm * em) continue;
    if (gap < -t.touchingEm * em) return undefined;
    if (!base || gap < gapBetween(word, base)) base = other;
  }
  return base;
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
