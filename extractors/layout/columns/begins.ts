// Words → the places at which they begin: where many do, a column or the text has its edge.
import type { Word } from '#schemas/pages.ts';

/** The counts grow for a wider page. */
const usualWidthPt = 850;

export interface Begins {
  /** Places in the order of the words, in steps from the left edge of the page. */
  readonly places: readonly number[];
  /** How many words begin at a place. */
  readonly counts: readonly (number | undefined)[];
}

/** Given words, returns where they begin, in steps of so many points. Asked several times a page: arrays are quicker than maps. */
export function beginsOf(words: readonly Word[], step: number): Begins {
  const places: number[] = [];
  const counts = new Array<number>(Math.ceil(usualWidthPt / step)).fill(0);
  for (const { box } of words) {
    const at = Math.round(box[0] / step);
    const count = counts[at] ?? 0;
    if (count === 0) places.push(at);
    counts[at] = count + 1;
  }
  return { places, counts };
}

/** The places at which, together with the next one, at least so many words begin. */
export function crowded({ places, counts }: Begins, least: number): number[] {
  return places.filter((at) => (counts[at] ?? 0) + (counts[at + 1] ?? 0) >= least);
}
