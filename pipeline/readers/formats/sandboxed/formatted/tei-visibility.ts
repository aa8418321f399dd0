// Finds what a TEI edition does not show: redactions, deleted spans, and text that its CSS hides.
import {
  childrenOf,
  type Element,
  findAll,
  textOf,
} from '#pipeline/readers/formats/transcriptions/sandboxed/markup.ts';
import { openBudget } from './budget.ts';
import { Cascade, type Style } from './css/cascade.ts';
import { paintOf } from './css/paint.ts';
import { type HtmlElement, wordsOf } from './html/tree.ts';
import type { Appearance } from './visibility.ts';

type Reason = Appearance['hidden'];

const redaction = /blacken|black(?:ed)?[-_ ]?out|\bredact(?:ed)?\b|\bcensored/i;

const isRedaction = ({ name, attributes: { type, subtype, rend, rendition, ana, reason } }: Element): boolean =>
  name !== 'gap' &&
  ([type, reason].includes('redaction') ||
    redaction.test([name, type, subtype, rend, rendition, ana, reason].join(' ')));

/** Replaces each text that is not shown by what `replace` returns. */
export function replaceHidden(
  document: Element,
  replace: (text: string, reason: Exclude<Reason, false | undefined>) => string,
): void {
  const renditions = findAll(document, 'rendition').filter(({ attributes }) => !attributes.scope);
  const rules = renditions.map((rendition) => {
    const { id = '', selector } = rendition.attributes;
    return `[rendition~=${JSON.stringify(`#${id}`)}]${selector ? `,${selector}` : ''}{${textOf(rendition)}}`;
  });
  const cascade = new Cascade({ elements: [], quirks: true }, openBudget(), rules.join(''));
  const zones = new Set(findAll(document, isRedaction).map(({ attributes }) => `#${attributes.id}`));
  const isRedacted = (element: Element): boolean =>
    isRedaction(element) || wordsOf(element.attributes.facs).some((zone) => zones.has(zone));
  /** The ends of the open `delSpan` elements. */
  const deletions = new Set<string>();
  const visit = (element: Element, parent: HtmlElement | null, outer: Style | null, inherited: Reason): void => {
    const { name, attributes, children } = element;
    const own = { ...attributes, style: inlineStyleOf(element) };
    const node: HtmlElement = {
      name: name.toLowerCase(),
      attributes: own,
      children: [],
      parent,
      previous: null,
      length: 0,
    };
    const style = own.style || rules.length > 0 ? cascade.stylesOf(node, outer).own : outer;
    const paint = style && paintOf(style);
    // The other reading of a redacted word would give it away.
    const isBlack =
      isRedacted(element) ||
      (/^(?:choice|app)$/.test(name) &&
        childrenOf(element).some((reading) => [reading, ...childrenOf(reading)].some(isRedacted)));
    const hidden = inherited || (isBlack ? 'redacted' : (paint?.boxHidden ?? false));
    if (name === 'delSpan' && attributes.spanTo) deletions.add(attributes.spanTo.replace('#', ''));
    let isBlackLine = false;
    for (const [i, child] of children.entries()) {
      const around = hidden || (isBlackLine && 'redacted');
      if (typeof child !== 'string') {
        if (child.name === 'lb') isBlackLine = isRedacted(child);
        visit(child, node, style, around);
      } else {
        const reason = around || paint?.textHidden || (deletions.size > 0 && 'struck');
        if (reason && child.trim()) children[i] = replace(child, reason);
      }
    }
    deletions.delete(attributes.id ?? '');
  };
  visit(document, null, null, false);
}

/** `rend` holds keywords, CSS, or `color(white)` as the converters from Word write it. */
function inlineStyleOf({ attributes: { rend = '', style } }: Element): string {
  if (/\b(?:hidden|invisible)\b(?!: ?false)/i.test(rend)) return 'display:none';
  return [rend.replace(/(?<=^| )([a-z-]{1,20})\(([#\w]{1,20})\)/g, ';$1:$2;'), style].filter(Boolean).join(';');
}
