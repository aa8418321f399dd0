// Converts the 8-bit or 16-bit grey, RGB and CMYK samples of a TIFF page to RGBA.

export interface SampleLayout {
  readonly pixels: number;
  /** Little-endian if 16. */
  readonly bits: 8 | 16;
  /** Per pixel, including extra ones. */
  readonly samples: number;
  /** Per pixel: 1 for grey, 3 for RGB, 4 for CMYK. */
  readonly colours: number;
  /** Grey in which 0 is white. */
  readonly isInverted: boolean;
  /** The ExtraSamples tag: 0 for unspecified data, 1 or 2 for alpha. */
  readonly extra: readonly number[];
}

export function rgbaOf(data: Uint8Array, layout: SampleLayout): Uint8Array {
  const { pixels, bits, samples, colours, isInverted } = layout;
  const bytes = bits / 8;
  const sample = (pixel: number, index: number): number => data[(pixel * samples + index + 1) * bytes - 1] ?? 0;
  const alpha = alphaIndex(layout, sample);
  const rgba = new Uint8Array(4 * pixels);
  for (let pixel = 0; pixel < pixels; pixel += 1) {
    const light = colours === 4 ? (255 - sample(pixel, 3)) * (1 / 255) : 1;
    for (let channel = 0; channel < 3; channel += 1) {
      const value = sample(pixel, colours === 1 ? 0 : channel);
      rgba[4 * pixel + channel] = colours === 4 || isInverted ? (255 - value) * light + 0.5 : value;
    }
    rgba[4 * pixel + 3] = alpha === null ? 255 : sample(pixel, alpha);
  }
  return rgba;
}

/** An extra sample without a tag is alpha, unless that would hide the whole page. */
function alphaIndex(
  { pixels, samples, colours, extra }: SampleLayout,
  sample: (pixel: number, index: number) => number,
): number | null {
  const index = colours + (extra.length === 0 ? 0 : extra.findIndex((kind) => kind !== 0));
  if (index < colours || index >= samples) return null;
  for (let pixel = 0; pixel < pixels; pixel += 1) if (sample(pixel, index) !== 0) return index;
  return extra.length === 0 ? null : index;
}
