// Works out from an element's style and its parent's paint how its text is drawn, and whether it can be seen.

import { sight } from '#pipeline/readers/pdf/thresholds.ts';
import type { OmissionReason } from '#schemas/pages.ts';
import { omissionOf } from '../visibility.ts';
import type { Style } from './cascade.ts';
import { capacityOf, coverOf, isOutOfFlow, placeOf, scaleOf, shiftOf } from './geometry.ts';
import { type Colour, callOf, colourOf, factorOf, hexOf, over, partsOf, pixels, screen } from './values.ts';

export interface Paint {
  readonly colour: Colour;
  /** `-webkit-text-fill-color`, which overrides the colour. */
  readonly fill?: string | undefined;
  /** Opaque. A gradient has several. */
  readonly backgrounds: readonly Colour[];
  readonly isOnImage?: boolean | undefined;
  readonly opacity: number;
  /** In pixels. */
  readonly font: number;
  readonly rootFont?: number;
  readonly x: number;
  readonly scale: number;
  readonly family?: string | undefined;
  readonly visibility: string;
  /** The characters that its box can show. */
  readonly capacity: number;
  readonly cover?: 'all' | 'part' | null;
  /** Why nothing within its box is seen. */
  readonly boxHidden?: OmissionReason | null;
  /** Why its own text is not seen. */
  readonly textHidden?: OmissionReason | null;
}

const canvas: Paint = {
  colour: [0, 0, 0, 1],
  backgrounds: [[255, 255, 255, 1]],
  opacity: 1,
  font: screen.font,
  x: 0,
  scale: 1,
  visibility: 'visible',
  capacity: Number.POSITIVE_INFINITY,
};

const pointsPerPixel = 0.75;
const maxBackgrounds = 16;

const paints = new WeakMap<Style, Paint>();

export function paintOf(style: Style): Paint {
  return paints.getOrInsertComputed(style, () => paintWithin(style, style.parent ? paintOf(style.parent) : canvas));
}

function paintWithin({ values, parent }: Style, outer: Paint): Paint {
  const colour = (values.color && colourOf(values.color, outer.colour)) || outer.colour;
  const size = fontSizeOf(values['font-size'], outer);
  const own = backgroundsOf(values, colour);
  const isOpaque = own.length > 0 && own.every((each) => each[3] >= sight.opaque);
  const isInText = values['background-clip'] === 'text' && own.length > 0;
  const painted = own.flatMap((top) =>
    outer.backgrounds.slice(0, isOpaque ? 1 : undefined).map((below) => over(top, below)),
  );
  const filters = partsOf(values.filter).map(callOf);
  const opacities = [values.opacity, ...filters.flatMap(([name, parts]) => (name === 'opacity' ? parts : []))];
  const isBlockified = isOutOfFlow(values) || values.float || /flex|grid/.test(parent?.values.display ?? '');
  const [x, y] = shiftOf(values, size);
  const paint: Paint = {
    colour,
    fill: isInText ? `rgba(${own[0]})` : (values['text-fill-color'] ?? outer.fill),
    backgrounds: own.length > 0 && !isInText ? painted.slice(0, maxBackgrounds) : outer.backgrounds,
    isOnImage: values['background-image']?.includes('url(') || (outer.isOnImage && !isOpaque),
    opacity: opacities.reduce((product, each) => product * Math.min(1, factorOf(each)), outer.opacity),
    font: size,
    rootFont: outer.rootFont ?? size,
    x: outer.x + x,
    scale: outer.scale * scaleOf(values),
    family: values['font-family'] ?? outer.family,
    visibility: values.visibility ?? outer.visibility,
    capacity: capacityOf(
      values,
      size || screen.font,
      Boolean(isBlockified) || !/^(?:inline$|table)/.test(values.display ?? 'inline'),
    ),
  };
  const covers = (isOpaque || values['backdrop-filter']?.includes('blur')) && paint.opacity >= sight.opaque;
  return {
    ...paint,
    cover: covers && paint.visibility === 'visible' ? coverOf(values, size) : null,
    boxHidden: boxOmission(values, paint) ?? placeOf(values, size, paint.x, y) ?? effectOmission(values, paint),
    textHidden: textOmission(paint),
  };
}

