// Finds the pages that repeat the scan before them in type, as in the PDFs of Transkribus, and empties them.
import type { PageModel, TextStyle } from '#schemas/pages.ts';
import { diceCoefficient } from '../text/similarity.ts';
import { picturesOf } from './pictures.ts';
import { readWords } from './scan-layer.ts';
import { judgementThresholds as t } from './thresholds.ts';

/** The words are dropped, not kept as furniture: those that are blacked out on the scan must be in no text. */
export function withoutTypedCopies(pages: readonly PageModel[]): PageModel[] {
  const pairs = pages.flatMap((copy, index) => {
    const scan = pages[index - 1];
    return scan && isScan(scan) && !isScan(copy) && copy.words.length > 0 ? { scan, copy } : [];
  });
  const alike = new Set(pairs.filter(({ scan, copy }) => similarity(scan, copy) >= t.copyShare));
  // A redaction tool may have removed most of a scan's layer, and left its copy whole.
  const isHabit = 2 * alike.size > pairs.length && pairs.every(({ scan, copy }) => hasSameSize(scan, copy));
  const copies = new Set((isHabit ? pairs : [...alike]).map(({ copy }) => copy));
  return pages.map((page, index) => {
    const next = pages[index + 1];
    if (copies.has(page)) return { ...page, layerFinding: 'typed-copy', words: [], rules: [], areas: [], links: [] };
    return next && copies.has(next) ? { ...withStruckWords(page, next), hasTypedCopy: true } : page;
  });
}

/** Only the copy shows which words the transcriber marked as struck through. */
function withStruckWords(scan: PageModel, copy: PageModel): PageModel {
  const struck = copy.words.map(({ style }) => copy.styles[style]?.struck === true);
  if (!struck.includes(true) || scan.words.length !== copy.words.length) return scan;
  return {
    ...scan,
    styles: [...scan.styles, ...scan.styles.map((style): TextStyle => ({ ...style, struck: true }))],
    words: scan.words.map((word, index) =>
      struck[index] && word.text === copy.words[index]?.text
        ? { ...word, style: word.style + scan.styles.length }
        : word,
    ),
  };
}

const isScan = (page: PageModel): boolean => page.images.length > 0 && picturesOf(page).share >= t.pagePicture;

const hasSameSize = (one: PageModel, other: PageModel): boolean =>
  Math.abs(one.width - other.width) < 1 && Math.abs(one.height - other.height) < 1;

/** A redacted word stands for any word of the copy. */
function similarity(scan: PageModel, copy: PageModel): number {
  const [own = [], typed = []] = [scan, copy].map((page) => readWords(page).map(({ text }) => text));
  const redacted = scan.words.filter(({ hidden }) => hidden === 'redacted').length;
  const total = own.length + typed.length;
  return (diceCoefficient(own, typed) * total + 2 * Math.min(redacted, typed.length)) / (total + redacted);
}
