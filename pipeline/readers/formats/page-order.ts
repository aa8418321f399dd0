// Orders the images of a folder by their names, and finds gaps in their numbering.
import { imageExtension } from './file-kind.ts';

/** Larger numbers are times or ids, unless most of them rise by one. Cameras count to 9999. */
const maxCounter = 9_999;
/** Numbers are padded to this many digits, so that text order is numeric order. */
const sortDigits = 20;

export const stemOf = (name: string): string => name.replace(imageExtension, '');

/** Text and numbers in turn, starting with text. Case, spaces, `_` and `-` do not count. */
function tokensOf(name: string): string[] {
  const tokens = stemOf(name)
    .normalize('NFC')
    .toLowerCase()
    .split(/(\d{1,20})/);
  return tokens.map((token, index) => (index % 2 ? token.padStart(sortDigits, '0') : token.replace(/[\s_-]/g, '')));
}

/** 2 before 10. It uses no locale data, because the order decides the document's id. */
export function inNaturalOrder<File extends { readonly name: string }>(files: readonly File[]): File[] {
  return files
    .map((file) => ({ file, key: `${tokensOf(file.name).join('\x01')}\0${file.name}` }))
    .sort((one, other) => (one.key < other.key ? -1 : 1))
    .map(({ file }) => file);
}

/** The missing numbers, such as `3` and `7-9`, for names in natural order. */
export function gapsIn(names: readonly string[]): string[] {
  const tokens = names.map(tokensOf);
  const steps = tokens.flatMap((next, index) => stepBetween(tokens[index - 1] ?? [], next) ?? []);
  const isCounter = 2 * steps.filter(({ from, to }) => to === from + 1).length >= steps.length;
  const gaps = steps
    .filter(({ from, to }) => to > from + 1 && (isCounter || to <= maxCounter))
    .map(({ from, to }) => (to === from + 2 ? `${from + 1}` : `${from + 1}-${to - 1}`));
  // A later start is usually a counter that goes on from another folder.
  const [first = [], second = []] = tokens;
  return stepBetween(first, second)?.from === 2 ? ['1', ...gaps] : gaps;
}

/** Null unless the names differ in exactly one number, and in no text before it. So `2v` to `4r` is a step. */
function stepBetween(one: readonly string[], other: readonly string[]): { from: number; to: number } | null {
  const [at, ...later] = one.flatMap((token, index) => (token === other[index] ? [] : [index]));
  if (at === undefined || at % 2 === 0 || one.length !== other.length || later.some((index) => index % 2)) return null;
  return { from: Number(one[at]), to: Number(other[at]) };
}