function fontSizeOf(value: string | undefined, { font, rootFont = screen.font }: Paint): number {
  if (value === undefined || value === 'larger') return font;
  if (value === 'smaller') return font / 1.2;
  const size = pixels(value, font, font) * (value.endsWith('rem') ? rootFont / screen.font : 1);
  return Number.isNaN(size) ? screen.font : size;
}

/** The colours of the topmost layer behind the text. */
function backgroundsOf(values: Style['values'], current: Colour): Colour[] {
  const shadow = partsOf(values['box-shadow']);
  const isFilled = shadow.includes('inset') && shadow.some((part) => pixels(part, screen.font, 0) >= screen.font / 2);
  const [inset = [], stops = [], plain = []] = [
    isFilled ? shadow : [],
    partsOf(values['background-image']).flatMap((image) => callOf(image)[1]),
    partsOf(values['background-color'] ?? values['mso-highlight']),
  ].map((parts) => parts.map((part) => colourOf(part, current)).filter((colour) => colour !== undefined));
  const top = inset.length > 0 ? inset : stops;
  const [base] = plain;
  if (top.length === 0 || !base?.[3]) return top.length > 0 ? top : plain;
  return base[3] >= sight.opaque ? top.map((colour) => over(colour, base)) : [...top, base];
}

function boxOmission(values: Style['values'], { opacity, capacity, font }: Paint): OmissionReason | null {
  const isRemoved = /^(?:none|table-column)/.test(values.display ?? '') || values['content-visibility'] === 'hidden';
  if (isRemoved || values['mso-hide'] === 'all' || opacity < sight.transparent || capacity === 0) return 'invisible';
  if (values['text-decoration-line']?.includes('line-through')) return 'struck';
  const isBlurred = partsOf(values.filter)
    .map(callOf)
    .some(([name, [radius]]) => name === 'blur' && pixels(radius, font, 0) >= font / 10);
  return isBlurred || (values['text-security'] ?? 'none') !== 'none' ? 'redacted' : null;
}

/** Effects whose result only a rendering would show. */
function effectOmission(values: Style['values'], { scale, font, family = '' }: Paint): 'unknown' | null {
  const isFiltered = partsOf(values.filter)
    .map(callOf)
    .some(([name, [amount]]) => {
      if (name === 'invert') return factorOf(amount) !== 0;
      return name === 'url' || (/^(?:brightness|contrast)$/.test(name) && Math.abs(factorOf(amount) - 1) > 0.5);
    });
  const effects = [
    isFiltered,
    Number.isNaN(scale),
    (values['mask-image'] ?? 'none') !== 'none',
    values.content?.startsWith('url('),
    !/^(?:normal|multiply|darken)$/.test(values['mix-blend-mode'] ?? 'normal'),
    isOutOfFlow(values) && Number(values['z-index']) < 0,
    pixels(values['letter-spacing'], font, font) < -0.35 * font,
    pixels(values['text-decoration-thickness'], font, font) > font / 2,
    /^["']?(?:redacted|blokk|adobe ?blank|flow (?:block|circular|rounded))/.test(family),
  ];
  return effects.some(Boolean) ? 'unknown' : null;
}

function textOmission(paint: Paint): OmissionReason | null {
  const ink = (paint.fill && colourOf(paint.fill, paint.colour)) || paint.colour;
  if (paint.visibility !== 'visible' || ink[3] * paint.opacity < sight.transparent) return 'invisible';
  const size = paint.font * paint.scale * pointsPerPixel;
  const reasons = paint.backgrounds.map((below) =>
    omissionOf({ size, colour: hexOf(over(ink, below, paint.opacity)), background: hexOf(below) }),
  );
  const reason = reasons.find(Boolean) ?? null;
  return reason && reason !== 'tiny' && (paint.isOnImage || reasons.includes(null)) ? 'unknown' : reason;
}
