// Joins minutes that go on over several web pages into one page.
import { readFileSync } from 'node:fs';
import { defaultTreeAdapter as adapter, parse, serialize, type DefaultTreeAdapterTypes as Tree } from 'parse5';
import { openBudget } from '#pipeline/readers/formats/sandboxed/formatted/budget.ts';
import { decodePlainText } from '#pipeline/readers/formats/sandboxed/plain-text.ts';
import { parseHtml } from '../tree.ts';

/** Characters. A longer paragraph around a link to another part is text of the minutes. */
const pagerLength = 60;
const repeatable = /^(?:h1|header|footer|aside)$/;

const elementsBelow = (node: Tree.ParentNode): Tree.Element[] =>
  node.childNodes.flatMap((child) => ('tagName' in child ? [child, ...elementsBelow(child)] : []));

const textOf = (node: Tree.Node): string =>
  'value' in node ? node.value.replace(/\s+/g, '') : 'childNodes' in node ? node.childNodes.map(textOf).join('') : '';

export function joinPages(parts: readonly { readonly path: string; readonly address: string }[]): string {
  const addresses = new Set(parts.map(({ address }) => address));
  const [first, ...others] = parts.map(({ path, address }) => {
    const text = decodePlainText(readFileSync(path));
    // It refuses a page that is too large or too deep.
    parseHtml(text, openBudget());
    const document = parse(text);
    const elements = elementsBelow(document);
    for (const { tagName, attrs, parentNode: pager } of elements) {
      const href = tagName === 'a' && attrs.find(({ name }) => name === 'href')?.value;
      const target = href && URL.parse(href, address)?.href;
      if (!target || target === address || !addresses.has(target) || !pager || !('tagName' in pager)) continue;
      if (textOf(pager).length < pagerLength && !/^(?:body|main)$/.test(pager.tagName)) adapter.detachNode(pager);
    }
    return { document, elements, body: elements.find(({ tagName }) => tagName === 'body') };
  });
  if (!first?.body) throw new Error('it has no body');
  // A repeated heading would start a second meeting.
  const headings = first.elements.filter(({ tagName }) => tagName === 'h2').slice(0, 1);
  const printed = new Set(
    [...first.elements.filter(({ tagName }) => repeatable.test(tagName)), ...headings].map(textOf),
  );
  for (const { elements, body } of others) {
    for (const each of elements)
      if ((repeatable.test(each.tagName) || each.tagName === 'h2') && printed.has(textOf(each)))
        adapter.detachNode(each);
    // The styles of a page may hide some of its text.
    const styles = elements.filter(
      ({ tagName, parentNode }) => /^(?:style|link)$/.test(tagName) && parentNode?.nodeName === 'head',
    );
    for (const node of [...styles, ...(body?.childNodes ?? [])]) adapter.appendChild(first.body, node);
  }
  return serialize(first.document);
}
