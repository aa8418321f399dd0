// Handles the operators for graphics state, groups, layers, annotations and images.

import { isHidden } from '../document/optional-content.ts';
import { type Bounds, boundsOf, boxOf, compose, identity, imageOf, intersection, matrixOf } from '../matrix.ts';
import { inHiddenLayer, inMask, keep, type PageState, resetState, restore, save } from '../page/page-state.ts';
import { type Arguments, numberAt, type Operator, setFont } from '../text/text-operators.ts';
import { redaction, sight } from '../thresholds.ts';
import { colourOf, isDark } from './colour.ts';

export const graphicsOperators: Readonly<Record<string, Operator>> = {
  save,
  restore,
  transform: ({ state }, args) => transform(state, args),
  setLineWidth: ({ state }, args) => {
    state.lineWidth = Math.abs(numberAt(args, 0, 1));
  },
  setFillRGBColor: ({ state }, args) => {
    state.fill = colourOf(args[0]);
  },
  setStrokeRGBColor: ({ state }, args) => {
    state.stroke = colourOf(args[0]);
  },
  setFillColorN: ({ state }) => {
    state.fill = null;
  },
  setStrokeColorN: ({ state }) => {
    state.stroke = null;
  },
  setGState: (page, args) => setGraphicsState(page, args[0]),
  clip: expectClip,
  eoClip: expectClip,
  beginMarkedContent: ({ marks }) => {
    marks.push({ hidden: false, paragraph: marks.at(-1)?.paragraph });
  },
  beginMarkedContentProps: ({ marks, layers, paragraphs, text }, args) => {
    const paragraph = paragraphs.get(numberAt(args, 1, -1)) ?? marks.at(-1)?.paragraph;
    const actualText = typeof args[2] === 'string' ? { text: args[2], from: text.glyphs.length } : undefined;
    marks.push({ hidden: args[0] === 'OC' && isHidden(args[1], layers), paragraph, actualText });
  },
  endMarkedContent: ({ marks, text }) => {
    const span = marks.pop()?.actualText;
    if (span && span.from < text.glyphs.length) text.actualTexts.push({ ...span, to: text.glyphs.length });
  },
  paintFormXObjectBegin: beginForm,
  paintFormXObjectEnd: restore,
  beginGroup,
  endGroup(page) {
    page.groups.pop();
    restore(page);
  },
  beginAnnotation,
  endAnnotation: resetState,
  shadingFill: (page) => addRegion(page, page.state.clip, null),
  paintImageXObject: (page, args) => paintImage(page, numberAt(args, 1), numberAt(args, 2), !page.maskedImageNext),
  paintInlineImageXObject: (page, args) => paintSized(page, args, true),
  paintImageMaskXObject: (page, args) => paintSized(page, args, false),
};

function transform(state: PageState['state'], args: unknown): void {
  const matrix = matrixOf(args);
  if (matrix !== null) state.toDisplay = compose(state.toDisplay, matrix);
}

function expectClip(page: PageState): void {
  page.clipPending = true;
}

/** Intersects the clipping region with `bounds`. */
export function clipTo({ state }: PageState, bounds: Bounds): void {
  state.clip = intersection(state.clip, bounds) ?? [bounds[0], bounds[1], bounds[0], bounds[1]];
}

function setGraphicsState(page: PageState, entries: unknown): void {
  if (!Array.isArray(entries)) return;
  const [only] = entries;
  page.maskedImageNext = entries.length === 1 && only[0] === 'SMask' && only[1] === false;
  for (const [key, value] of entries) setEntry(page, key, value);
}

/** By the names that pdf.js gives them. */
const blendModes = new Map<unknown, PageState['state']['blend']>([
  ['source-over', 'normal'],
  ['multiply', 'darken'],
  ['darken', 'darken'],
]);

function setEntry(page: PageState, key: unknown, value: unknown): void {
  const { state } = page;
  switch (key) {
    case 'LW':
      state.lineWidth = numberAt([value], 0, 1);
      break;
    case 'Font':
      if (Array.isArray(value)) setFont(page, value);
      break;
    case 'ca':
      state.fillAlpha = numberAt([value], 0, 1);
      break;
    case 'CA':
      state.strokeAlpha = numberAt([value], 0, 1);
      break;
    case 'BM':
      state.blend = blendModes.get(value) ?? 'other';
      break;
  }
}

function beginForm(page: PageState, args: Arguments): void {
  save(page);
  const { state } = page;
  transform(state, args[0]);
  const box = boundsOf(args[1]);
  if (box !== null) clipTo(page, imageOf(state.toDisplay, box));
}

/** A transparency group is composited as a whole, with the alpha set before it. */
function beginGroup(page: PageState, args: Arguments): void {
  save(page);
  const { smask, matrix, bbox } = Object(args[0]);
  page.groups.push(smask !== undefined && smask !== null);
  const { state } = page;
  const box = boundsOf(bbox);
  if (box !== null) clipTo(page, imageOf(compose(state.toDisplay, matrixOf(matrix) ?? identity), box));
  state.groupAlpha *= state.fillAlpha;
  state.fillAlpha = 1;
  state.strokeAlpha = 1;
}

/** `[id, rect, transform, matrix]`: maps the appearance stream into the annotation rectangle. */
function beginAnnotation(page: PageState, args: Arguments): void {
  resetState(page);
  const rect = boundsOf(args[1]);
  if (rect !== null) clipTo(page, imageOf(page.state.toDisplay, rect));
  transform(page.state, args[2]);
  transform(page.state, args[3]);
}

const unitSquare: Bounds = [0, 0, 1, 1];

function paintSized(page: PageState, args: Arguments, opaque: boolean): void {
  const { width, height } = Object(args[0]);
  paintImage(page, numberAt([width], 0), numberAt([height], 0), opaque);
}

function paintImage(page: PageState, pixelWidth: number, pixelHeight: number, opaque: boolean): void {
  page.maskedImageNext = false;
  const bounds = intersection(imageOf(page.state.toDisplay, unitSquare), page.state.clip);
  if (bounds === null || inHiddenLayer(page) || inMask(page)) return;
  if (page.state.groupAlpha * page.state.fillAlpha < sight.transparent) return;
  keep(page, page.images, { box: boxOf(bounds), pixelWidth, pixelHeight });
  addRegion(page, bounds, null, opaque, Math.min(pixelWidth, pixelHeight) > redaction.patchPixels);
}

/** Records a painted region at `bounds`. Pass `colour` only if it is uniform. */
export function addRegion(page: PageState, bounds: Bounds, colour: string | null, whole = false, image = false): void {
  const { state } = page;
  page.order += 1;
  if (inHiddenLayer(page) || inMask(page)) return;
  const shown = intersection(bounds, state.clip);
  if (shown === null) return;
  const hides = state.blend === 'normal' || (state.blend === 'darken' && isDark(colour));
  const opaque = whole && hides && state.groupAlpha * state.fillAlpha >= sight.opaque;
  keep(page, page.regions, { order: page.order, bounds: shown, colour: opaque ? colour : null, opaque, image });
}
