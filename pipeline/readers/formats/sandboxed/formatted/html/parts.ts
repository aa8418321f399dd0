// Separates the minutes from the rest of a web page: the site around them, notes and comments.
import { childrenOf, type Element, findAll } from '#pipeline/readers/formats/transcriptions/sandboxed/markup.ts';
import { closest, elementsIn, type HtmlElement, lengthOf, wordsOf } from './tree.ts';

const neverShown =
  /^(?:head|title|desc|defs|symbol|script|style|template|noscript|noframes|noembed|iframe|object|video|audio|canvas|datalist|meter|progress|rp|annotation(?:-xml)?|mphantom)$/;
const noteRole = /^doc-(?:footnote|endnotes?|noteref|backlink|pagebreak)$/;
/** As Markdown converters, Pandoc, Word and Project Gutenberg name notes, comments and page numbers. */
const noteClass =
  /(?:^| )(?:footnotes?|footnote-ref|fnanchor|pagenum|msocom(?:anchor|txt|off|menttext)|msodel|comment-start)(?: |$)/i;
/** Google Docs and Word start a comment or a footnote with a link back to its place. */
const backLink = /#(?:cmnt_ref|ftnt_ref|_msoanchor_)\d{1,6}$/;

export function isNeverRead(element: HtmlElement): boolean {
  const {
    name,
    attributes: { class: classes = '', role = '', href = '' },
  } = element;
  if (
    neverShown.test(name) ||
    noteRole.test(role) ||
    noteClass.test(classes) ||
    /#(?:cmnt|_msocom_)\d{1,6}$/.test(href)
  )
    return true;
  // Pandoc keeps tracked deletions, and Mammoth lists comments as definitions.
  if (classes === 'deletion' && 'data-author' in element.attributes) return true;
  if (name === 'dl') return /^comment-\d/.test(childrenOf(element)[0]?.attributes.id ?? '');
  if (name === 'sup') return findAll(element, 'a').length > 0;
  const paragraph = name === 'div' ? elementsIn(element).find(({ length }) => length > 0) : element;
  return paragraph?.name === 'p' && backLink.test(findAll(paragraph, 'a')[0]?.attributes.href ?? '');
}

export const isNavigation = ({ name, attributes }: Element): boolean =>
  name === 'nav' || /^(?:navigation|search)$/.test(attributes.role ?? '');

export const isCookieNotice = ({ name, attributes }: Element): boolean =>
  /^(?:div|section|aside|dialog)$/.test(name) &&
  /cookie[-_]?(?:banner|notice|consent|bar|bot)|onetrust/i.test(`${attributes.id} ${attributes.class}`);

/** A header or footer of the page, as opposed to that of an item. */
export function isRunning(element: HtmlElement, kind: 'header' | 'footer'): boolean {
  const {
    name,
    attributes: { role, id, title, class: classes },
    parent,
  } = element;
  if (role === (kind === 'header' ? 'banner' : 'contentinfo')) return true;
  const isNamed = [name, id, title, ...wordsOf(classes)].some(
    (each) => each?.replace(/^(?:page|site)-|^Mso/, '').toLowerCase() === kind,
  );
  return (
    isNamed && !closest(parent, (each) => each.length < (each.parent?.length ?? 0) / 2 && each.length > element.length)
  );
}

/** Parts that belong to the site if they are outside its main content. */
export const isFrame = (element: Element): boolean =>
  isNavigation(element) ||
  isCookieNotice(element) ||
  /^(?:header|footer|aside|dialog)$/.test(element.name) ||
  /^(?:banner|contentinfo|complementary|(?:alert)?dialog|menu)$/.test(element.attributes.role ?? '');

/** Given the visible elements, returns the outermost ones around the main content. */
export function outsideMain(shown: readonly HtmlElement[]): Set<HtmlElement> {
  const isMain = ({ name, attributes }: Element): boolean => name === 'main' || attributes.role === 'main';
  const mains = shown.filter((element) => isMain(element) && element.length > 0 && !closest(element.parent, isMain));
  const path = new Set<HtmlElement>();
  for (const main of mains) for (let each: HtmlElement | null = main; each; each = each.parent) path.add(each);
  const others = shown.filter(
    (each) => !path.has(each) && each.parent && path.has(each.parent) && !isMain(each.parent),
  );
  const hasTitle = (element: Element): boolean => element.name === 'h1' || findAll(element, 'h1').length > 0;
  // The title, the date and the attendance may stand above the main content.
  const title = mains.some(hasTitle) ? undefined : others.findLast(hasTitle);
  const isText = (element: HtmlElement): boolean => /^(?:p|h[1-6]|table|dl|section|article)$/.test(element.name);
  const inside = mains.reduce((sum, { length }) => sum + length, 0);
  const afterTitle = new Set(title ? shown.slice(shown.indexOf(title), shown.indexOf(mains[0] ?? title)) : []);
  const isKept = (element: HtmlElement): boolean =>
    !isFrame(element) &&
    (afterTitle.has(element) || proseLength(element) > (isText(element) ? element.length / 2 : inside));
  const menus =
    title && isFrame(title) ? (findAll(title, 'ul') as HtmlElement[]).filter((list) => !proseLength(list)) : [];
  return new Set([...menus, ...others.filter((element) => element !== title && !isKept(element))]);
}

/** Characters outside links and the site's frame. */
function proseLength(node: HtmlElement | string): number {
  if (typeof node === 'string' || node.length === 0) return lengthOf(node);
  const isProse = (child: HtmlElement): boolean => child.name !== 'a' && !isFrame(child);
  return elementsIn(node).reduce(
    (sum, child) => sum - child.length + (isProse(child) ? proseLength(child) : 0),
    node.length,
  );
}
