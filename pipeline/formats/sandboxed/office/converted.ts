// Typesets the DOCX file that LibreOffice has written, without what the conversion itself has put into it.
import { readFileSync, statSync } from 'node:fs';
import { MinutebookError } from '../../../errors.ts';
import { sourceLimits } from '../../limits.ts';
import type { Operation } from '../../messages.ts';
import { noMeeting } from '../../source.ts';
import { formattedPages } from '../formatted/pages.ts';
import { parseFormatted } from '../formatted/read.ts';
import { showsMeeting } from '../notes.ts';
import { checkCount } from '../problems.ts';
import { writeTextPdf } from '../text-pdf.ts';
import {
  attributeOf,
  elementsIn,
  pack,
  parseXml,
  serialised,
  textIn,
  unpack,
  type XmlElement,
  type XmlNode,
} from './package.ts';

/** The parts that hold text. */
const story = /^word\/(?:document|header\d{0,9}|footer\d{0,9}|footnotes|endnotes|comments)\.xml$/;
/** Fields that LibreOffice sets to the day, the time or the temporary path of the conversion. */
const changingField = /^\s{0,99}(?:DATE|TIME|(?:CREATE|SAVE|PRINT)DATE|EDITTIME|FILENAME|TEMPLATE)\b/i;

export async function typesetConverted(
  file: Buffer,
  request: Extract<Operation, { kind: 'typeset-converted' }>,
): Promise<void> {
  checkCount(statSync(file).size, sourceLimits.zipFreeBytes, 'converted text', 'bytes');
  const bytes = cleaned(readFileSync(file));
  const pages = formattedPages((await parseFormatted(bytes, 'docx')).text);
  if (request.isNote && !showsMeeting(pages)) throw new MinutebookError('not_pdf', noMeeting);
  writeTextPdf([{ bytes, extension: 'docx', pages }], request);
}

/** Pictures and embedded objects are left empty, since only their places are read and the original has them. */
export function cleaned(docx: Buffer): Buffer {
  const entries = unpack(docx, (name) => /\.(?:xml|rels)$/.test(name));
  for (const [name, bytes] of entries) {
    if (!story.test(name) && !name.startsWith('docProps/')) continue;
    const root = parseXml(bytes);
    entries.set(name, serialised({ ...root, children: story.test(name) ? steadyContent(root, []) : [] }));
  }
  return pack(entries, 6);
}

/** A complex field that has begun and not ended. */
interface Field {
  code: string;
  readonly isLocked: boolean;
}

const isChanging = ({ code, isLocked }: Field): boolean => changingField.test(code) && !isLocked;
const isLocked = (element: XmlElement): boolean => /^(?:1|true|on)$/.test(attributeOf(element, 'fldLock') ?? '');

/** Leaves out the results of changing fields. `open` is updated as the fields begin and end. */
function steadyContent(parent: XmlElement, open: Field[]): XmlNode[] {
  return parent.children.flatMap((child): XmlNode | [] => {
    if (typeof child === 'string') return child;
    const step = child.name === 'fldChar' ? attributeOf(child, 'fldCharType') : undefined;
    if (step === 'begin') open.push({ code: '', isLocked: isLocked(child) });
    if (step === 'end') open.pop();
    const field = open.at(-1);
    if (field && child.name === 'instrText') field.code += textIn(child);
    if (child.name === 't' && open.some(isChanging)) return [];
    const code = child.name === 'fldSimple' ? (attributeOf(child, 'instr') ?? '') : '';
    if (isChanging({ code, isLocked: isLocked(child) })) return [];
    return { ...child, children: child.name === 'rPr' ? runProperties(child) : steadyContent(child, open) };
  });
}

/** LibreOffice gives a run of RTF an empty shading that cancels the black one of its style. */
function runProperties(properties: XmlElement): XmlNode[] {
  const all = elementsIn(properties);
  if (!all.some(({ name }) => name === 'rStyle')) return all;
  return all.filter((one) => !(one.name === 'shd' && attributeOf(one, 'fill') === 'auto'));
}
