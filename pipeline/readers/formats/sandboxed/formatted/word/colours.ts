// Resolves the colours of a Word document to `#rrggbb`: those of text, shading, highlighters, shapes and the theme.

import { childrenOf, type Element, findAll } from '#pipeline/readers/formats/transcriptions/sandboxed/markup.ts';
import { black, colourOf, white } from '#pipeline/readers/pdf/graphics/colour.ts';
import { valueAt } from './elements.ts';
import type { WordPackage } from './package.ts';

/** Gives the colour of the theme that has a name. */
export type Theme = (name: string | undefined) => string | undefined;

/** Those of the highlighter, and some of shapes. */
const named = new Map(
  Object.entries({
    black,
    white,
    windowtext: black,
    window: white,
    red: '#ff0000',
    green: '#00ff00',
    blue: '#0000ff',
    yellow: '#ffff00',
    cyan: '#00ffff',
    magenta: '#ff00ff',
    darkred: '#800000',
    darkgreen: '#008000',
    darkblue: '#000080',
    darkyellow: '#808000',
    darkcyan: '#008080',
    darkmagenta: '#800080',
    darkgray: '#808080',
    lightgray: '#c0c0c0',
  }),
);

/** Undefined for `auto` and `none`. VML writes `#fc0` or `black [3213]`. */
export function plainColour(value = ''): string | undefined {
  const [name = ''] = value.toLowerCase().replace('#', '').split(' ', 1);
  return named.get(name) ?? colourOf(`#${name.length === 3 ? name.replace(/./g, '$&$&') : name}`) ?? undefined;
}

export function themeOf({ theme, settings }: WordPackage): Theme {
  const scheme = childrenOf(findAll(theme, 'clrScheme')[0]);
  const colours = new Map(scheme.map((slot) => [slot.name, drawingColour(slot, () => undefined)]));
  const mapping = new Map(
    Object.entries({
      t1: 'dark1',
      t2: 'dark2',
      bg1: 'light1',
      bg2: 'light2',
      ...findAll(settings, 'clrSchemeMapping')[0]?.attributes,
    }),
  );
  return (name = '') => {
    const slot = mapping.get(name.replace(/^(?:text|tx)/, 't').replace('background', 'bg')) ?? name;
    return colours.get(slot.replace('dark', 'dk').replace('light', 'lt'));
  };
}

/** `share` is that of the first colour. */
export function mixed(one: string, other: string, share: number): string {
  const [first, second] = [one, other].map((colour) => Buffer.from(colour.slice(1), 'hex'));
  const channels = [0, 1, 2].map((i) => Math.round((first?.[i] ?? 0) * share + (second?.[i] ?? 0) * (1 - share)));
  return `#${Buffer.from(Uint8ClampedArray.from(channels)).toString('hex')}`;
}

/** The colour in an attribute. One of the theme overrides it. Undefined if it is automatic. */
export function wordColour(
  element: Element | undefined,
  key: 'val' | 'color' | 'fill',
  theme: Theme,
): string | undefined {
  if (!element) return undefined;
  const { attributes } = element;
  const [name, prefix] = key === 'fill' ? [attributes.themeFill, 'themeFill'] : [attributes.themeColor, 'theme'];
  const base = name && theme(name);
  if (!base) return plainColour(attributes[key]);
  const [tint, shade = 'ff'] = [attributes[`${prefix}Tint`], attributes[`${prefix}Shade`]];
  return mixed(base, tint ? white : black, Number.parseInt(tint ?? shade, 16) / 255);
}

/** The pattern of a `shd` over its fill. Undefined if it is transparent. */
export function shadingOf(shading: Element | undefined, theme: Theme): string | undefined {
  const pattern = shading?.attributes.val ?? '';
  if (!shading || pattern === 'nil') return undefined;
  const fill = wordColour(shading, 'fill', theme);
  const share = pattern === 'solid' ? 1 : Number(/^pct(\d\d?)$/.exec(pattern)?.[1] ?? 0) / 100;
  return share > 0 ? mixed(wordColour(shading, 'color', theme) ?? black, fill ?? white, share) : fill;
}

/** The DrawingML colour in an element such as `solidFill`. Changes of luminance are approximated in RGB. */
export function drawingColour(parent: Element | undefined, theme: Theme): string | undefined {
  const colour = childrenOf(parent).find(({ name }) => name.endsWith('Clr'));
  const { val, lastClr = val } = colour?.attributes ?? {};
  const base = colour?.name === 'schemeClr' ? theme(val) : plainColour(lastClr);
  return base && mixed(base, valueAt(colour, 'lumOff') ? white : black, shareOf(valueAt(colour, 'lumMod') ?? '100%'));
}

/** A DrawingML percentage, as 0..1. */
export const shareOf = (value: string): number => Number.parseFloat(value) / (value.endsWith('%') ? 100 : 100_000);
