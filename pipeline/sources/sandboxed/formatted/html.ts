// Reads HTML as a browser shows it, without navigation, scripts, footnotes and deleted text. Nothing is fetched.
import { type DefaultTreeAdapterTypes, defaultTreeAdapter, parse } from 'parse5';
import { childrenOf, type Element, findAll, textOf } from '../../../transcriptions/sandboxed/markup.ts';
import { sourceLimits } from '../../limits.ts';
import { checkCount } from '../problems.ts';
import { blocksOf, type Meaning } from './blocks.ts';
import type { FormattedText } from './model.ts';
import { listNumber } from './numbering.ts';

const omitted =
  /^(?:head|title|script|style|template|noscript|noframes|nav|svg|iframe|object|video|audio|button|select|textarea|del|s|strike)$/;
const omittedRole = /^(?:navigation|search|contentinfo|doc-(?:footnote|endnotes?|noteref|backlink|pagebreak))$/;
/** As Markdown converters, Word and Project Gutenberg name notes and page numbers. */
const omittedClass = /(?:^| )(?:footnotes?|footnote-ref|fnanchor|pagenum|msocom(?:anchor|txt|off)|msodel)(?: |$)/i;
const paragraphs =
  /^(?:p|div|h[1-6]|li|d[ltd]|pre|blockquote|address|center|hr|section|article|main|header|footer|aside|figure|figcaption|caption|details|summary|fieldset|legend)$/;
const roles = new Map<string, Meaning['role']>(
  Object.entries({ ol: 'list', ul: 'list', table: 'table', tr: 'row', td: 'cell', th: 'cell' } as const),
);
const cssNumbers = new Map(
  Object.entries({ 'lower-alpha': 'a', 'upper-alpha': 'A', 'lower-roman': 'i', 'upper-roman': 'I', none: '' }),
);

export function readHtml(text: string): FormattedText {
  const document = parseHtml(text);
  const classes = classStyles(findAll(document, 'style').map(textOf).join('\n'));
  const labels = new Map<Element, string>();
  const blocks = blocksOf(document.children, (element) => {
    const { name, attributes } = element;
    const { class: own = '', style = '', role = '' } = attributes;
    const css = [...own.split(' ', 20).map((each) => classes.get(each)), style].join(';').toLowerCase();
    const isHidden = 'hidden' in attributes || /display: {0,3}none/i.test(style) || css.includes('line-through');
    const isNoteMark = name === 'sup' && findAll(element, 'a').length > 0;
    if (omitted.test(name) || omittedRole.test(role) || omittedClass.test(own) || isHidden || isNoteMark) return null;
    if (roles.get(name) === 'list') for (const [entry, label] of labelsOf(element, css)) labels.set(entry, label);
    return { ...meaningOf(element, css), label: attributes['data-label'] ?? labels.get(element) };
  });
  return { blocks };
}

function meaningOf({ name, attributes }: Element, css: string): Meaning {
  const weight = /(?<!-)font-weight: {0,3}(\w{1,9})/.exec(css)?.[1];
  const breaksPage = /break-(?:before|after): {0,3}(?:always|page)/.exec(css)?.[0];
  return {
    role: roles.get(name) ?? (paragraphs.test(name) ? 'paragraph' : undefined),
    bold: weight ? /^(?:bold|[6-9]00)/.test(weight) : /^(?:b|strong|th|dt|h[1-6])$/.test(name) || undefined,
    italic: /^(?:i|em)$/.test(name) || /font-style: {0,3}italic/.test(css) || undefined,
    keepsSpaces: name === 'pre' || undefined,
    raised: name === 'sup' || /vertical-align: {0,3}super/.test(css),
    text:
      breaksPage?.includes('before') || (breaksPage && /^[bh]r$/.test(name)) ? '\f' : name === 'br' ? '\n' : undefined,
    columns: Number(attributes.colspan),
    rows: Number(attributes.rowspan),
  };
}

function labelsOf(list: Element, css: string): [Element, string][] {
  const named = /list-style(?:-type)?: {0,3}([a-z-]{1,20})/.exec(css)?.[1] ?? '';
  const form = cssNumbers.get(named) ?? list.attributes.type;
  let number = Number.parseInt(list.attributes.start ?? '', 10) || 1;
  return childrenOf(list, 'li').map((entry) => {
    number = Number.parseInt(entry.attributes.value ?? '', 10) || number;
    return [entry, form === '' ? '' : list.name === 'ul' ? '•' : `${listNumber(number++, form)}.`];
  });
}

/** The declarations for single classes, with which word processors export bold and struck text. */
function classStyles(css: string): Map<string, string> {
  const rules = css.split('}').map((rule) => /^\s{0,99}(?:span|p)?\.([\w-]{1,60}) ?\{([^{]{1,1000})$/.exec(rule));
  return new Map(rules.flatMap((rule) => (rule?.[1] && rule[2] ? [[rule[1], rule[2]] as const] : [])));
}

/** The parser's time grows with the depth of the open elements, so it is stopped while it runs. */
function parseHtml(text: string): Element {
  let [depth, count] = [0, 0];
  const treeAdapter: typeof defaultTreeAdapter = {
    ...defaultTreeAdapter,
    onItemPop: () => void depth--,
    onItemPush: () => checkDepth(++depth),
    createElement: (...element) => {
      checkCount(++count, sourceLimits.markupElements, 'file', 'elements');
      return defaultTreeAdapter.createElement(...element);
    },
  };
  return { name: '', attributes: {}, children: converted(parse(text, { treeAdapter }), 0) };
}

function checkDepth(depth: number): void {
  if (depth > sourceLimits.htmlDepth) throw new Error(`it is nested more than ${sourceLimits.htmlDepth} deep`);
}

function converted({ childNodes }: DefaultTreeAdapterTypes.ParentNode, depth: number): Element['children'] {
  checkDepth(depth);
  return childNodes.flatMap((node): Element['children'] => {
    if (!('tagName' in node)) return 'value' in node ? [node.value] : [];
    const attributes = Object.fromEntries(node.attrs.map(({ name, value }) => [name, value]));
    return [{ name: node.tagName, attributes, children: converted(node, depth + 1) }];
  });
}
