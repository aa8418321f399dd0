// Parses HTML into a tree that selectors can walk.
import { type DefaultTreeAdapterTypes, defaultTreeAdapter, parse } from 'parse5';
import { sourceLimits } from '#pipeline/readers/formats/limits.ts';
import { checkCount } from '#pipeline/readers/formats/sandboxed/problems.ts';
import type { Element } from '#pipeline/readers/formats/transcriptions/sandboxed/markup.ts';
import type { Spend } from '../budget.ts';

export interface HtmlElement extends Element {
  readonly children: (HtmlElement | string)[];
  readonly parent: HtmlElement | null;
  readonly previous: HtmlElement | null;
  /** Characters of text within it, without white space, scripts and style sheets. */
  length: number;
}

export interface HtmlDocument {
  /** In document order, starting with `html`. */
  readonly elements: readonly HtmlElement[];
  /** Without a doctype, classes and ids match in any case, and lengths need no unit. */
  readonly quirks: boolean;
}

/** The parser's time grows with the depth of the open elements and with the siblings of a misplaced one. */
export function parseHtml(text: string, spend: Spend): HtmlDocument {
  let [depth, count] = [0, 0];
  const treeAdapter: typeof defaultTreeAdapter = {
    ...defaultTreeAdapter,
    onItemPop: () => void depth--,
    onItemPush: () => checkDepth(++depth),
    createElement: (...element) => {
      checkCount(++count, sourceLimits.markupElements, 'file', 'elements');
      spend(4 * depth);
      return defaultTreeAdapter.createElement(...element);
    },
    insertBefore: (parent, ...others) => {
      spend(parent.childNodes.length / 50);
      defaultTreeAdapter.insertBefore(parent, ...others);
    },
    insertTextBefore: (parent, ...others) => {
      spend(parent.childNodes.length / 50);
      defaultTreeAdapter.insertTextBefore(parent, ...others);
    },
    detachNode: (node) => {
      spend((node.parentNode?.childNodes.length ?? 0) / 20);
      defaultTreeAdapter.detachNode(node);
    },
  };
  const document = parse(text, { treeAdapter });
  const elements: HtmlElement[] = [];
  const convert = (from: DefaultTreeAdapterTypes.ParentNode, parent: HtmlElement | null, level: number): void => {
    checkDepth(level);
    let previous: HtmlElement | null = null;
    for (const node of from.childNodes) {
      if ('value' in node) parent?.children.push(node.value);
      if (!('tagName' in node)) continue;
      const attributes = Object.fromEntries(node.attrs.map(({ name, value }) => [name, value]));
      // A reader can open it, so the styles of its open state apply.
      if (node.tagName === 'details') attributes.open = '';
      previous = { name: node.tagName, attributes, children: [], parent, previous, length: 0 };
      elements.push(previous);
      parent?.children.push(previous);
      convert(node, previous, level + 1);
    }
    if (parent && !/^(?:head|script|style|noscript)$/.test(parent.name))
      for (const child of parent.children) parent.length += lengthOf(child);
  };
  convert(document, null, 0);
  return { elements, quirks: document.mode === 'quirks' };
}

function checkDepth(depth: number): void {
  if (depth > sourceLimits.htmlDepth) throw new Error(`it is nested more than ${sourceLimits.htmlDepth} deep`);
}

export const lengthOf = (node: HtmlElement | string): number =>
  (typeof node === 'string' ? node.replace(/\s+/g, '') : node).length;

export const wordsOf = (attribute = ''): string[] => attribute.split(/\s+/).filter(Boolean);

export const elementsIn = ({ children }: HtmlElement): HtmlElement[] =>
  children.filter((child) => typeof child !== 'string');

/** The element itself or its nearest ancestor that passes the test. */
export function closest(element: HtmlElement | null, test: (each: HtmlElement) => boolean): HtmlElement | null {
  let found = element;
  while (found && !test(found)) found = found.parent;
  return found;
}
