// Turns a negative, such as a frame of microfilm, into dark letters on light paper.
import { negatives as t } from '../restore-thresholds.ts';
import { cropped, type GreyImage, white, withGreys } from './grey-image.ts';
import { darkest } from './morphology.ts';
import { quantileOf } from './shaded-areas.ts';

/** In a negative, what is light is thin. On a dark desk or a blacked-out page, it is paper. `resolution` is in dpi. */
export function positive(image: GreyImage, resolution: number): GreyImage {
  const [x, y] = [Math.round(t.border * image.width), Math.round(t.border * image.height)];
  const inner = cropped(image, [x, y, image.width - x, image.height - y], 0);
  const sampleOf = ({ pixels }: GreyImage): Uint8Array =>
    new Uint8Array(pixels.length / t.sampleStep).map((_, at) => pixels[at * t.sampleStep] ?? white);
  const sample = sampleOf(inner);
  const ground = quantileOf(sample, 0.5);
  if (ground > t.ground) return image;
  const lightIn = (greys: Uint8Array): number => greys.filter((grey) => grey > ground + t.contrast).length;
  const light = lightIn(sample);
  if (light <= Math.max(t.minShare * sample.length, sample.filter((grey) => grey < ground - t.darker).length))
    return image;
  const wide = lightIn(sampleOf(darkest(inner, Math.ceil(t.stroke * resolution))));
  return wide < t.wideShare * light ? withGreys(image, (grey) => white - grey) : image;
}
