// Replaces the RTF control words whose meaning LibreOffice drops by others that it carries over. It does not parse RTF.
import { black, white } from '#pipeline/readers/pdf/graphics/colour.ts';
import { mixed } from '../formatted/word/colours.ts';

/** LibreOffice keeps a shape's name, but not that it is hidden. A number follows, because names must differ. */
export const hiddenShapeName = 'minutebook-hidden';

export function preparedRtf(rtf: Buffer): Buffer {
  const text = withHiddenShapesNamed(rtf.toString('latin1', rtf.indexOf('{')));
  return Buffer.from(withPlainFills(withoutLinkedPictures(text)), 'latin1');
}

/**
 * LibreOffice's RTF filter reads the file that an INCLUDEPICTURE field names, whatever the profile says. It looks for
 * exactly these bytes, and shows the saved result of a field that it does not know.
 */
const withoutLinkedPictures = (rtf: string): string => rtf.replace(/INCLUDEPICTURE/gi, 'IGNOREDPICTURE');

const shapeStart = /(?=\{\s{0,9}\\shp(?:grp)?(?![a-z]))/;
const groupStart = /^\{\s{0,9}\\shpgrp/;
const shapeText = /\{\s{0,9}\\shptxt(?![a-z])/;
const hiddenProperty = /\\sn\s{1,9}fHidden\s{0,9}\}\s{0,9}\{\s{0,9}\\sv\s{1,9}1/;

function withHiddenShapesNamed(rtf: string): string {
  let hiddenShapes = 0;
  const parts = rtf.split(shapeStart).map((part, index, all) => {
    // The properties of a group end where its first shape begins.
    const end = groupStart.test(part) ? part.length : part.search(shapeText);
    const properties = part.slice(0, end);
    if (end < 0 || !(hiddenProperty.test(properties) || endsInHiddenText(all[index - 1] ?? ''))) return part;
    hiddenShapes += 1;
    return String.raw`${properties}{\sp{\sn wzName}{\sv ${hiddenShapeName}${hiddenShapes}}}${part.slice(end)}`;
  });
  return parts.join('');
}

/** Word repeats all character formatting in the group around a shape. */
function endsInHiddenText(rtf: string): boolean {
  const group = rtf.slice(Math.max(rtf.lastIndexOf('{'), rtf.lastIndexOf('}')) + 1);
  const switches = group.replaceAll('\\\\', '').match(/\\(?:v[01]?|plain)(?![a-z\d])/g);
  return /^\\v1?$/.test(switches?.at(-1) ?? '');
}

/** For characters, paragraphs and cells: a pattern's density in hundredths of a percent, its colour, and the fill. */
const shadings = [
  { density: 'chshdng', pattern: 'chcfpat', fill: 'chcbpat' },
  { density: 'shading', pattern: 'cfpat', fill: 'cbpat' },
  { density: 'clshdng', pattern: 'clcfpat', fill: 'clcbpat' },
  { density: 'clshdngraw', pattern: 'clcfpatraw', fill: 'clcbpatraw' },
] as const;

/** Control words in a row that format the same text or cell. An escaped backslash starts none. */
const formatting = /\\\\|(?:\\(?!cellx|(?:pard?|plain)(?![a-z]))[a-z]{1,32}-?\d{0,10}\s{0,9}){1,200}/g;
const colourTable = '\\colortbl';
/** More added colours than any real document needs. */
const maxAddedColours = 1_000;

/** LibreOffice ignores patterns, which may be solid black, and `\cb`, with which macOS highlights text. */
function withPlainFills(rtf: string): string {
  const start = rtf.indexOf(colourTable);
  const table = start < 0 ? undefined : rtf.slice(start, rtf.indexOf('}', start));
  const entries = (table?.slice(colourTable.length) ?? ';').split(';').slice(0, -1);
  const added: string[] = [];
  const indexOf = (entry: string): number => {
    if (!added.includes(entry) && added.push(entry) > maxAddedColours) throw new Error('it has too many colours');
    return entries.length + added.indexOf(entry);
  };
  // `\cb0` ends a highlight, even in a file whose first colour is black.
  const noFill = (): number => (colourOfEntry(entries[0]) ? indexOf(entryOf(white)) : 0);
  const text = rtf.replace(formatting, (words) => {
    let own = words.replace(/\\cb(\d{1,5})/g, (_, index) => `\\chcbpat${Number(index) || noFill()}`);
    if (!/sh(?:dng|ading)/.test(own)) return own;
    const numberAfter = (word: string): number => Number(new RegExp(`\\\\${word}(\\d{1,5})`).exec(own)?.[1] ?? 0);
    const colourAfter = (word: string): string | undefined => colourOfEntry(entries[numberAfter(word) || -1]);
    for (const { density, pattern, fill } of shadings) {
      const share = Math.min(1, numberAfter(density) / 10_000);
      if (share === 0) continue;
      const colour = mixed(colourAfter(pattern) ?? black, colourAfter(fill) ?? white, share);
      own = own.replace(new RegExp(`\\\\(?:${density}|${fill})\\d{1,5}`, 'g'), `\\${fill}${indexOf(entryOf(colour))}`);
    }
    return own;
  });
  if (added.length === 0) return text;
  const colours = `${colourTable}${[...entries, ...added].join(';')};`;
  return table === undefined
    ? text.replace(/^\{\\rtf\d?/, (header) => `${header}{${colours}}`)
    : text.replace(table, () => colours);
}

const channels = ['red', 'green', 'blue'] as const;

/** Undefined for the automatic colour. */
function colourOfEntry(entry = ''): string | undefined {
  const values = channels.map((name) => new RegExp(`\\\\${name}(\\d{1,3})`).exec(entry)?.[1]);
  return values.some(Boolean)
    ? `#${Buffer.from(values.map((value) => Number(value ?? 0))).toString('hex')}`
    : undefined;
}

function entryOf(colour: string): string {
  const values = Buffer.from(colour.slice(1), 'hex');
  return channels.map((name, index) => `\\${name}${values[index]}`).join('');
}
