// Describes the errors of the ZIP, image and workbook parsers.
import { MinutebookError } from '#pipeline/system/errors.ts';
import { readLimits } from '#pipeline/system/limits.ts';
import { sourceLimits } from '../limits.ts';
import { type Problem, problem } from '../messages.ts';

export function problemOf(error: unknown, subject: string): Problem {
  if (error instanceof MinutebookError) return problem.parse(error);
  if (Object(error).code === 'ENOSPC')
    return { code: 'limit', message: 'The temporary folder is full. Free some space, or set TMPDIR.' };
  const isInternal = !(error instanceof Error) || error instanceof TypeError || error instanceof RangeError;
  const cause = isInternal ? 'it is damaged' : error.message.slice(0, 200).replace(/\.$/, '');
  return { code: 'not_pdf', message: `The ${subject} cannot be read: ${cause}.` };
}

export function checkCount(count: number, max: number, subject: string, unit: string): void {
  if (count > max)
    throw new MinutebookError('limit', `The ${subject} has more than ${max.toLocaleString('en')} ${unit}. Split it.`);
}

/** Call before any work per page. */
export const checkPages = (count: number, subject: string): void =>
  checkCount(count, readLimits.pages, subject, 'pages');

/** Call before a text is typeset. */
export function checkText(text: string): void {
  checkCount(text.length, sourceLimits.textBytes, 'text', 'characters');
  let start = 0;
  for (const { index } of text.matchAll(/[\s\0]|$/g)) {
    checkCount(index - start, sourceLimits.wordCharacters, 'text', 'characters without a space');
    start = index + 1;
  }
}

export function checkSize(bytes: number, maxBytes: number, subject: string): void {
  if (bytes > maxBytes)
    throw new MinutebookError('limit', `The ${subject} is larger than fileBytes = ${maxBytes.toLocaleString('en')}.`);
}
