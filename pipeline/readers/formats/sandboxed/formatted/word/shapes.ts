// Describes the shapes of a Word document, in DrawingML and VML: their text, their fill, and what they may hide.

import {
  childrenOf,
  type Element,
  findAll,
  textOf,
} from '#pipeline/readers/formats/transcriptions/sandboxed/markup.ts';
import { isDark, looksSame, white } from '#pipeline/readers/pdf/graphics/colour.ts';
import { sight } from '#pipeline/readers/pdf/thresholds.ts';
import type { Appearance } from '../visibility.ts';
import { drawingColour, plainColour, shareOf, type Theme } from './colours.ts';
import { at, isTrue, points } from './elements.ts';

/** `background` is undefined without a fill. */
export interface Shape extends Pick<Appearance, 'colour' | 'background' | 'hidden'> {
  readonly element: Element;
  /** Relative to the text of the page. */
  readonly layer: 'behind' | 'over' | 'beside';
  readonly isWatermark: boolean;
  /** In points. NaN if unknown. */
  readonly width: number;
  readonly height: number;
}

const emuPerPoint = 12_700;
const twipsPerPoint = 20;
/** In points. A smaller shape is a rule or a tick box. */
const minCover = { width: 15, height: 6 };
/** In points. A lower picture has the shape of a line of text. */
const minLogoHeight = 30;
/** In points: the longer side of A3, and the widest usual margin. */
const page = { side: 1191, margin: 150 };

/** Characters on a black box, such as "Redacted". With more, it is a banner. */
const maxLabel = 15;

const vmlShape = /^(?:shape|rect|roundrect|oval|image)$/;

/** `drawing` is a `drawing`, `pict` or `object`. */
export function shapesIn(drawing: Element, theme: Theme): Shape[] {
  if (drawing.name !== 'drawing') {
    const shapes = findAll(drawing, ({ name }) => vmlShape.test(name));
    return (shapes.length > 0 ? shapes : [drawing]).map((shape) => legacyShape(shape, at(drawing, 'group') ?? shape));
  }
  const [frame] = childrenOf(drawing);
  const { hidden, name = '' } = at(frame, 'docPr')?.attributes ?? {};
  const [width = 0, height = 0] = ['cx', 'cy'].map((side) =>
    points(at(frame, 'extent')?.attributes[side], emuPerPoint),
  );
  const isOutside = (axis: string, size: number): boolean =>
    isOffPage(
      points(textOf(at(frame, axis, 'posOffset')), emuPerPoint),
      size,
      at(frame, axis)?.attributes.relativeFrom,
    );
  const shapes = findAll(drawing, (each) => ['wsp', 'pic', 'contentPart', 'txbxContent'].includes(each.name));
  return (shapes.length > 0 ? shapes : [drawing]).map((element) => ({
    element,
    width,
    height,
    layer: isTrue(frame?.attributes.behindDoc) ? 'behind' : at(frame, 'wrapNone') ? 'over' : 'beside',
    isWatermark: /watermark/i.test(name),
    colour: drawingColour(at(element, 'style', 'fontRef'), theme),
    background: fillOf(element, theme),
    hidden:
      isTrue(hidden) || isTrue(at(element, 'cNvPr')?.attributes.hidden)
        ? 'invisible'
        : (isOutside('positionH', width) || isOutside('positionV', height)) && 'off-page',
  }));
}

function fillOf(shape: Element, theme: Theme): Appearance['background'] {
  if (shape.name === 'pic' || shape.name === 'contentPart') return null;
  if (/^line|Connector|Brace|Bracket/.test(at(shape, 'spPr', 'prstGeom')?.attributes.prst ?? '')) return undefined;
  const fill = childrenOf(at(shape, 'spPr')).find(({ name }) => name.endsWith('Fill')) ?? at(shape, 'style', 'fillRef');
  if (!fill || fill.name === 'noFill' || fill.attributes.idx === '0') return undefined;
  const opacity = shareOf(findAll(fill, 'alpha')[0]?.attributes.val ?? '100%');
  return opacity < sight.transparent ? undefined : (drawingColour(fill, theme) ?? null);
}

