// Detects and removes the grain of black dots that a photocopier or a bilevel scan makes of a grey area.
import { grain as t } from '../restore-thresholds.ts';
import type { GreyImage } from './grey-image.ts';
import { blurred } from './uneven-ink.ts';

/** Given how often some rows of pixels change between dark and light, and their total length in inches. */
export function isGrainy(changes: number, inches: number): boolean {
  return changes > t.changesPerInch * inches;
}

/** The dots merge into a grey, in which the strokes of letters stay darker. `resolution` is in dpi. */
export function withoutGrain(image: GreyImage, resolution: number): GreyImage {
  const radius = Math.max(1, Math.round(t.blur * resolution));
  return blurred(blurred(image, radius), radius);
}
