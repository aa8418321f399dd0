// Checks the user's logo and embeds it in the style sheet, where an SVG can neither run scripts nor load anything.
import { readFile, stat } from 'node:fs/promises';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { errnoOf } from '#pipeline/system/system-errors.ts';

/** Every visitor loads it before the first page appears. */
export const maxLogoKilobytes = 500;

/** Rejects with `bad_args` unless the file is a complete PNG, JPEG or SVG image. */
export async function logoStyle(file: string): Promise<string> {
  const invalid = (problem: string): MinutebookError => new MinutebookError('bad_args', `The logo ${file} ${problem}.`);
  const unreadable = (error: unknown): never => {
    throw invalid(errnoOf(error) === 'ENOENT' ? 'does not exist' : `cannot be read (${errnoOf(error)})`);
  };
  const status = await stat(file).catch(unreadable);
  if (!status.isFile()) throw invalid('is not a file');
  if (status.size > maxLogoKilobytes * 1000)
    throw invalid(`is larger than ${maxLogoKilobytes} kB. Save a smaller copy`);
  const bytes = await readFile(file).catch(unreadable);
  const type = logoTypeOf(bytes);
  if (type === null) throw invalid('is not a complete PNG, JPEG or SVG image. Save it in one of these formats');
  return `.logo {\n  content: url("data:${type};base64,${bytes.toString('base64')}");\n}\n`;
}

/** Null unless it is a complete image. */
export function logoTypeOf(bytes: Buffer): string | null {
  const text = bytes.toString('latin1');
  if (text.startsWith('\x89PNG\r\n') && text.includes('IEND')) return 'image/png';
  if (text.startsWith('\xff\xd8\xff') && text.lastIndexOf('\xff\xd9') > text.lastIndexOf('\xff\xda'))
    return 'image/jpeg';
  const markup = bytes.toString(text.startsWith('\xff\xfe') ? 'utf16le' : 'utf8');
  // Browsers show no SVG image that lacks the namespace.
  const isSvg = /<svg\s/.test(markup) && markup.includes('http://www.w3.org/2000/svg') && markup.includes('</svg>');
  return isSvg && markup.trimStart().startsWith('<') && !/<html[\s>]/i.test(markup) ? 'image/svg+xml' : null;
}