/** `frame` is the shape itself or its group. */
function legacyShape(element: Element, frame: Element): Shape {
  const { id = '', filled = 't', fillcolor = 'white' } = element.attributes;
  const declarations = `${element.attributes.style};${frame.attributes.style}`.replaceAll(' ', '').split(';');
  const style = new Map(declarations.map((each) => each.split(':')).map(([name, value]) => [name, value]));
  const length = (name: string): number => points(style.get(name), 4 / 3);
  const isOutside =
    isOffPage(length('margin-left'), length('width'), style.get('mso-position-horizontal-relative')) ||
    isOffPage(length('margin-top'), length('height'), style.get('mso-position-vertical-relative'));
  const isOver = style.get('position') === 'absolute' && (at(frame, 'wrap')?.attributes.type ?? 'none') === 'none';
  const isFilled =
    isTrue(filled) &&
    !at(element, 'textpath') &&
    !element.attributes.connectortype &&
    (element.name !== 'shape' || at(element, 'textbox') || element.attributes.fillcolor);
  return {
    element,
    width: length('width'),
    height: length('height'),
    layer: length('z-index') < 0 ? 'behind' : isOver ? 'over' : 'beside',
    isWatermark: /watermark/i.test(id),
    background: at(element, 'imagedata') ? null : isFilled ? (plainColour(fillcolor) ?? null) : undefined,
    hidden: style.get('visibility') === 'hidden' ? 'invisible' : isOutside && 'off-page',
  };
}

/** `frame` is the `framePr` that positions a paragraph. An alignment overrides its offset. */
export function isFrameOffPage(frame: Element | undefined): boolean {
  const { x, y, w, h, xAlign, yAlign, hAnchor, vAnchor } = frame?.attributes ?? {};
  const length = (twips: string | undefined): number => points(twips, twipsPerPoint);
  return (!xAlign && isOffPage(length(x), length(w), hAnchor)) || (!yAlign && isOffPage(length(y), length(h), vAnchor));
}

function isOffPage(offset: number, size: number, origin: string | undefined): boolean {
  const room = origin === 'page' ? 0 : origin === 'margin' ? page.margin : page.side;
  return offset > page.side || offset + (size || page.side) < -room;
}

const isLarge = ({ width, height }: Shape): boolean => !(width < minCover.width || height < minCover.height);

/** A picture, a filled box or a thick line in front of the text. Which words it covers depends on Word's own layout. */
export function mayCoverText(shape: Shape): boolean {
  const { element, layer, background, hidden } = shape;
  if (layer !== 'over' || hidden) return false;
  const stroke = points(at(element, 'spPr', 'ln')?.attributes.w ?? element.attributes.strokeweight, emuPerPoint);
  if (stroke > minCover.height && shape.height < minLogoHeight) return true;
  if (background === undefined || !isLarge(shape)) return false;
  const label = findAll(element, 't').map(textOf).join('').trim();
  if (isDark(background)) return label.length <= maxLabel;
  const opacity = shareOf(findAll(at(element, 'spPr', 'solidFill'), 'alpha')[0]?.attributes.val ?? '100%');
  return opacity >= sight.opaque && /^$|^\[.{1,30}\]$|^redacted/i.test(label);
}

/** At the start or the end of a text, such a shape is taken for a logo or a signature. */
export const mayBeLogo = (shape: Shape): boolean =>
  shape.height >= minLogoHeight && isBackdrop(shape) && !isDark(shape.background ?? null);

export const isBlackGround = (shape: Shape): boolean =>
  shape.layer === 'behind' &&
  !shape.hidden &&
  isLarge(shape) &&
  isDark(shape.background ?? null) &&
  !findAll(shape.element, 't')[0];

/** Light text may be legible on it. */
export const isBackdrop = ({ background, hidden }: Shape): boolean =>
  !hidden && (background === null || (background !== undefined && !looksSame(background, white)));
