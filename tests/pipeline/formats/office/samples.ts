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
  'xmlns:fo="urn:oasis:names:tc:opendocument:xmlns:xsl-fo-compatible:1.0"',
  'xmlns:xlink="http://www.w3.org/1999/xlink"',
  'xmlns:ooow="http://openoffice.org/2004/writer"',
].join(' ');

const style = (name: string, family: string, attributes: string) =>
  `<style:style style:name="${name}" style:family="${family}"><style:${family}-properties ${attributes}/></style:style>`;
const styles = [
  style('Hidden', 'text', 'text:display="none"'),
  style('Black', 'text', 'fo:color="#000000"'),
  style('Hidden', 'table', 'table:display="false"'),
  style('Black', 'section', 'fo:background-color="#000000"'),
].join('');

export function odt(body: string, manifestEntry = ''): Buffer {
  const type = 'application/vnd.oasis.opendocument.text';
  const entry = (path: string, media: string) =>
    `<manifest:file-entry manifest:full-path="${path}" manifest:media-type="${media}"/>`;
  const files = {
    mimetype: type,
    'content.xml': `<office:document-content ${namespaces} office:version="1.2"><office:automatic-styles>${styles}</office:automatic-styles><office:body><office:text>${body}</office:text></office:body></office:document-content>`,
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

/** LibreOffice writes neither patterns nor hidden shapes, so they replace the red shading and the first box's last property. */
export function hidingDoc(): Buffer {
  const hex = fs.readFileSync(new URL('../../../../fixtures/office/hiding.doc', import.meta.url), 'hex');
  // In [MS-DOC], a `Shd` is two colours and a pattern. In [MS-ODRAW], property 0x3BF has `fHidden`.
  const solid = hex.replaceAll('000000ffff0000000000', '00000000ffffff000100');
  return Buffer.from(solid.replace(/8703.{8}/, 'bf0302000200'), 'hex');
}

export const hiddenFieldDoc = () =>
  fs.readFileSync(new URL('../../../../fixtures/office/hidden-field.doc', import.meta.url));

const p = (content: string) => `<text:p>${content}</text:p>`;
const edition =
  '<text:variable-set text:name="edition" text:display="none" office:value-type="float" office:value="2"/>';
const section = (attributes: string, text: string) =>
  `<text:section text:name="${text}" ${attributes}>${p(text)}</text:section>`;
const condition = (formula: string) => `text:display="condition" text:condition="ooow:${formula}"`;
const cell = (text: string, attributes = '') => `<table:table-cell ${attributes}>${p(text)}</table:table-cell>`;
const row = (cells: string, attributes = '') => `<table:table-row ${attributes}>${cells}</table:table-row>`;
const table = (rows: string, columns = '<table:table-column/>', attributes = '') =>
  `<table:table ${attributes}>${columns}${rows}</table:table>${p('')}`;
const inBlack = (text: string) => `<text:span text:style-name="Black">${text}</text:span>`;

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
  'hidden rows': table(
    row(cell('Shownrow')) +
      row(cell('Secretcollapsed'), 'table:visibility="collapse"') +
      row(cell('Secretfiltered'), 'table:visibility="filter"') +
      `<table:table-row-group table:display="false">${row(cell('Secretgrouped'))}</table:table-row-group>`,
  ),
  'a hidden column': table(
    row(cell('Shownleft', 'table:number-columns-repeated="2"') + cell('Secretcolumn') + cell('Shownright')) +
      row(`${cell('Shownwide', 'table:number-columns-spanned="4"')}${'<table:covered-table-cell/>'.repeat(3)}`),
    '<table:table-column table:number-columns-repeated="2"/><table:table-column table:visibility="collapse"/><table:table-column/>',
  ),
  'a hidden table': table(row(cell('Secrettable')), undefined, 'table:style-name="Hidden"'),
  'a hidden class': p(
    '<text:span text:class-names="Black Hidden">Secretclass</text:span> <text:span text:class-names="Black">Shownclass</text:span>',
  ),
  'a hidden drawing': p(`<draw:polygon draw:display="none">${p('Secretpolygon')}</draw:polygon>`),
  'a black section': `<text:section text:name="b" text:style-name="Black">${p(`${inBlack('Secretblack')} Shownautomatic`)}</text:section>${p(inBlack('Shownblack'))}`,
  'date fields': p('<text:date>Secretdate</text:date> <text:date text:fixed="true">Showndate</text:date>'),
  'dates of creation': p(
    '<text:creation-date>Secretcreated</text:creation-date> <text:creation-date text:fixed="true">Showncreated</text:creation-date>',
  ),
};

const rtfField = (code: string, result: string, flag = '') =>
  String.raw`{\field${flag}{\*\fldinst ${code}}{\fldrslt ${result}}}`;
const longDate = String.raw`\\@ "d. MMMM yyyy"`;

const property = (name: string, value: number) => String.raw`{\sp{\sn ${name}}{\sv ${value}}}`;
const position = String.raw`\shpleft0\shptop0\shpright3000\shpbottom500\shpwr2`;
export const rtfBox = (text: string, hidden = 0, type = 202) =>
  String.raw`{\shp{\*\shpinst${position}${property('shapeType', type)}${property('fHidden', hidden)}{\shptxt\pard\plain ${text}\par}}}`;
export const rtfGroup = (shapes: string, hidden: number) =>
  String.raw`{\shpgrp{\*\shpinst${position}${property('fHidden', hidden)}${shapes}}}`;
const rtfRow = (shading: string, text: string) =>
  String.raw`\trowd${shading}\cellx4000\pard\intbl ${text}\cell\row\pard`;

/** Colour 1 is black, 2 white and 3 blue. */
export const rtf = (...paragraphs: string[]) =>
  String.raw`{\rtf1\ansi{\colortbl;\red0\green0\blue0;\red255\green255\blue255;\red0\green0\blue255;}${paragraphs.map((each) => `\\pard\\plain ${each}\\par\n`).join('')}}`;

/** What LibreOffice drops when it reads RTF. */
export const shadedRtf = rtf(
  String.raw`\shading10000\cfpat1\cbpat2\cf1 Secretparagraph {\cf2 Shownwhite}`,
  String.raw`\shading10000\cfpat2\cf1 Shownonwhite`,
  String.raw`\shading2000\cf1 Shownongrey`,
  String.raw`{\chshdng10000 Secretsolid} {\chcbpat2\chshdng9500 Secretdense} {\chshdng0\chcbpat2 Shownclear}`,
  String.raw`{\cb1 Secretmac \cb0 Shownreset} {\cb2 Shownmac}`,
  rtfRow(String.raw`\clshdng10000`, String.raw`{\cf1 Secretcell}`),
  rtfRow(String.raw`\clcfpat2\clshdng10000`, String.raw`{\cf1 Showncell}`),
  rtfRow(String.raw`\clcbpat1`, rtfField('HYPERLINK "mailto:a@example.org"', String.raw`{\cf3 Secretlink}`)),
  rtfField('HYPERLINK "mailto:a@example.org"', String.raw`{\cf3\highlight1 Secretaddress}`),
  rtfBox('Secretbox', 1) + rtfBox('Shownbox') + rtfBox('Secretrectangle', 1, 1),
  String.raw`Shownanchor {\v\noproof ${rtfBox('Secretanchored')}}{\v\v0 ${rtfBox('Shownagain')}}`,
  String.raw`\v Secretnote {\b ${rtfBox('Secretwhole')}}`,
  String.raw`\pvpg\phpg\posx30000\posy100\absw2000 Secretframe`,
  'Shownlast',
);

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
