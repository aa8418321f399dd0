// Reads the minutes in a web page as a browser shows them. Nothing is fetched, and no script is run.
import { type Element, textOf } from '#pipeline/readers/formats/transcriptions/sandboxed/markup.ts';
import { blocksOf, type Meaning } from '../blocks.ts';
import { openBudget } from '../budget.ts';
import { Cascade } from '../css/cascade.ts';
import type { FormattedText, Omitted, RevisionOptions } from '../model.ts';
import { withMarks } from '../word/forms.ts';
import { buttonKind, shownValue, standsApart, startsWithBox } from './controls.ts';
import { doubtAbout, isPictureOverText, missingSheet } from './doubts.ts';
import { withItemRows } from './item-tables.ts';
import { markingsOf } from './markings.ts';
import { isCookieNotice, isNavigation, outsideMain } from './parts.ts';
import { type Box, Rendering } from './rendering.ts';
import { siteControls } from './site-controls.ts';
import { elementsIn, type HtmlElement, lengthOf, parseHtml } from './tree.ts';
import { classStyles, declaredFor, labelsOf, typographyOf } from './typography.ts';

/** Text of unknown visibility is left out up to this share. More is kept for a reviewer, or few facts would remain. */
const maxUnknownShare = 0.2;

export function readHtml(text: string, revision?: RevisionOptions): FormattedText {
  const spend = openBudget();
  const document = parseHtml(text, spend);
  const [root] = document.elements;
  if (!root) return { blocks: [] };
  const cascade = new Cascade(document, spend, '', revision?.styleSheets);
  const rendering = new Rendering(root, cascade);
  const { boxes } = rendering;
  const shown = [...boxes].flatMap(([element, box]) => (isSurelyHidden(box) ? [] : element));
  const outside = outsideMain(shown);
  const { lengths, unknown } = measure(root, boxes, revision ? outside.union(siteControls(shown)) : outside);
  const keepsUnknown = unknown > maxUnknownShare * (lengths.get(root) ?? 0);
  const embedded = document.elements.flatMap((each) => (each.name === 'style' ? textOf(each) : []));
  const classes = classStyles([...cascade.sheets.linked, ...embedded].join('\n'));
  const labels = new Map<Element, string>();
  const omitted: Omitted = {};
  const meaningOf = (node: Element): Meaning | null => {
    const element = node as HtmlElement;
    const box = boxes.get(element);
    if (!box || !lengths.has(element)) return null;
    const css = declaredFor(element, classes);
    const meaning = typographyOf(element, css);
    const [ofBox, ofText] = [box.hidden, box.paint.textHidden].map((reason) =>
      keepsUnknown && reason === 'unknown' ? null : reason,
    );
    // An empty cell keeps the others in their columns.
    if (ofBox)
      return {
        ...(meaning.role === 'cell' && isInLayout(box) && meaning),
        hidden: ofBox,
        content: [element.length ? textOf(element) : ''],
      };
    if (meaning.role === 'list') {
      const entries = elementsIn(element).filter((entry) => entry.name === 'li' && isInLayout(boxes.get(entry)));
      for (const [entry, label] of labelsOf(element, entries, css)) labels.set(entry, label);
    }
    const label = (element.name === 'li' || undefined) && (element.attributes['data-label'] ?? labels.get(element));
    const { content = [], ...rest } = contentOf(element, box, label, revision !== undefined);
    const outer = element.parent && boxes.get(element.parent);
    const isApart =
      revision && !meaning.role && standsApart(element, box.style.values.display, outer?.style.values.display);
    return {
      ...meaning,
      ...(element.name === 'button' && buttonKind(element) === 'heading' && { role: 'paragraph', bold: true }),
      ...(revision && { keepsRows: true }),
      ...(element.name === 'textarea' && { keepsSpaces: true }),
      ...(element.name === 'a' && element.attributes.href && { link: { url: element.attributes.href.trim() } }),
      ...rest,
      content: isApart ? [' ', ...content, ' '] : content,
      raised: Boolean(meaning.raised) && lengths.get(element) === element.length,
      hidden: ofText ?? false,
    };
  };
  const isUnresolved = [...lengths].some(([element, length]) => length > 0 && boxes.get(element)?.style.isUnresolved);
  const isCovered = [...lengths.keys()]
    .flatMap(elementsIn)
    .some((each) => !outside.has(each) && isPictureOverText(each, boxes));
  const byStyles =
    isUnresolved && cascade.sheets.isIncomplete
      ? missingSheet
      : 'the styles of the web page may clip, move or cover some of its text';
  const blocks = blocksOf([root], meaningOf, omitted);
  return {
    ...(revision ? withItemRows(blocks) : { blocks }),
    ...(cascade.sheets.linked.length > 0 && { isRearranged: true }),
    language: root.attributes.lang ?? root.attributes['xml:lang'],
    omitted,
    sections: [{ start: 0, markings: markingsOf(text, rendering, outside) }],
    doubt:
      keepsUnknown || isUnresolved || isCovered
        ? byStyles
        : doubtAbout(lengths, document.elements, cascade.sheets.isIncomplete),
  };
}

