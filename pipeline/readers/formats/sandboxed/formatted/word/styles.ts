// Resolves the style hierarchy of a Word document (ECMA-376, 17.7) to the appearance of a run.

import {
  childrenOf,
  type Element,
  findAll,
  textOf,
} from '#pipeline/readers/formats/transcriptions/sandboxed/markup.ts';
import { black, isDark } from '#pipeline/readers/pdf/graphics/colour.ts';
import { sight } from '#pipeline/readers/pdf/thresholds.ts';
import type { Appearance } from '../visibility.ts';
import { drawingColour, plainColour, shadingOf, shareOf, type Theme, wordColour } from './colours.ts';
import { at, byId, type Chain, isOn, isTrue, points, setting, valueAt } from './elements.ts';

/** Styles are based on one another, and may form a circle. */
const maxStyleDepth = 100;
/** In points, where nothing sets it. */
const defaultSize = 10;

export interface Styles {
  /** A style and those that it is based on. Without one, the default style of `type`, if that is given. */
  chain(id: string | undefined, type?: 'paragraph' | 'character' | 'table'): Element[];
  readonly defaults: Chain;
}

export function stylesOf(part: Element | undefined): Styles {
  const styles = byId(part, 'style', 'styleId');
  const usual = new Map(
    [...styles.values()]
      .filter(({ attributes }) => isTrue(attributes.default))
      .map((style) => [style.attributes.type, style]),
  );
  return {
    defaults: findAll(part, ({ name }) => name === 'rPrDefault' || name === 'pPrDefault'),
    chain(id, type) {
      const chain = new Set<Element>();
      let style = styles.get(id) ?? (type && usual.get(type));
      for (; style && !chain.has(style) && chain.size < maxStyleDepth; style = styles.get(valueAt(style, 'basedOn')))
        chain.add(style);
      return [...chain];
    },
  };
}

/** What a run gets from the paragraph, cell, shape and page around it. */
export interface Surroundings extends Pick<Appearance, 'colour' | 'background' | 'hidden'> {
  readonly paragraph: Chain;
  readonly table: Chain;
}

export function appearanceOf(
  run: Element | undefined,
  around: Surroundings,
  styles: Styles,
  theme: Theme,
): Appearance & { font: string } {
  const levels = [styles.chain(valueAt(run, 'rPr', 'rStyle'), 'character'), around.paragraph, around.table];
  const chain = [run, ...levels.flat(), ...styles.defaults].flatMap((each) => at(each, 'rPr') ?? []);
  // A toggle property that two kinds of style turn on is off.
  const toggled = (name: string): boolean =>
    isOn([run], 'rPr', name) ??
    (isOn(styles.defaults, 'rPr', name)
      ? isOn(chain, name) === true
      : levels.filter((level) => isOn(level, 'rPr', name)).length % 2 === 1);
  const highlight = plainColour(setting(chain, 'highlight')?.attributes.val);
  const own = highlight ?? shadingOf(setting(chain, 'shd'), theme);
  const fill = setting(chain, 'textFill');
  const colour =
    drawingColour(at(fill, 'solidFill'), theme) ?? wordColour(setting(chain, 'color'), 'val', theme) ?? around.colour;
  const size = points(setting(chain, 'sz')?.attributes.val ?? `${defaultSize}pt`, 2);
  const width = Number.parseFloat(setting(chain, 'w')?.attributes.val ?? '') || 100;
  const isInvisible = toggled('vanish') || (isTransparent(fill) && !setting(chain, 'textOutline', 'solidFill'));
  return {
    // Word turns automatic text white on a dark ground. But whoever blackens single words means to hide them.
    colour: colour ?? (own && isDark(own) ? black : null),
    background: own ?? around.background,
    size: size * Math.min(1, width / 100),
    hidden:
      around.hidden || (isInvisible ? 'invisible' : (toggled('strike') || isOn(chain, 'dstrike') === true) && 'struck'),
    font:
      chain
        .map((each) => at(each, 'rFonts')?.attributes)
        .map((fonts) => fonts?.asciiTheme ?? fonts?.ascii ?? fonts?.hAnsi)
        .find(Boolean) ?? '',
  };
}

/** Of 255. The usual colours of links, from `#0000ff` to `#467886`, have less green, which gives most of the light. */
const minLightGreen = 128;

/** Whoever blackens a link means to hide it, although its style keeps it blue. A light link is meant for a dark ground. */
export function asLink(appearance: Appearance): Appearance {
  const { colour, background = null } = appearance;
  const isDim = colour && Number.parseInt(colour.slice(3, 5), 16) < minLightGreen;
  return isDim && isDark(background) ? { ...appearance, colour: black } : appearance;
}

export const isLinkStyle = (style: Element): boolean => /hyperlink$/i.test(valueAt(style, 'name') ?? '');

/** How much of a paragraph is formatted as hidden text. `all` includes its mark. Its text boxes do not count. */
export function hiddenPartOf(
  paragraph: Element,
  around: Surroundings,
  styles: Styles,
  theme: Theme,
): 'none' | 'some' | 'all' {
  const isHidden = (run: Element | undefined): boolean =>
    appearanceOf(run, around, styles, theme).hidden === 'invisible';
  const runs = findAll(paragraph, 'r').filter((run) => childrenOf(run, 't').some((text) => /\S/.test(textOf(text))));
  if (isHidden(at(paragraph, 'pPr')) && runs.every(isHidden)) return 'all';
  return runs.some(isHidden) ? 'some' : 'none';
}

/** In the fill of text, `alpha` is the transparency. */
function isTransparent(fill: Element | undefined): boolean {
  return (
    at(fill, 'noFill') !== undefined ||
    1 - shareOf(findAll(fill, 'alpha')[0]?.attributes.val ?? '0') < sight.transparent
  );
}

/** True if a line or a row has an exact height, in twentieths of a point, that shows nothing. */
export const isCollapsed = (rule: string | undefined, height: string | undefined): boolean =>
  rule === 'exact' && points(height, 20) > 0 && points(height, 20) < sight.tinySize;
