// The CSS properties that decide what is seen: their valid values and their shorthands.
import { colourOf, partsOf, pixels } from './values.ts';

export const sides = ['top', 'right', 'bottom', 'left'] as const;
const eachSide = (name: string): string[] => sides.map((side) => `${name}-${side}`);

export const cssWideKeyword = /^(?:inherit|initial|unset|revert(?:-layer)?)$/;
const imageFunction = /^[a-z-]{0,30}(?:url|gradient|image-set)\(/;
const sizeKeyword = /^(?:(?:x{1,3}-)?(?:small|large)r?|smaller|medium)$/;

const keywords = new Map(
  Object.entries({
    display:
      /^(?:none|contents|inline|list-item|ruby|-webkit-box|(?:inline[- ]|block )?(?:block|flex|grid|table|flow(?:-root)?)|table-(?:cell|row|caption|column|(?:row|header|footer|column)-group))$/,
    visibility: /^(?:visible|hidden|collapse)$/,
    position: /^(?:static|relative|absolute|fixed|sticky)$/,
    'overflow-x': /^(?:visible|hidden|clip|scroll|auto)$/,
    'overflow-y': /^(?:visible|hidden|clip|scroll|auto)$/,
  }),
);
const colours = ['color', 'text-fill-color', 'background-color'];
const lengths = [
  ...sides,
  ...eachSide('margin'),
  ...eachSide('padding'),
  ...partsOf('width height max-width max-height min-height font-size text-indent letter-spacing'),
];
const others = partsOf(
  'opacity zoom scale translate rotate transform backface-visibility filter backdrop-filter mask-image mix-blend-mode ' +
    'clip clip-path contain content-visibility line-clamp white-space float z-index background-image background-clip ' +
    'box-shadow text-decoration-line text-decoration-thickness text-security font-family mso-hide mso-highlight ' +
    'mso-element animation-name animation-fill-mode content counter-reset counter-set counter-increment',
);
const longhands = new Set([...keywords.keys(), ...colours, ...lengths, ...others]);

type Split = (parts: string[]) => (string | undefined)[];
const box: Split = ([top, right = top, bottom = top, left = right]) => [top, right, bottom, left];
const isLength = (part: string): boolean => !Number.isNaN(pixels(part, 1, 1));
const isFontSize = (part: string): boolean => sizeKeyword.test(part) || (isLength(part) && !Number(part));

/** The longhands of each, and their values if they do not all get the whole value. */
const shorthands = new Map(
  Object.entries<readonly [readonly string[], Split?]>({
    all: [[...longhands]],
    inset: [sides, box],
    margin: [eachSide('margin'), box],
    padding: [eachSide('padding'), box],
    overflow: [['overflow-x', 'overflow-y'], ([x, y = x]) => [x, y]],
    font: [['font-size', 'font-family'], (parts) => [parts.find(isFontSize) ?? 'invalid', parts.at(-1)]],
    background: [
      ['background-color', 'background-image'],
      (parts) => [parts.findLast((part) => colourOf(part)), parts.filter((part) => imageFunction.test(part)).join()],
    ],
    'text-decoration': [
      ['text-decoration-line', 'text-decoration-thickness'],
      (parts) => [parts.join(' '), parts.find(isLength)],
    ],
    animation: [['animation-name', 'animation-fill-mode']],
    mask: [['mask-image']],
  }),
);

/** Without its prefix, and physical instead of logical. */
export const standardName = (name: string): string =>
  name
    .toLowerCase()
    .replace(/^-webkit-|^inset-/, '')
    .replace('inline-size', 'width')
    .replace('block-size', 'height')
    .replace('inline-start', 'left')
    .replace('inline-end', 'right')
    .replace('block-start', 'top')
    .replace('block-end', 'bottom');

/** Empty if the property has no bearing on what is seen. */
export const longhandsOf = (name: string): readonly string[] =>
  shorthands.get(name)?.[0] ?? (longhands.has(name) || name.startsWith('--') ? [name] : []);

/** What a declaration gives one of its longhands. Undefined if that is invalid, so that a browser ignores it. */
export function longhandValue(longhand: string, name: string, declared: string, quirks: boolean): string | undefined {
  const lower = declared.toLowerCase();
  if (cssWideKeyword.test(lower)) return lower;
  if (name === 'content') return declared;
  const [names = [], split] = shorthands.get(name) ?? [];
  const value = split ? split(partsOf(lower))[names.indexOf(longhand)] || 'initial' : lower;
  if (value === 'initial') return value;
  if (colours.includes(longhand)) return [value, quirks ? `#${value}` : ''].find((each) => colourOf(each));
  if (longhand === 'opacity') return isLength(value) ? value : undefined;
  if (!lengths.includes(longhand)) return keywords.get(longhand)?.test(value) === false ? undefined : value;
  const keyword = longhand === 'font-size' ? sizeKeyword : /^(?:auto|none|normal|(?:min|max|fit)-content)$/;
  return keyword.test(value) || (isLength(value) && (quirks || !Number(value))) ? value : undefined;
}
