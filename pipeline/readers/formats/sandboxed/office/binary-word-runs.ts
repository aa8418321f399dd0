// Reads the text of a Word 97-2003 file, and whether each run is concealed. The names in comments are those of [MS-DOC].
import cfb from 'cfb';
import { dropDownField, type OriginalRun, type OriginalText } from './original-text.ts';

/** Offsets in the file's header (`Fib`). A place in the table stream is followed by its length. */
const header = { flags: 0x0a, bodyLength: 0x4c, boxesLength: 0x64, formatting: 0xfa, pieces: 0x1a2 } as const;
const secondTableFlag = 0x200;
const pageBytes = 512;
/** sprmCFRMarkDel and sprmCFVanish. Moved text is saved as deleted and inserted. */
const concealing: ReadonlySet<number> = new Set([0x0800, 0x083c]);
/** By the highest three bits of a property's code. With 0, the first byte of the value gives its length. */
const valueBytes = [1, 1, 2, 4, 2, 2, 0, 3];
const marks = { shape: '\x08', fieldStart: '\x13', fieldResult: '\x14', fieldEnd: '\x15', optionalHyphen: '\x1f' };

/** Throws if the file is damaged. */
export function binaryWordRuns(doc: Buffer): OriginalText {
  const container = cfb.read(doc, { type: 'buffer' });
  const stream = (name: string): Buffer => Buffer.from(cfb.find(container, `/${name}`)?.content ?? []);
  const main = stream('WordDocument');
  const table = stream(main.readUInt16LE(header.flags) & secondTableFlag ? '1Table' : '0Table');
  const part = (at: number): Buffer => table.subarray(main.readUInt32LE(at)).subarray(0, main.readUInt32LE(at + 4));
  const concealed = concealedBytes(main, part(header.formatting));
  const bodyLength = main.readUInt32LE(header.bodyLength);
  const hasBoxes = main.readUInt32LE(header.boxesLength) > 0;
  const runs: Record<'body' | 'asides', { text: string; isConcealed: boolean }[]> = { body: [], asides: [] };
  /** The instruction of each open field, or null once its result has begun. */
  const fields: (string | null)[] = [];
  let [position, concealsObject] = [0, false];
  for (const [character, offset] of charactersOf(main, part(header.pieces))) {
    const [own, isConcealed] = [position++ < bodyLength ? runs.body : runs.asides, concealed[offset] === 1];
    const instruction = fields.at(-1);
    if (character === marks.fieldStart) fields.push('');
    else if (character === marks.fieldResult || character === marks.fieldEnd) {
      concealsObject ||= isConcealed && dropDownField.test(fields.at(-1) ?? '');
      fields.pop();
      if (character === marks.fieldResult) fields.push(null);
    } else if (typeof instruction === 'string') fields[fields.length - 1] = (instruction + character).slice(0, 40);
    else if (character === marks.shape) concealsObject ||= isConcealed && hasBoxes;
    else if (character !== marks.optionalHyphen) extend(own, { text: character, isConcealed });
  }
  return { ...runs, concealsObject };
}

function extend(runs: { text: string; isConcealed: boolean }[], run: OriginalRun): void {
  const last = runs.at(-1);
  if (last?.isConcealed === run.isConcealed) last.text += run.text;
  else runs.push({ ...run });
}

/** Each character in the order of the text, with its offset in the main stream. `pieces` is a `Clx`. */
function* charactersOf(main: Buffer, pieces: Buffer): Iterable<[string, number]> {
  let start = 0;
  while (pieces[start] === 1) start += 3 + pieces.readUInt16LE(start + 1);
  const list = pieces.subarray(start + 5);
  const count = Math.floor((list.length - 4) / 12);
  let left = main.length;
  for (let piece = 0; piece < count; piece++) {
    const length = list.readUInt32LE(4 * piece + 4) - list.readUInt32LE(4 * piece);
    const place = list.readUInt32LE(4 * (count + 1) + 8 * piece + 2);
    const [width, first] = place & 0x40000000 ? [1, (place & 0x3fffffff) >>> 1] : [2, place];
    left -= Math.abs(length);
    if (left < 0) throw new Error('it has more text than bytes');
    for (let offset = first; offset < first + length * width; offset += width)
      yield [String.fromCharCode(main.readUIntLE(offset, width)), offset];
  }
}

/** Has 1 at each offset of the main stream whose character is concealed. `pages` is a `PlcBteChpx`. */
function concealedBytes(main: Buffer, pages: Buffer): Uint8Array {
  const concealed = new Uint8Array(main.length);
  const count = Math.floor((pages.length - 4) / 8);
  for (let index = 0; index < count; index++) {
    const page = main.subarray(pageBytes * (pages.readUInt32LE(4 * (count + 1 + index)) & 0x3fffff));
    const runs = page.readUInt8(pageBytes - 1);
    for (let run = 0; run < runs; run++) {
      const at = 2 * page.readUInt8(4 * (runs + 1) + run);
      if (at > 0 && conceals(page.subarray(at + 1, at + 1 + page.readUInt8(at))))
        concealed.fill(1, page.readUInt32LE(4 * run), page.readUInt32LE(4 * run + 4));
    }
  }
  return concealed;
}

/** An odd value means "on", or "the opposite of the style". */
function conceals(properties: Buffer): boolean {
  for (let at = 0; at + 2 < properties.length;) {
    const [code, value] = [properties.readUInt16LE(at), properties.readUInt8(at + 2)];
    if (concealing.has(code) && value % 2 === 1) return true;
    at += 2 + (valueBytes[code >> 13] || 1 + value);
  }
  return false;
}
