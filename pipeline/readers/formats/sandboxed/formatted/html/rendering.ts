// Decides for each element whether a reader sees its text, on a desktop screen and with every accordion opened.
import type { OmissionReason } from '#schemas/pages.ts';
import type { Cascade, Style, Styles } from '../css/cascade.ts';
import { type Counters, contentOf, count } from '../css/generated.ts';
import { isOutOfFlow, isPositioned, isRotated } from '../css/geometry.ts';
import { type Paint, paintOf } from '../css/paint.ts';
import { panelsOf } from './controls.ts';
import { isFrame, isNeverRead } from './parts.ts';
import { closest, elementsIn, type HtmlElement } from './tree.ts';

export interface Box {
  readonly style: Style;
  readonly paint: Paint;
  /** Why nothing within it is seen. */
  hidden: OmissionReason | null;
  /** It floats over the page, or only appears on paper. */
  readonly isStamp: boolean;
  before?: string;
  after?: string;
}

/** Characters. Longer text is content, wherever it is placed. */
const stampLength = 80;
/** In pixels. */
const watermarkSize = 40;
/** A paragraph or a line break is taken to use up this many characters of a box: a line of the screen. */
const lineLength = 130;
/** With these, an accordion closes its panels. */
const collapsing = /^(?:display|visibility|content-visibility|opacity|height|max-height|transform)$/;

export class Rendering {
  /** In document order. Elements within a hidden one have none. */
  readonly boxes = new Map<HtmlElement, Box>();
  /** The texts that style sheets put over the page or print on it. */
  readonly stamps = new Set<string>();
  readonly #cascade: Cascade;
  /** Those that a visible control opens, by id or as elements. */
  readonly #panels = new Set<string | HtmlElement>();

  constructor(root: HtmlElement, cascade: Cascade) {
    this.#cascade = cascade;
    for (const margin of cascade.sheets.margins) this.stamps.add(contentOf(margin, null, null));
    this.#visit(root, null, { outer: null });
  }

  /** Returns the number of lines that it takes at least. */
  #visit(element: HtmlElement, parent: Style | null, counters: Counters): number {
    if (isNeverRead(element)) return 0;
    const styles = this.#cascade.stylesOf(element, parent);
    const box = this.#boxOf(element, styles);
    const { style, paint } = box;
    if (/^comment/.test(style.values['mso-element'] ?? '')) return 0;
    this.boxes.set(element, box);
    if (style.values.display !== 'none') count(style, counters);
    if (box.hidden && box.hidden !== 'unknown') return 0;
    if (!paint.textHidden) for (const panel of panelsOf(element)) this.#panels.add(panel);
    if (element.length < stampLength) this.#cover(element.parent, paint, element);
    const inner: Counters = { outer: counters };
    if (styles.before) box.before = this.#generate(element, styles.before, inner);
    const lines = elementsIn(element).reduce((sum, child) => sum + this.#visit(child, style, inner), 0);
    if (styles.after) box.after = this.#generate(element, styles.after, inner);
    const hasBreak = element.children.some((child) => typeof child !== 'string' && child.name === 'br');
    const needed = lines + Number(hasBreak);
    if (Math.max(element.length, needed > 1 ? needed * lineLength : 0) > paint.capacity) box.hidden ??= 'unknown';
    return Math.max(needed, Number(style.values.display === 'block' || /^[bt]r$/.test(element.name)));
  }

  #boxOf(element: HtmlElement, { own, maybe, print }: Styles): Box {
    const { name, attributes, previous } = element;
    const isPanel = this.#panels.has(attributes.id ?? '') || (previous !== null && this.#panels.has(previous));
    // Scripts reveal a page that is hidden while it loads.
    const isLoading = /^(?:html|body)$/.test(name) && reasonOf(own) === 'invisible';
    const opens = isPanel && !isFrame(element) && (!own.important.has('display') || 'hidden' in attributes);
    const kept = (): [string, string][] => Object.entries(own.values).filter(([key]) => !collapsing.test(key));
    const style = opens || isLoading ? { ...own, values: Object.fromEntries(kept()) } : own;
    const paint = paintOf(style);
    const hasShadowTree = elementsIn(element).some((child) => 'shadowrootmode' in child.attributes);
    const isUnknown = isLoading || hasShadowTree || (maybe && reasonOf(maybe) && !reasonOf(own));
    const hidden = /^(?:del|s|strike)$/.test(name) ? 'struck' : (paint.boxHidden ?? (isUnknown ? 'unknown' : null));
    const isStamp = isShown(style) ? floats(style) : print !== undefined && isShown(print);
    return { style, paint, hidden, isStamp: isStamp && element.length < stampLength };
  }

  /** The text of `::before` or `::after`, unless it is only an ornament. */
  #generate(element: HtmlElement, { own, print }: Styles, counters: Counters): string {
    const { content = 'none' } = own.values;
    const isOfPage = /^(?:html|body|main)$/.test(element.name);
    if (print && isShown(print) && (isOfPage || floats(print)))
      this.stamps.add(contentOf(print.values.content ?? '', element, null));
    if (/^(?:none|normal)$/.test(content) || !isShown(own)) return '';
    count(own, counters);
    this.#cover(element, paintOf(own), null);
    const text = contentOf(content, element, counters);
    if (isOfPage || (floats(own) && element.length > (element.parent?.length ?? 0) / 2)) this.stamps.add(text);
    else if (!reasonOf(own) && /[\p{L}\d☐-☒✓-✘]/u.test(text)) return text;
    return '';
  }

  /** Marks the text that a painted box may lie over. `source` is null for a pseudo-element. */
  #cover(parent: HtmlElement | null, { cover, boxHidden, textHidden }: Paint, source: HtmlElement | null): void {
    // A badge or a button with a label has been given room.
    if (!cover || boxHidden === 'invisible' || (cover === 'part' && source?.length && !textHidden)) return;
    const { values = {} } = (source && this.boxes.get(source)?.style) ?? {};
    const isInPlace = source !== null && !(isOutOfFlow(values) && (values.top ?? values.bottom));
    const block = closest(parent, (each) =>
      isInPlace
        ? each.length > 0
        : each.name === 'body' || isFrame(each) || isPositioned(this.boxes.get(each)?.style.values ?? {}),
    );
    const box = block && this.boxes.get(block);
    if (box) box.hidden ??= cover === 'all' && block.length < stampLength ? 'covered' : 'unknown';
  }
}

function floats(style: Style): boolean {
  const [{ values }, { font, opacity, colour }] = [style, paintOf(style)];
  const isWatermark = isRotated(values) || (font >= watermarkSize && opacity * colour[3] <= 0.5);
  return values.position === 'fixed' || (isOutOfFlow(values) && (isWatermark || Number(values['z-index']) < 0));
}

function reasonOf(style: Style): OmissionReason | null {
  const { boxHidden, textHidden } = paintOf(style);
  return boxHidden ?? textHidden ?? null;
}

/** A watermark counts however pale it is. */
function isShown(style: Style): boolean {
  const { opacity, visibility, capacity, boxHidden } = paintOf(style);
  return (
    style.values.display !== 'none' && visibility === 'visible' && opacity * capacity > 0 && boxHidden !== 'off-page'
  );
}
