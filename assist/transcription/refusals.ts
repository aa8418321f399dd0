// Tells from an answer and the ink of its page whether the model invented, repeated or left out text.
import type { PageInk } from '#pipeline/public/pdf-writer/messages.ts';
import type { PageAnswer } from './prompt.ts';

export const failureReasons = {
  truncated: 'the answer was cut off. Raise max_completion_tokens with --model-parameters',
  refused: 'the model declined to read it',
  invalid: 'the answer does not have the requested form',
} as const;

/** Beyond any page. They also bound the work of placing lines. */
const limits = { lines: 600, lineLength: 500 } as const;
/** The counts of lines may differ by this factor, and by so many lines more. */
const tolerance = { factor: 1.5, lines: 3 } as const;
/** In line spacings. A shorter run of ink may be a stain or the edge of the facing page. */
const sureLength = 4;
/** Characters per line spacing of ink. Handwriting has about two, and double-spaced print up to six. */
const maxDensity = 10;
/** Minutes repeat short lines such as "Approved", and formulas, but not passages of this length back to back. */
const loop = { characters: 120, times: 3, words: 8 } as const;

/** Shares of the image. Short marks so near its edge are clips, the facing page, or a page number of a few digits. */
const edge = { width: 0.06, length: 0.15, digits: 5 } as const;

type Extent = Readonly<Record<'left' | 'right' | 'y', number>>;

const isInside = (share: number): boolean => Math.min(share, 1 - share) > edge.width;
const extentOf = (points: PageInk['lines'][number]): Extent => ({
  left: points[0]?.[0] ?? 0,
  right: points.at(-1)?.[0] ?? 0,
  y: points[0]?.[1] ?? 0,
});

/** Why the answer cannot be trusted, or null. */
export function refusalOf({ regions }: PageAnswer, ink: PageInk): string | null {
  const texts = regions.flatMap(({ lines }) => lines.map(({ text }) => text));
  const written = ink.lines
    .map(extentOf)
    .filter(
      ({ left, right, y }) =>
        (isInside((left + right) / 2 / ink.width) && isInside(y / ink.height)) ||
        right - left > edge.length * ink.width,
    );
  const lengths = written.map(({ left, right }) => (right - left) / ink.spacing);
  if (
    written.length === 0 &&
    regions.every(({ kind }) => kind === 'page-number') &&
    texts.join('').length <= edge.digits
  )
    return null;
  if (written.length === 0) return 'the answer has text, but the page seems blank';
  if (texts.length > limits.lines || texts.some(({ length }) => length > limits.lineLength))
    return 'the answer has more text than a page or line can hold';
  const sure = lengths.filter((length) => length >= sureLength).length;
  if (repeatsItself(texts)) return 'the answer repeats itself';
  const exceeds = (one: number, other: number): boolean => one > tolerance.factor * other + tolerance.lines;
  const most = written.reduce((sum, line) => sum + columnsOn(line, regions, ink), 0);
  const found = exceeds(texts.length, most) ? most : exceeds(sure, texts.length) ? sure : null;
  if (found !== null) return `the answer has ${texts.length} lines, but the page has about ${found}`;
  const room = maxDensity * lengths.reduce((sum, length) => sum + length, 0);
  return texts.join('').length > room ? 'the answer has far more text than the page has ink' : null;
}

/** Columns with a narrow gap between them give one line of ink. */
function columnsOn({ left, right, y }: Extent, regions: PageAnswer['regions'], ink: PageInk): number {
  let [count, end] = [0, left];
  for (const region of regions.toSorted((one, other) => one.right - other.right)) {
    const middle = ((region.left + region.right) * ink.width) / 2000;
    const isLevel = region.lines.some((line) => Math.abs((line.y * ink.height) / 1000 - y) < ink.spacing);
    if (isLevel && end < middle && middle < right) [count, end] = [count + 1, (region.right * ink.width) / 1000];
  }
  return Math.max(1, count);
}

function repeatsItself(texts: readonly string[]): boolean {
  // A column of decisions may say the same many times. The count of lines checks those.
  const long = texts.map((text) => text.match(/[\p{L}\p{N}]+/gu) ?? []).filter(({ length }) => length > 3);
  const words = long.flat();
  for (let period = 1; 2 * period <= Math.min(words.length, 2_000); period += 1) {
    let [run, characters] = [0, 0];
    for (let at = period; at < words.length; at += 1) {
      const word = words[at] ?? '';
      const isSame = word === words[at - period];
      run = isSame ? run + 1 : 0;
      characters = isSame ? characters + word.length + 1 : 0;
      if (run >= (period > loop.words ? 1 : loop.times) * period && characters >= loop.characters) return true;
    }
  }
  return false;
}
