// Finds the edge of correction tape between two letters. On tinted paper it fills the space, and a short covered word
// would go unnoticed as a part of its neighbour.
import { isFaint } from '#pipeline/readers/ocr/covers/tape.ts';
import { unreadPlaces } from '#pipeline/readers/ocr/covers/thresholds.ts';
import { traceIn } from '#pipeline/readers/ocr/covers/traces.ts';
import { type GreyImage, white } from '#pipeline/readers/ocr/preprocess/grey-image.ts';
import { type ReadCharacter, sureSpace } from './recognition.ts';

/** The model's position of such a letter can lie in the space beside it, so it is measured at its stem. */
const narrow = /[ijlI1]/u;
/** In letter widths: how far a wide letter reaches to each side of its position. */
const letterReach = 0.5;

const stem = {
  /** Of the strip's height: the rows that every stem crosses, and the distance to the paper beside it. */
  band: [0.42, 0.64],
  reach: 0.09,
  /** Of 255: it is darker than both sides by more than the noise of a JPEG. The edge of tape has one lighter side. */
  depth: 10,
  /** In letter widths: how far it usually lies left of the position, and the least distance from the letter before it. */
  offset: 0.4,
  clearance: 0.25,
  /** In letter widths: a stem that is further from where it is expected belongs to another letter. */
  furthest: 1.5,
} as const;

export interface TapedCharacter extends ReadCharacter {
  /** `edge` if only one of it and the letter before it is a trace, and `covered` if both are. */
  readonly tape: 'edge' | 'covered' | null;
}

interface MeasuredCharacter {
  readonly character: ReadCharacter;
  readonly column: number;
  readonly contrast: number;
}

/** A covered letter is also moved to its own ink, so that its word's box does not take in the next word. */
export function withTape(characters: readonly ReadCharacter[], pitch: number, strip: GreyImage): TapedCharacter[] {
  const measured = measure(characters, pitch, strip);
  const strongest = Math.max(...measured.map(({ contrast }) => contrast));
  const isTrace = (contrast: number, beside: number): boolean =>
    contrast >= unreadPlaces.trace.least && isFaint(contrast, beside);
  const tapeBetween = (last: MeasuredCharacter, next: MeasuredCharacter): TapedCharacter['tape'] => {
    const pair = last.character.text + next.character.text;
    if (!/^[\p{L}\p{N}]+$/u.test(pair)) return null;
    if ([last, next].every(({ contrast }) => isTrace(contrast, strongest))) return 'covered';
    const hasRoom = next.character.x - last.character.x > pitch || narrow.test(pair);
    return hasRoom && (isTrace(last.contrast, next.contrast) || isTrace(next.contrast, last.contrast)) ? 'edge' : null;
  };
  return measured.map((each, at) => {
    const last = measured[at - 1];
    const x = isTrace(each.contrast, strongest) ? each.column : each.character.x;
    return { ...each.character, x, tape: last ? tapeBetween(last, each) : null };
  });
}

function measure(characters: readonly ReadCharacter[], pitch: number, strip: GreyImage): MeasuredCharacter[] {
  const stemReach = Math.max(2, Math.round(stem.reach * strip.height));
  const stems = stemsIn(strip, stemReach);
  const measured: MeasuredCharacter[] = [];
  for (const [at, character] of characters.entries()) {
    const around = { last: measured.at(-1), next: characters[at + 1] };
    const own = narrow.test(character.text) ? stemOf(character, around, stems, pitch) : undefined;
    const [column, reach] = own === undefined ? [character.x, letterReach * pitch] : [own, stemReach];
    const { most } = traceIn(strip, [Math.round(column - reach), 0, Math.round(column + reach), strip.height]);
    measured.push({ character, column, contrast: most });
  }
  return measured;
}

/** The stem that is nearest to where it is expected. */
function stemOf(
  { x, spaceBefore }: ReadCharacter,
  { last, next }: { last: MeasuredCharacter | undefined; next: ReadCharacter | undefined },
  stems: readonly number[],
  pitch: number,
): number | undefined {
  const followsStem = last !== undefined && narrow.test(last.character.text);
  const least = last ? last.column + stem.clearance * pitch : 0;
  // If a space is likelier before it than after it, it may begin the next word.
  const continuesWord = spaceBefore < Math.min(sureSpace, next?.spaceBefore ?? 1);
  const furthest = followsStem && continuesWord ? last.column + pitch : x;
  const expected = Math.min(x - stem.offset * pitch, furthest);
  const distance = (column: number): number => Math.abs(column - expected);
  return stems
    .filter((column) => column >= least && distance(column) <= stem.furthest * pitch)
    .sort((one, other) => distance(one) - distance(other))[0];
}

/** The middle column of each upright stroke. */
function stemsIn({ width, height, pixels }: GreyImage, reach: number): number[] {
  const [top, bottom] = [Math.round(stem.band[0] * height), Math.ceil(stem.band[1] * height)];
  const greys = Array.from({ length: width }, (_, x) => {
    let sum = 0;
    for (let y = top; y < bottom; y += 1) sum += pixels[y * width + x] ?? white;
    return sum / (bottom - top);
  });
  return greys.flatMap((grey, x) => {
    if (grey > (greys[x - 1] ?? 0) || grey >= (greys[x + 1] ?? 0)) return [];
    const sides = [greys.slice(Math.max(0, x - reach), x), greys.slice(x + 1, x + 1 + reach)];
    return sides.every((side) => Math.max(...side) - grey >= stem.depth) ? x : [];
  });
}
