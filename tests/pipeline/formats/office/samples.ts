// The files of fixtures/office, and OpenDocument files with a given content.
import fs from 'node:fs';
import { zipSync } from 'fflate';

export const sample = (extension: string) =>
  fs.readFileSync(new URL(`../../../../fixtures/office/minutes.${extension}`, import.meta.url));

const prefixes = { office: 'office', text: 'text', style: 'style', table: 'table', draw: 'drawing', config: 'config' };
const namespaces = [
  ...Object.entries(prefixes).map(
    ([prefix, name]) => `xmlns:${prefix}="urn:oasis:names:tc:opendocument:xmlns:${name}:1.0"`,
  ),
  'xmlns:svg="urn:oasis:names:tc:opendocument:xmlns:svg-compatible:1.0"',
  'xmlns:xlink="http://www.w3.org/1999/xlink"',
  'xmlns:ooow="http://openoffice.org/2004/writer"',
].join(' ');

const hiddenStyle =
  '<style:style style:name="Hidden" style:family="text"><style:text-properties text:display="none"/></style:style>';

export function odt(body: string, manifestEntry = ''): Buffer {
  const type = 'application/vnd.oasis.opendocument.text';
  const entry = (path: string, media: string) =>
    `<manifest:file-entry manifest:full-path="${path}" manifest:media-type="${media}"/>`;
  const files = {
    mimetype: type,
    'content.xml': `<office:document-content ${namespaces} office:version="1.2"><office:automatic-styles>${hiddenStyle}</office:automatic-styles><office:body><office:text>${body}</office:text></office:body></office:document-content>`,
    'META-INF/manifest.xml': `<manifest:manifest xmlns:manifest="urn:oasis:names:tc:opendocument:xmlns:manifest:1.0" manifest:version="1.2">${entry('/', type)}${entry('content.xml', 'text/xml')}${manifestEntry}</manifest:manifest>`,
  };
  const entries = Object.entries(files).map(([name, text]) => [name, Buffer.from(text)]);
  return Buffer.from(zipSync(Object.fromEntries(entries), { level: 0 }));
}

export const lockedOdt = odt('', '<manifest:encryption-data/>');

/** The sample with the flag of a password in its header. */
export function lockedDoc(): Buffer {
  const bytes = sample('doc');
  const flags = bytes.indexOf(Buffer.of(0xec, 0xa5)) + 10;
  bytes.writeUInt16LE(bytes.readUInt16LE(flags) | 0x100, flags);
  return bytes;
}

const p = (content: string) => `<text:p>${content}</text:p>`;
const edition =
  '<text:variable-set text:name="edition" text:display="none" office:value-type="float" office:value="2"/>';
const section = (attributes: string, text: string) =>
  `<text:section text:name="${text}" ${attributes}>${p(text)}</text:section>`;
const condition = (formula: string) => `text:display="condition" text:condition="ooow:${formula}"`;

/** What only OpenDocument can hide. Each case has a word that must stay, one that must go, or both. */
export const hidingCases: Readonly<Record<string, string>> = {
  'a hidden section': section('text:display="none"', 'Secretsection') + section('', 'Shownsection'),
  'sections with a variable':
    p(edition) +
    section(condition('edition == 2'), 'Secretequal') +
    section(condition('edition NEQ 2'), 'Shownunequal'),
  'a section with an unknown condition': section(condition('(a AND b) OR PAGE L 3'), 'Secretunknown'),
  'a section with a saved result': section(`${condition('0')} text:is-hidden="true"`, 'Secretsaved'),
  'hidden paragraphs':
    p('Secretparagraph<text:span><text:hidden-paragraph text:condition="ooow:1"/></text:span>') +
    p('Shownparagraph<text:hidden-paragraph text:condition="ooow:0"/>'),
  'hidden text': p(
    '<text:hidden-text text:condition="ooow:TRUE" text:string-value="Secrettext">Secrettext</text:hidden-text> <text:hidden-text text:condition="ooow:0" text:string-value="Showntext"/>',
  ),
  'conditional text': p(
    '<text:conditional-text text:condition="ooow:1" text:string-value-if-true="Shownbranch" text:string-value-if-false="Secretbranch">Shownbranch</text:conditional-text>',
  ),
  'a frame in hidden text': p(
    `<text:span text:style-name="Hidden"><draw:frame text:anchor-type="as-char"><draw:text-box>${p('Secretframe')}</draw:text-box></draw:frame></text:span>`,
  ),
  'a hidden link and a hidden choice': p(
    '<text:a xlink:href="#top" text:style-name="Hidden">Secretlink</text:a><text:span text:style-name="Hidden"><text:drop-down text:name="d"><text:label text:value="Secretchoice" text:current-selected="true"/>Secretchoice</text:drop-down></text:span>',
  ),
  'a covered cell': `<table:table><table:table-column table:number-columns-repeated="2"/><table:table-row><table:table-cell table:number-columns-spanned="2">${p('Showncell')}</table:table-cell><table:covered-table-cell>${p('Secretcell')}</table:covered-table-cell></table:table-row></table:table>`,
  'date fields': p('<text:date>Secretdate</text:date> <text:date text:fixed="true">Showndate</text:date>'),
};

const rtfField = (code: string, result: string, flag = '') =>
  String.raw`{\field${flag}{\*\fldinst ${code}}{\fldrslt ${result}}}`;
const longDate = String.raw`\\@ "d. MMMM yyyy"`;

/** With the control words that Word uses. */
export const wordRtf = [
  String.raw`{\rtf1\ansi{\colortbl;\red0\green0\blue0;}{\*\revtbl{Unknown;}{Clerk;}}{\header Shownheader \chdate  \chtime\par}`,
  String.raw`Shownfirst {\v Secrethidden} {\deleted\revauthdel1 Secretdeleted} {\revised\revauth1 Showninserted}\par`,
  String.raw`{\highlight1 Secrethighlighted} {\*\atnid C}\chatn{\*\annotation Secretcomment}\par`,
  ...['DATE', 'TIME', 'CREATEDATE', 'SAVEDATE', 'PRINTDATE'].map(
    (code) => `${rtfField(`${code} ${longDate}`, '4. maj 2004')}\\par`,
  ),
  `${rtfField(`DATE ${longDate}`, 'den fjerde maj', '\\fldlock')} ${rtfField('TIME', 'halv otte', '\\fldlock')}\\par`,
  `${rtfField('IF 1 = 1 "Shownbranch" "Secretbranch"', 'Shownbranch')} Shownlast\\par}`,
].join('\n');

export const markedWords = (text: string, start: 'Shown' | 'Secret'): string[] =>
  [...new Set(text.match(new RegExp(`${start}[a-z]*`, 'g')))].sort();
