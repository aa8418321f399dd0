// Reads the XML reply of an agenda system as plain data.
//
//   <list n="2"><id>1</id><id>2</id></list>   →   { list: { n: '2', id: ['1', '2'] } }
import { readFileSync } from 'node:fs';
import { childrenOf, type Element, parseMarkup, textOf } from '../transcriptions/sandboxed/markup.ts';

/** .NET writes the control characters of pasted text as references, which XML does not allow. */
const controlReference = /&#x(?:1?[\da-f]);/gi;

function dataOf(element: Element): unknown {
  const children = Map.groupBy(childrenOf(element), ({ name }) => name);
  const attributes = Object.entries(element.attributes).filter(([name]) => !/^(?:xmlns|xs[di]|nil)$/.test(name));
  if (children.size + attributes.length === 0) return textOf(element).trim();
  const fields = Array.from(children, ([name, own]) => [name, own.length > 1 ? own.map(dataOf) : own.map(dataOf)[0]]);
  return Object.fromEntries([...attributes, ...fields]);
}

export const readXmlReply = (file: Buffer): unknown =>
  dataOf(parseMarkup(readFileSync(file, 'utf8').replace(controlReference, ' '), 'xml'));