const isInLayout = (box?: Box): boolean => box?.style.values.display !== 'none';
const isSurelyHidden = ({ hidden }: Box): boolean => hidden !== null && hidden !== 'unknown';

/** The characters that may be seen in each element of the minutes, and how many of all are in doubt. */
function measure(
  root: HtmlElement,
  boxes: Rendering['boxes'],
  outside: ReadonlySet<HtmlElement>,
): { lengths: Map<HtmlElement, number>; unknown: number } {
  const lengths = new Map<HtmlElement, number>();
  let unknown = 0;
  const visit = (element: HtmlElement, isInUnknown: boolean): number => {
    const { name, attributes, children } = element;
    const box = boxes.get(element);
    const isOfSite = outside.has(element) || isNavigation(element) || attributes.role === 'contentinfo';
    if (!box || isOfSite || name === 'svg' || (name === 'button' && !buttonKind(element))) return 0;
    if (isCookieNotice(element) && element.length < root.length / 2) return 0;
    lengths.set(element, 0);
    if (isSurelyHidden(box)) return 0;
    const { textHidden } = box.paint;
    const isUnknown = isInUnknown || box.hidden === 'unknown';
    const texts = (textHidden ?? 'unknown') === 'unknown' ? children.filter((child) => typeof child === 'string') : [];
    const own = lengthOf(name === 'input' ? (shownValue(element) ?? '') : texts.join(''));
    if (isUnknown || textHidden) unknown += own;
    const length = elementsIn(element).reduce((sum, child) => sum + visit(child, isUnknown), own);
    lengths.set(element, length);
    return length;
  };
  visit(root, false);
  return { lengths, unknown };
}

function contentOf(
  element: HtmlElement,
  { before = '', after = '', paint }: Box,
  label: string | undefined,
  isRevision: boolean,
): Meaning {
  const [font = ''] = paint.family?.replace(/["']/g, '').split(',') ?? [];
  const children = element.children.map((child) =>
    typeof child === 'string' ? withMarks(child, font, isRevision) : child,
  );
  // In an empty cell beside text, the number of a list entry is all its content.
  const cell = element.parent?.parent;
  if (label && label !== '•' && cell?.name === 'td' && !cell.length && cell.parent?.length)
    return { content: [`${label} `, ...children] };
  // A list that draws its own numbers must not get them twice.
  const start = label && !/\p{L}{4}|[☐-☒✓-✘]/u.test(before) ? '' : before;
  const content = [
    start && `${start} `,
    shownValue(element) ?? '',
    ...(element.name === 'select' ? [] : children),
    after && ` ${after}`,
  ];
  return { label: label === '•' && startsWithBox(element) ? undefined : label, content };
}
