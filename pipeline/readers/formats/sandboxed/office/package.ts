// Rewrites the XML files in an ODT or DOCX file. Unlike `parseMarkup`, it keeps namespace prefixes.

import { unzipSync, zipSync } from 'fflate';
import sax from 'sax';
import { sourceLimits } from '#pipeline/readers/formats/limits.ts';
import { decodeText } from '#pipeline/system/config/encoding.ts';
import { checkCount } from '../problems.ts';

export interface XmlElement {
  /** With its prefix, like the names of the attributes. */
  readonly tag: string;
  /** Without it. */
  readonly name: string;
  readonly attributes: Readonly<Record<string, string>>;
  readonly children: readonly XmlNode[];
}
export type XmlNode = XmlElement | string;

export type Entries = Map<string, Uint8Array>;

/** Real files nest about ten deep. */
const maxDepth = 200;

const localName = (tag: string): string => tag.slice(tag.indexOf(':') + 1);

export const attributeOf = ({ attributes }: XmlElement, name: string): string | undefined =>
  Object.entries(attributes).find(([key]) => localName(key) === name)?.[1];

export const elementsIn = ({ children }: XmlElement): XmlElement[] =>
  children.filter((child) => typeof child !== 'string');

/** In document order. */
export const descendantsOf = (element: XmlElement): XmlElement[] =>
  elementsIn(element).flatMap((child) => [child, ...descendantsOf(child)]);

export const textIn = (node: XmlNode): string => (typeof node === 'string' ? node : node.children.map(textIn).join(''));

/** An entry that is not `wanted` is left empty. */
export function unpack(bytes: Uint8Array, wanted: (name: string) => boolean = () => true): Entries {
  const entries: Entries = new Map();
  const sizes = { xml: 0, other: 0 };
  const filter = ({ name, originalSize }: { name: string; originalSize: number }): boolean => {
    checkCount(entries.set(name, new Uint8Array()).size, sourceLimits.zipEntries, 'text', 'parts');
    if (wanted(name)) sizes[name.endsWith('.xml') ? 'xml' : 'other'] += originalSize;
    checkCount(sizes.xml, sourceLimits.transcriptionBytes, 'text', 'bytes of XML');
    checkCount(sizes.other, sourceLimits.zipFreeBytes, 'text', 'bytes of pictures');
    return wanted(name);
  };
  for (const [name, content] of Object.entries(unzipSync(bytes, { filter }))) entries.set(name, content);
  return entries;
}

/** OpenDocument requires its entry `mimetype` to be first and uncompressed. The date keeps today out of the bytes. */
export function pack(entries: Entries, level: 0 | 6): Buffer {
  const ordered = [...entries].sort(([one], [other]) => Number(other === 'mimetype') - Number(one === 'mimetype'));
  return Buffer.from(zipSync(Object.fromEntries(ordered), { level, mtime: new Date(2000, 0, 1) }));
}

/** Gives the root element. */
export function parseXml(bytes: Uint8Array): XmlElement {
  const top: XmlNode[] = [];
  const open = [top];
  let count = 0;
  const parser = sax.parser(true);
  parser.onerror = () => {
    throw new Error('it is damaged');
  };
  parser.onopentag = ({ name: tag, attributes }) => {
    const children: XmlNode[] = [];
    const named = Object.entries(attributes).map(([key, value]) => [key, String(value)]);
    checkCount(++count, sourceLimits.markupElements, 'text', 'elements');
    open.at(-1)?.push({ tag, name: localName(tag), attributes: Object.fromEntries(named), children });
    if (open.push(children) > maxDepth) throw new Error(`it is nested more than ${maxDepth} deep`);
  };
  parser.onclosetag = () => void open.pop();
  parser.ontext = (text) => void open.at(-1)?.push(text);
  parser.oncdata = parser.ontext;
  parser.write(decodeText(Buffer.from(bytes)).trimStart()).close();
  const root = top.find((node) => typeof node !== 'string');
  if (root === undefined) throw new Error('it is damaged');
  return root;
}

const escaped = (text: string): string => text.replace(/[&<>"\t\r\n]/g, (character) => `&#${character.charCodeAt(0)};`);

function markupOf(node: XmlNode): string {
  if (typeof node === 'string') return escaped(node);
  const attributes = Object.entries(node.attributes).map(([key, value]) => ` ${key}="${escaped(value)}"`);
  return `<${node.tag}${attributes.join('')}>${node.children.map(markupOf).join('')}</${node.tag}>`;
}

export const serialised = (root: XmlElement): Buffer =>
  Buffer.from(`<?xml version="1.0" encoding="UTF-8"?>\n${markupOf(root)}`);
