// Finds the parts of a Word document through their relationships, whatever they are named.

import { posix } from 'node:path';
import { sourceLimits } from '#pipeline/readers/formats/limits.ts';
import { entryReader } from '#pipeline/readers/formats/sandboxed/zip.ts';
import {
  childrenOf,
  type Element,
  findAll,
  parseMarkup,
} from '#pipeline/readers/formats/transcriptions/sandboxed/markup.ts';
import { decodeText } from '#pipeline/system/config/encoding.ts';
import { at } from './elements.ts';

export interface WordPackage
  extends Readonly<Record<'styles' | 'numbering' | 'settings' | 'theme' | 'background', Element | undefined>> {
  readonly body: Element;
  /** The headers and footers, by the ids of their relationships. */
  readonly margins: ReadonlyMap<string | undefined, Element | undefined>;
  /** The addresses of the links in the body, by the ids of their relationships. */
  readonly addresses: ReadonlyMap<string | undefined, string>;
}

interface Relation {
  readonly id: string | undefined;
  readonly type: string;
  /** As it is written, and as the name of a part. */
  readonly address: string;
  readonly target: string;
}

export async function readPackage(bytes: Buffer): Promise<WordPackage> {
  const read = await entryReader(bytes, sourceLimits.transcriptionBytes);
  const part = async (name: string | undefined): Promise<Element | undefined> => {
    const content = name === undefined ? undefined : await read(name);
    return content && parseMarkup(decodeText(content), 'xml');
  };
  const relationsOf = async (name: string): Promise<Relation[]> => {
    const { dir, base } = posix.parse(name);
    return findAll(await part(posix.join(dir, '_rels', `${base}.rels`)), 'Relationship').map(
      ({ attributes: { Id, Type = '', Target = '' } }) => ({
        id: Id,
        type: posix.basename(Type),
        address: Target,
        target: posix.resolve('/', dir, Target.replaceAll('\\', '/')).slice(1),
      }),
    );
  };
  const named = (await relationsOf('')).filter(({ type }) => type === 'officeDocument');
  for (const main of [...named.map(({ target }) => target), 'word/document.xml', 'word/document2.xml']) {
    const document = at(await part(main), 'document');
    const body = at(document, 'body');
    if (!body) continue;
    const relations = await relationsOf(main);
    const related = (kind: string, usual = kind): Promise<Element | undefined> =>
      part(relations.find(({ type }) => type === kind)?.target ?? `word/${usual}.xml`);
    const references = findAll(body, ({ name }) => name === 'headerReference' || name === 'footerReference');
    const used = new Set(references.map(({ attributes }) => attributes.id));
    const margins = new Map<string | undefined, Element | undefined>();
    for (const { id, target } of relations) if (used.has(id)) margins.set(id, await part(target));
    return {
      body,
      margins,
      addresses: new Map(relations.flatMap(({ id, type, address }) => (type === 'hyperlink' ? [[id, address]] : []))),
      background: at(document, 'background'),
      styles: await related('styles'),
      numbering: await related('numbering'),
      settings: childrenOf(await related('settings'))[0],
      theme: await related('theme', 'theme/theme1'),
    };
  }
  throw new Error('it is not a Word document');
}
