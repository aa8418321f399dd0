// Typesets the DOCX file that LibreOffice has written, without what the conversion itself has put into it.
import { readFileSync, statSync } from 'node:fs';
import { sourceLimits } from '#pipeline/readers/formats/limits.ts';
import type { Operation } from '#pipeline/readers/formats/messages.ts';
import { noMeeting } from '#pipeline/readers/formats/source.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { formattedPages } from '../formatted/pages.ts';
import { parseFormatted } from '../formatted/read.ts';
import { showsMeeting } from '../notes.ts';
import { checkCount } from '../problems.ts';
import { writeTextPdf } from '../text-pdf.ts';
import { changingResults } from './fields.ts';
import {
  attributeOf,
  elementsIn,
  pack,
  parseXml,
  serialised,
  unpack,
  type XmlElement,
  type XmlNode,
} from './package.ts';
import { hiddenShapeName } from './rich-text.ts';

/** The parts that hold text. */
const story = /^word\/(?:document|header\d{0,9}|footer\d{0,9}|footnotes|endnotes|comments)\.xml$/;

export async function typesetConverted(
  file: Buffer,
  request: Extract<Operation, { kind: 'typeset-converted' }>,
): Promise<void> {
  checkCount(statSync(file).size, sourceLimits.zipFreeBytes, 'converted text', 'bytes');
  const bytes = cleaned(readFileSync(file), Date.now());
  const pages = formattedPages((await parseFormatted(bytes, 'docx')).text);
  if (request.isNote && !showsMeeting(pages)) throw new MinutebookError('not_pdf', noMeeting);
  writeTextPdf([{ bytes, extension: 'docx', pages }], request);
}

/** Pictures and embedded objects are left empty, since only their places are read and the original has them. */
export function cleaned(docx: Buffer, now: number): Buffer {
  const entries = unpack(docx, (name) => /\.(?:xml|rels)$/.test(name));
  for (const [name, bytes] of entries) {
    if (!story.test(name) && !name.startsWith('docProps/')) continue;
    const root = parseXml(bytes);
    const children = story.test(name) ? withoutResults(root, changingResults(root, now)) : [];
    entries.set(name, serialised({ ...root, children }));
  }
  return pack(entries, 6);
}

const isMarked = (element: XmlElement): boolean =>
  /^(?:docPr|cNvPr)$/.test(element.name) && attributeOf(element, 'name')?.startsWith(hiddenShapeName) === true;

function withoutResults(parent: XmlElement, results: ReadonlySet<XmlElement>): XmlNode[] {
  return parent.children.flatMap((child): XmlNode | [] => {
    if (typeof child === 'string') return child;
    if (results.has(child)) return [];
    if (isMarked(child)) return { ...child, attributes: { ...child.attributes, hidden: '1' } };
    return { ...child, children: child.name === 'rPr' ? runProperties(child) : withoutResults(child, results) };
  });
}

/** LibreOffice gives a run of RTF an empty shading, which cancels the black one of its style. */
function runProperties(properties: XmlElement): XmlNode[] {
  const all = elementsIn(properties);
  return all.some(({ name }) => name === 'rStyle') ? all.filter((one) => attributeOf(one, 'fill') !== 'auto') : all;
}
