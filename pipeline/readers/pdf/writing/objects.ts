// Writes the objects of a new PDF to a file as they come, so that memory does not grow with the number of pages.
import { createHash } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { zlibSync } from 'fflate';

/** References are strings such as `7 0 R`. */
export interface PdfObjects {
  /** A reference for an object that is added later. */
  reserve(): string;
  /** Adds a dictionary or a stream, and returns its reference. */
  add(entries: string, stream?: Uint8Array, reserved?: string): string;
}

export interface PdfFile extends PdfObjects {
  /** The reference of the page tree, which is written after its pages. */
  readonly tree: string;
  finish(pages: readonly string[], catalog: string, info?: string): void;
}

export interface PdfFileOptions {
  /** Called before each write with the size that the file will have. May throw. */
  readonly onSize?: (bytes: number) => void;
  /** Writes a file identifier, which PDF/A requires. It is a hash of the content. */
  readonly identified?: boolean;
}

/**
 * `output` is a file descriptor, or a list for the bytes. The hash of a wrapped scan is its document id, so the bytes
 * that this writes must never change.
 */
export function startPdf(output: number | Uint8Array[], { onSize, identified }: PdfFileOptions): PdfFile {
  const offsets: number[] = [];
  const digest = identified ? createHash('sha256') : null;
  let size = 0;
  const write = (...parts: (string | Uint8Array)[]): void => {
    for (const part of parts) {
      size += part.length;
      onSize?.(size);
      digest?.update(part);
      if (typeof output === 'number') writeFileSync(output, part, 'latin1');
      else output.push(typeof part === 'string' ? Buffer.from(part, 'latin1') : part);
    }
  };
  const reserve = (): string => `${offsets.push(0)} 0 R`;
  const add = (entries: string, stream?: Uint8Array, reference = reserve()): string => {
    const number = Number.parseInt(reference, 10);
    offsets[number - 1] = size;
    if (stream === undefined) write(`${number} 0 obj\n<< ${entries} >>\nendobj\n`);
    else write(`${number} 0 obj\n<< ${entries} /Length ${stream.length} >>\nstream\n`, stream, '\nendstream\nendobj\n');
    return reference;
  };
  write('%PDF-1.7\n%\xe2\xe3\xcf\xd3\n');
  const tree = reserve();
  return {
    tree,
    reserve,
    add,
    finish(pages, catalog, info) {
      add(`/Type /Pages /Count ${pages.length} /Kids [${pages.join(' ')}]`, undefined, tree);
      const root = add(`/Type /Catalog /Pages ${tree} ${catalog}`);
      const infoEntry = info === undefined ? '' : ` /Info ${add(info)}`;
      const table = offsets.map((offset) => `${String(offset).padStart(10, '0')} 00000 n \n`).join('');
      const id = digest?.copy().digest('hex').slice(0, 32);
      const entries = `/Size ${offsets.length + 1} /Root ${root}${infoEntry}${id ? ` /ID [<${id}> <${id}>]` : ''}`;
      const trailer = `trailer\n<< ${entries} >>\nstartxref\n${size}\n%%EOF\n`;
      write(`xref\n0 ${offsets.length + 1}\n0000000000 65535 f \n`, table, trailer);
    },
  };
}

export function addCompressed(pdf: PdfObjects, data: string | Uint8Array, entries = ''): string {
  const bytes = typeof data === 'string' ? Buffer.from(data, 'latin1') : data;
  return pdf.add(`${entries} /Filter /FlateDecode`, zlibSync(bytes));
}

/** UTF-16 in hexadecimal, which needs no escaping. */
export const utf16 = (text: string): string => Buffer.from(text.toWellFormed(), 'utf16le').swap16().toString('hex');

export const textString = (text: string): string => `<feff${utf16(text)}>`;

/** PDF numbers have no exponent. */
export const numbers = (values: readonly number[]): string => values.map((value) => Number(value.toFixed(3))).join(' ');
