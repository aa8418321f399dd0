// Parses CSS colours, lengths and lists.
import { calc } from '@csstools/css-calc';
import { color, serializeRGB } from '@csstools/css-color-parser';
import { parseComponentValue } from '@csstools/css-parser-algorithms';
import { tokenize } from '@csstools/css-tokenizer';
import { list } from 'postcss';

/** Channels from 0 to 255, and an opacity from 0 to 1. */
export type Colour = readonly [red: number, green: number, blue: number, alpha: number];

/** The window in which a page is judged, and its default font size, in pixels. */
export const screen = { width: 1280, height: 800, font: 16 } as const;

/** Characters. No longer value is parsed, because that takes more than linear time. */
export const longestValue = 2000;

export const partsOf = (value = ''): string[] => list.split(value, [' ', ',', '/'], false);

/** `blur(2px)` gives `blur` and its arguments. */
export function callOf(part: string): [name: string, parts: string[]] {
  const open = part.indexOf('(');
  return open < 0 ? [part, []] : [part.slice(0, open), partsOf(part.slice(open + 1, -1))];
}

export const unescaped = (text: string): string =>
  text.replace(/\\(?:([\da-f]{1,6}) ?|(.))/gi, (_, hex?: string, plain?: string) =>
    hex ? String.fromCodePoint(Math.min(Number.parseInt(hex, 16), 0x10ffff)) : (plain ?? ''),
  );

export function colourOf(value: string, current: Colour = [0, 0, 0, 1]): Colour | undefined {
  const css = value
    .replaceAll('currentcolor', `rgba(${current.join()})`)
    .replace(/^(?:window|canvas|field|button)text$/, 'black')
    .replace(/^(?:window|canvas|field|buttonface)$/, 'white');
  const [name, [light = '']] = callOf(css);
  if (name === 'light-dark') return colourOf(light, current);
  try {
    const node = parseComponentValue(tokenize({ css }));
    const data = node && color(node);
    if (!data) return undefined;
    const [red = 0, green = 0, blue = 0, alpha = 1] = callOf(serializeRGB(data).toString())[1].map(Number);
    return [red, green, blue, alpha];
  } catch {
    return undefined;
  }
}

/** The opaque colour that results from painting one over another. */
export function over(top: Colour, below: Colour, opacity = 1): Colour {
  const mixed = (i: 0 | 1 | 2): number => Math.round(below[i] + (top[i] - below[i]) * top[3] * opacity);
  return [mixed(0), mixed(1), mixed(2), 1];
}

export const hexOf = ([red, green, blue]: Colour): string =>
  `#${((red << 16) | (green << 8) | blue).toString(16).padStart(6, '0')}`;

const [vw, vh] = [screen.width / 100, screen.height / 100];
const absolute = { px: 1, pt: 4 / 3, pc: 16, in: 96, cm: 37.8, mm: 3.78, q: 0.945, rem: screen.font };
const pixelUnits = new Map(Object.entries({ ...absolute, vw, vh, vmax: vw, vmin: vh }));
const fontUnits = new Map(Object.entries({ em: 1, ex: 0.5, ch: 0.5, cap: 0.7, lh: 1.2 }));

/** Given the size of the font and of 100%. What is no length gives NaN, for which every comparison is false. */
export function pixels(value: string | undefined, font: number, whole: number): number {
  if (!value) return Number.NaN;
  const plain = value.replace(/([\d.]{1,20}(?:e-?\d{1,3})?)(%|[a-z]{1,5}\b)/g, (_, number: string, unit: string) => {
    const fixed = unit === '%' ? whole / 100 : pixelUnits.get(unit.replace(/^[dsl]v|^cq/, 'v'));
    return String(Number(number) && Number(number) * (fixed ?? font * (fontUnits.get(unit) ?? Number.NaN)));
  });
  try {
    return Number(plain.includes('(') ? calc(plain) : plain);
  } catch {
    return Number.NaN;
  }
}

/** A number or a percentage. */
export const factorOf = (value = '1'): number => pixels(value, Number.NaN, 1);
