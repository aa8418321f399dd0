// Reduces file names to what the files of one series have in common.
import { memoised } from '../../memoised.ts';
import { nameWords } from '../names.ts';

/** Digits that a name needs before its shape says anything: a year, or a running number. */
const minDigits = 4;

/** The words of the name, without its numbers: `240305_board.pdf` → `# board`. Empty if it has no word. */
export const fileNamePattern = memoised((name) => {
  const pattern = nameWords(withoutExtension(name)).join(' ').replaceAll(/\d+/g, '#');
  return /\p{L}{3}/u.test(pattern) ? pattern : '';
});

/** The places of its digits, words and separators: `240305_board.pdf` → `000000_a`. Empty if it has few digits. */
export const fileNameShape = memoised((name) => {
  const shape = withoutExtension(name)
    .replaceAll(/[\p{L}\p{M}]+/gu, 'a')
    .replaceAll(/\d/g, '0');
  return shape.split('0').length > minDigits ? shape : '';
});

const withoutExtension = (name: string): string => name.replace(/(?:\.[a-z]{2,5}){1,2}$/i, '');
