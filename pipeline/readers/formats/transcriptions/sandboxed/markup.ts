// Parses XML and HTML into a tree of elements. No DTD is read, so no entity is defined or fetched.
import sax from 'sax';
import { sourceLimits } from '#pipeline/readers/formats/limits.ts';
import { checkCount } from '#pipeline/readers/formats/sandboxed/problems.ts';

export interface Element {
  /** Without a namespace prefix, like the names of the attributes. */
  readonly name: string;
  readonly attributes: Readonly<Record<string, string>>;
  readonly children: (Element | string)[];
}

/** Real files nest about ten deep. */
const maxDepth = 200;
/** HTML need not close these. */
const voidElements = new Set(['br', 'hr', 'img', 'link', 'meta', 'wbr']);

const localName = (name: string): string => name.slice(name.indexOf(':') + 1);

/** Returns the document, whose child is the root element. Throws if XML is not well-formed, or HTML is cut off. */
export function parseMarkup(text: string, syntax: 'xml' | 'html', onElement?: (element: Element) => void): Element {
  const isXml = syntax === 'xml';
  const document: Element = { name: '', attributes: {}, children: [] };
  const open = [document];
  let count = 0;
  const parser = sax.parser(isXml, { lowercase: true });
  const isVoid = (name: string): boolean => !isXml && voidElements.has(name);
  parser.onerror = ({ message }) => {
    throw new Error(`it is not well-formed XML (line ${parser.line + 1}: ${message.split('\n', 1)[0]?.slice(0, 80)})`);
  };
  parser.onopentag = ({ name, attributes }) => {
    const named = Object.entries(attributes).map(([key, value]) => [localName(key), String(value)]);
    const element: Element = { name: localName(name), attributes: Object.fromEntries(named), children: [] };
    count += 1;
    checkCount(count, sourceLimits.markupElements, 'file', 'elements');
    onElement?.(element);
    open.at(-1)?.children.push(element);
    if (!isVoid(name) && open.push(element) > maxDepth) throw new Error(`it is nested more than ${maxDepth} deep`);
  };
  parser.onclosetag = (name) => void (isVoid(name) || open.pop());
  parser.ontext = (content) => void open.at(-1)?.children.push(content);
  parser.oncdata = parser.ontext;
  // In HTML, an `&` or `<` that starts nothing is text.
  const stray = /&(?![#\w]{1,32};)|<(?![a-z/!?])/gi;
  parser.write(isXml ? text.trimStart() : text.replace(stray, (character) => `&#${character.charCodeAt(0)};`));
  if (open.some(({ attributes }) => isXml || attributes.class?.includes('ocr')) && open.length > 1)
    throw new Error(`it ends in the middle of <${open.at(-1)?.name.slice(0, 40)}>`);
  return document;
}

export function childrenOf(parent: Element | undefined, name?: string): Element[] {
  const elements = parent?.children.filter((child) => typeof child !== 'string') ?? [];
  return name === undefined ? elements : elements.filter((child) => child.name === name);
}

/** The outermost matches, in document order. */
export function findAll(parent: Element | undefined, wanted: string | ((element: Element) => boolean)): Element[] {
  const matches = (element: Element): boolean =>
    typeof wanted === 'string' ? element.name === wanted : wanted(element);
  return childrenOf(parent).flatMap((child) => (matches(child) ? child : findAll(child, wanted)));
}

export function textOf(node: Element | string | undefined): string {
  return typeof node === 'object' ? node.children.map(textOf).join('') : (node ?? '');
}

/** Sorts by a number that elements may lack; those come last, in their order. */
export function sortedBy<Item>(items: readonly Item[], rankOf: (item: Item) => number | undefined): Item[] {
  const ranked = items.map((item) => ({ item, rank: rankOf(item) ?? Number.MAX_SAFE_INTEGER }));
  return ranked.sort((one, other) => one.rank - other.rank).map(({ item }) => item);
}
