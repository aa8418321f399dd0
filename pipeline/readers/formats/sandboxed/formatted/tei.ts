// Reads the text of a TEI edition: its body, without what the writer deleted and what the editor added.

import {
  childrenOf,
  type Element,
  findAll,
  parseMarkup,
  textOf,
} from '#pipeline/readers/formats/transcriptions/sandboxed/markup.ts';
import { maskedName } from '#schemas/redacted-text.ts';
import { checkPages } from '../problems.ts';
import { blocksOf, type Meaning } from './blocks.ts';
import { type FormattedText, type Marking, type Omitted, paragraphsIn, plainText } from './model.ts';
import { replaceHidden } from './tei-visibility.ts';

const omitted =
  /^(?:teiHeader|front|back|del|surplus|fw|figure|figDesc|desc|index|metamark|certainty|witDetail|interp)$/;
const editorial = /^(?:editor|comment|apparatus|translation|regest|summary|abstract|footnote|notes$)/i;
const paragraphs =
  /^(?:div\d?|p|ab|head|item|lg|sp|opener|closer|dateline|salute|signed|byline|trailer|postscript|argument|surface|zone)$/;
/** Of the alternatives in `choice` and `app`, the ones that are easiest to read. */
const preferred = /^(?:corr|expan|reg|lem)$/;

export function readTei(text: string): FormattedText {
  let pages = 0;
  const document = parseMarkup(text, 'xml', ({ name }) => {
    if (name === 'pb') checkPages(++pages, 'text');
  });
  const bodies = findAll(document, ({ name }) => name === 'body' || omitted.test(name)).filter(
    ({ name }) => name === 'body',
  );
  // Some transcription tools put the lines with the page images instead.
  const parts = bodies.some((body) => textOf(body).trim() !== '') ? bodies : findAll(document, 'sourceDoc');
  const counts: Omitted = {};
  replaceHidden(document, (hidden, reason) => {
    counts[reason] = (counts[reason] ?? 0) + hidden.trim().split(/\s+/).length;
    return reason === 'redacted' ? hidden.replace(hidden.trim(), maskedName) : '';
  });
  const markings = findAll(document, ({ name }) => /^(?:teiHeader|fw|stamp|watermark)$/.test(name)).flatMap(markingsOf);
  return { blocks: blocksOf(parts, meaningOf), omitted: counts, sections: [{ start: 0, markings }] };
}

/** Running heads, footers and stamps, line by line. */
function markingsOf({ name, children }: Element): Marking[] {
  const lines =
    name === 'teiHeader'
      ? []
      : paragraphsIn(blocksOf(children, meaningOf)).flatMap((each) => plainText(each).split('\n'));
  return lines.map((text) => ({ text, kind: name === 'fw' ? 'running-line' : 'watermark' }));
}

function meaningOf(element: Element): Meaning | null {
  const { name, attributes } = element;
  const rend = `${attributes.rend} ${attributes.rendition} ${attributes.style}`.replace(/\w{1,20}: ?false/g, '');
  if (omitted.test(name) || /strike|line-through|overstr/i.test(rend) || isEditorial(element)) return null;
  return {
    role: paragraphs.test(name) || name === 'note' ? 'paragraph' : undefined,
    bold: name === 'head' || attributes.role === 'label' || /bold|#b\b/.test(rend) || undefined,
    italic: /italic|#i\b/.test(rend) || undefined,
    raised: /\bsup/.test(rend),
    ...structureOf(element),
  };
}

/** A note is the writer's own only in the margin, and only if no editor answers for it. */
function isEditorial({ name, attributes: { type = '', place = '', resp } }: Element): boolean {
  if (name === 'note') return resp !== undefined || editorial.test(type) || !/margin|left|right/i.test(place + type);
  return /^div\d?$/.test(name) && editorial.test(type);
}

function structureOf(element: Element): Meaning {
  const { name, attributes } = element;
  const children = childrenOf(element);
  switch (name) {
    case 'lb':
    case 'cb':
    case 'pb':
      return { text: name === 'pb' ? '\f' : '\n', joins: attributes.break === 'no' };
    case 'body':
    case 'surface':
      return { role: 'paragraph', text: '\f' };
    case 'l':
    case 'line':
    case 'addrLine':
      return { text: '\n' };
    case 'gap':
      return { content: ['[…]'] };
    case 'space':
      return { content: [' '] };
    case 'choice':
    case 'app': {
      const chosen = children.find((child) => preferred.test(child.name)) ?? children[0];
      return { content: chosen ? [chosen] : [] };
    }
    case 'subst':
      return { content: children };
    case 'expan':
      return { content: element.children.filter((child) => typeof child === 'string' || child.name !== 'am') };
    case 'list':
      return { role: 'list', content: entriesOf(element) };
    case 'label':
      return { content: [...element.children, ' '] };
    case 'item':
      return { label: attributes.label };
    case 'table':
    case 'row':
    case 'cell':
      return { role: name, columns: Number(attributes.cols), rows: Number(attributes.rows) };
    default:
      return {};
  }
}

/** Gives each item the label before it, or its number. */
function entriesOf(list: Element): Element[] {
  const isNumbered = /\b(?:numbered|ordered)/.test(`${list.attributes.rend} ${list.attributes.type}`);
  let count = 0;
  return childrenOf(list).flatMap((entry, i, all) => {
    if (entry.name !== 'item') return entry.name === 'label' && all[i + 1]?.name === 'item' ? [] : entry;
    const before = all[i - 1];
    if (before?.name === 'label') return { ...entry, children: [before, ...entry.children] };
    const number = entry.attributes.n ?? (isNumbered ? String(++count) : '');
    const hasOwn = number === '' || /^\W{0,2}\d/.test(textOf(entry).trimStart());
    return hasOwn ? entry : { ...entry, attributes: { ...entry.attributes, label: number.replace(/(?<=\w)$/, '.') } };
  });
}
