// Reads a Word document with its tracked changes accepted, and without comments, footnotes, hidden and struck text.
import { decodeMarkup, type Element, findAll, parseMarkup, textOf } from '../../../transcriptions/sandboxed/markup.ts';
import { sourceLimits } from '../../limits.ts';
import { readEntries } from '../zip.ts';
import { blocksOf, type Meaning, type Reader } from './blocks.ts';
import { at, isOn, numberer, setting, styleChains, valueAt } from './docx-styles.ts';
import { type Block, type FormattedText, paragraphsIn } from './model.ts';

const partName = /^word\/(?:(?:document|styles|numbering|header|footer)\d{0,3}\.xml|_rels\/document\d?\.xml\.rels)$/;
/** `Fallback` repeats a text box for older programs. */
const omitted = /^(?:del|moveFrom|Fallback|rt|[a-zA-Z]{1,9}Pr)$/;
const characters = new Map(Object.entries({ tab: '\t', ptab: '\t', cr: '\n', br: '\n', noBreakHyphen: '-' }));
/** The marks of Wingdings that people put in tables. */
const symbols = new Map(
  Object.entries({ F0FC: '✓', F0FB: '✗', F0FE: '☒', F0FD: '☒', F078: '☒', F0A8: '☐', F06F: '☐' }),
);

export async function readDocx(file: Buffer): Promise<FormattedText> {
  const entries = await readEntries(file, partName, sourceLimits.transcriptionBytes);
  const part = (name: string): Element | undefined => {
    const bytes = entries.get(`word/${name}`);
    return bytes && parseMarkup(decodeMarkup(bytes), 'xml');
  };
  const main = entries.has('word/document.xml') ? 'document.xml' : 'document2.xml';
  const body = at(part(main), 'document', 'body');
  if (!body) throw new Error('it is not a Word document');
  const reader = readerFor(part('styles.xml'), part('numbering.xml'));
  const relations = findAll(part(`_rels/${main}.rels`), 'Relationship');
  const [section] = findAll(body, 'sectPr');
  /** That of the first page, which often names the body, or marks the minutes as confidential. */
  const margin = (kind: string): Block[] => {
    const types = section && isOn([section], 'titlePg') ? ['first', 'default'] : ['default'];
    const found = types.map((type) => {
      const id = findAll(section, kind).find(({ attributes }) => attributes.type === type)?.attributes.id;
      const name = relations.find(({ attributes }) => attributes.Id === id)?.attributes.Target ?? '';
      return blocksOf(part(name.replace('/word/', ''))?.children ?? [], reader);
    });
    return found.find((blocks) => blocks.length > 0) ?? [];
  };
  return {
    blocks: [...margin('headerReference'), ...blocksOf([body], reader)],
    footer: paragraphsIn(margin('footerReference')),
  };
}

function readerFor(styles: Element | undefined, numbering: Element | undefined): Reader {
  const [chainOf, numberOf] = [styleChains(styles), numberer(numbering)];
  return (element) => {
    const { name, attributes } = element;
    if (omitted.test(name) || at(element, 'trPr', 'del')) return null;
    if (name === 'altChunk') throw new Error('it embeds another document. Open it in Word and save it again');
    if (name === 't') return { text: textOf(element).replace(/[\r\n]/g, ' '), content: [] };
    // Other text is indentation, field codes or the coordinates of a drawing.
    const content = element.children.filter((child) => typeof child !== 'string');
    if (name === 'p') return { content, ...paragraphOf(chainOf(element), numberOf) };
    if (name === 'r') {
      const chain = chainOf(element);
      if (['vanish', 'strike', 'dstrike'].some((effect) => isOn(chain, 'rPr', effect))) return null;
      const raised = setting(chain, 'rPr', 'vertAlign')?.attributes.val === 'superscript';
      return { content, raised, bold: isOn(chain, 'rPr', 'b'), italic: isOn(chain, 'rPr', 'i') };
    }
    if (name === 'tbl') return { content, role: 'table' };
    if (name === 'tr') return { content: [...skippedCells(element), ...content], role: 'row' };
    if (name === 'tc') return { content, role: 'cell', columns: Number(valueAt(element, 'tcPr', 'gridSpan')) };
    if (name === 'sym') return { text: symbols.get(attributes.char?.toUpperCase() ?? '') };
    return { content, text: name === 'br' && attributes.type === 'page' ? '\f' : characters.get(name) };
  };
}

function paragraphOf(chain: readonly Element[], numberOf: ReturnType<typeof numberer>): Meaning {
  const styles = chain.slice(1);
  const isDeleted = ['del', 'moveFrom'].some((change) => at(chain[0], 'pPr', 'rPr', change));
  const isHeading = styles.some((style) => /^(?:heading \d|title)$/i.test(valueAt(style, 'name') ?? ''));
  return {
    role: 'paragraph',
    bold: isHeading || isOn(styles, 'rPr', 'b') === true,
    italic: isOn(styles, 'rPr', 'i') === true,
    text: isOn(chain, 'pPr', 'pageBreakBefore') ? '\f' : undefined,
    ...(!isDeleted && numberOf(chain)),
  };
}

/** A row may begin in a later column. */
function skippedCells(row: Element): Element[] {
  const count = Math.min(Number(valueAt(row, 'trPr', 'gridBefore')) || 0, sourceLimits.tableColumns);
  return Array.from({ length: count }, () => ({ name: 'tc', attributes: {}, children: [] }));
}
