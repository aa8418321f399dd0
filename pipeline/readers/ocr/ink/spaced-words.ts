// Joins the letters of a word that a typist has spaced for emphasis.
//
//    blev  i k k e  godkendt      →      blev ikke godkendt
import { runsOf } from '#extractors/text/runs.ts';
import { boundsOf, type HocrLine, type HocrWord } from '../engine/hocr.ts';
import { quantile } from '../lines/text-lines.ts';
import { meanConfidence } from '../ocr-page.ts';
import { spacedLetters as t } from './thresholds.ts';

const widthOf = ({ bounds }: HocrWord): number => bounds[2] - bounds[0];

/** An engine may join some of the letters itself: "i kk e". */
export function withSpacedWordsJoined(lines: readonly HocrLine[], isListed: (text: string) => boolean): HocrLine[] {
  const pitch = quantile(
    lines.flatMap(({ words }) => words.map((word) => widthOf(word) / word.text.length)),
    0.5,
  );
  const isPiece = (word: HocrWord): boolean =>
    /^\p{L}[.,:;]?$/u.test(word.text) ||
    (/^\p{L}{2,9}[.,:;]?$/u.test(word.text) && widthOf(word) > t.min * pitch * word.text.length);
  return lines.map((line) => {
    const runs = runsOf(
      line.words,
      (last, next) => isPiece(last) && isPiece(next) && /\p{L}$/u.test(last.text) && gapOf(last, next) < t.max * pitch,
    );
    return { ...line, words: runs.flatMap(byWiderGaps).flatMap((run) => asOneWord(run, isListed)) };
  });
}

const gapOf = (last: HocrWord, next: HocrWord): number => next.bounds[0] - last.bounds[2];

/** Two spaced words are further apart than their letters. */
function byWiderGaps(run: readonly HocrWord[]): HocrWord[][] {
  const usual = quantile(
    run.slice(1).map((word, at) => gapOf(run[at] ?? word, word)),
    0.4,
  );
  return runsOf(run, (last, next) => gapOf(last, next) <= t.wordGap * usual);
}

/** Initials and the crosses of a table are single letters too. */
function asOneWord(run: readonly HocrWord[], isListed: (text: string) => boolean): readonly HocrWord[] {
  const text = run.map((word) => word.text).join('');
  const singles = run.filter((word) => !/\p{L}{2}/u.test(word.text)).length;
  const isSpaced =
    run.length > 1 && (singles >= 2 || /^\p{Ll}{3,5}$/u.test(text)) && new Set(text.toLowerCase()).size > 1;
  if (!isSpaced || !/^(?:\p{Lu}?\p{Ll}{2}|\p{Lu}{3})/u.test(text) || !isListed(text)) return run;
  return [{ text, bounds: boundsOf(run), confidence: Math.round(100 * meanConfidence(run)) / 100 }];
}
