// Reads the pages and the attached files back from a PDF that `text-pdf.ts` wrote.
import { inflateSync } from 'node:zlib';
import { sourceLimits } from '#pipeline/readers/formats/limits.ts';
import { streamStart, windowBytes } from '#pipeline/readers/pdf/file-bytes.ts';
import { fonts, type Stroke, type TextPage, type TypedLine, winAnsi } from '../text-pdf.ts';

interface Stream {
  readonly data: Buffer;
  /** The start of the next object, which refers to it. */
  readonly next: string;
}

/** None if a PDF editor has appended an update, whose changes must not be lost. */
export function streamsOf(pdf: Buffer): Stream[] {
  if (
    !/\ntrailer\n<< \/Size \d{1,9} \/Root \d{1,9} 0 R >>\nstartxref\n\d{1,12}\n%%EOF\n$/.test(
      pdf.subarray(-100).toString('latin1'),
    )
  )
    return [];
  const streams: Stream[] = [];
  for (let at = 0; ;) {
    const match = streamStart.exec(pdf.toString('latin1', at, at + windowBytes));
    if (match === null) return streams;
    const start = at + match.index + match[0].length;
    at = start + Number(match[2]);
    streams.push({ data: pdf.subarray(start, at), next: pdf.toString('latin1', at, at + 200).split('\n')[4] ?? '' });
  }
}

export function attachedFiles(streams: readonly Stream[]): { name: string; bytes: Buffer }[] {
  return streams.flatMap(({ data, next }) => {
    const name = /^<< \/Type \/Filespec \/F \(([\w.-]{1,20})\)/.exec(next)?.[1];
    return name ? { name, bytes: data } : [];
  });
}

export function storedPages(streams: readonly Stream[]): TextPage[] {
  const contentOf = ({ data }: Stream): string =>
    inflateSync(data, { maxOutputLength: sourceLimits.textBytes }).toString('latin1');
  const toUnicode = streams
    .filter(({ next }) => next.includes('/Subtype /Type0'))
    .map(contentOf)
    .join();
  const boxes = new Map(
    Array.from(toUnicode.matchAll(/^<(\w{4})> <(\w{4,8})>$/gm), ([, code = '', text = '']) => [
      code,
      Buffer.from(text, 'hex').swap16().toString('utf16le'),
    ]),
  );
  return streams.flatMap((stream) => {
    const size = /MediaBox \[0 0 ([\d.]{1,9}) ([\d.]{1,9})\]/.exec(stream.next);
    if (!size) return [];
    const [width, height] = [Number(size[1]), Number(size[2])];
    const rows = contentOf(stream)
      .split('\n')
      .map((row) => row.split(' '));
    return {
      width,
      height,
      lines: rows.filter((row) => row.at(-1) === 'Tj').map((row) => lineOf(row, height, boxes)),
      strokes: rows
        .filter((row) => row.at(-1) === 'S')
        .map(([x1, y1, , x2, y2]): Stroke => [Number(x1), height - Number(y1), Number(x2), height - Number(y2)]),
    };
  });
}

/** `/Text 1 Tf 10 0 0 10 x y Tm <…> Tj`. Every other string is one box. */
function lineOf(row: readonly string[], height: number, boxes: ReadonlyMap<string, string>): TypedLine {
  const decoded = (hex: string): string =>
    Buffer.from(hex, 'hex')
      .toString('latin1')
      .replace(/[\x80-\x9F]/g, (code) => winAnsi.charAt(code.charCodeAt(0) - 128));
  const strings = row.filter((token) => token.startsWith('<')).map((token) => token.slice(1, -1));
  return {
    text: strings.map((hex, i) => (i % 2 ? boxes.get(hex) : decoded(hex))).join(''),
    x: Number(row[7]),
    baseline: height - Number(row[8]),
    font: fonts.findIndex(([name]) => `/${name}` === row[0]),
  };
}
