// Finds the line and page breaks that a transcription or a text file copies from its original.
//
//   Das Gesuch wird abge-      ← short, and yet the word goes on
//   Seite 48                   ← a page of the original, not of this document
//   lehnt.

import { lexicons } from '#extractors/languages/languages.ts';
import { doubtfulPageLine, pageLine } from '#extractors/languages/notations.ts';
import type { PageModel, ReadDocument } from '#schemas/pages.ts';
import type { Block, Line } from '../model.ts';
import { endsBroken } from '../word-breaks.ts';
import { endsOpen, endsSentence } from './transcriptions.ts';

/** In line distances: a larger step has an empty line in it. */
const emptyLineStep = 1.5;
/** The hyphen before these is a dash: `Resolved-` / `that the pump be sold`. */
const conjunctions = new Set(lexicons.flatMap(({ language }) => language.general.that));

/** The pages whose breaks are not those of a word processor. */
export function copiedPages({ typeset }: ReadDocument['info'], pages: readonly PageModel[]): Set<number> {
  const copied = pages.filter(({ transcription }) => typeset || transcription);
  return new Set(copied.map(({ number }) => number));
}

/** Lines that only number a page. One that could also be an item's number or a sum must interrupt a sentence. */
export function pageMarkLines(blocks: readonly Block[], copied: ReadonlySet<number>): Set<Line> {
  const lines = blocks.flatMap(({ cell, lines }) => (cell ? [] : lines)).filter(({ page }) => copied.has(page));
  const stepTo = (at: number): number => {
    const [above, line] = [lines[at - 1], lines[at]];
    return line && above?.page === line.page ? line.baseline - above.baseline : Infinity;
  };
  const interrupts = (at: number): boolean => {
    const [above = '', own = '', below = ''] = [-1, 0, 1].map((step) => lines[at + step]?.text);
    if (endsBroken(above)) return /^\p{Ll}/u.test(below);
    const isApart = stepTo(at) > emptyLineStep * Math.min(stepTo(at - 1), stepTo(at + 2));
    const goesOn = /^\p{Ll}/u.test(below) || endsOpen(above);
    if (!goesOn || endsSentence(above)) return false;
    return /^\d{1,4}$/u.test(own) ? isApart && !opensWithCurrency(below) : isApart || /^\W/u.test(own);
  };
  return new Set(
    lines.filter(({ text }, at) => pageLine.test(text) || (doubtfulPageLine.test(text) && interrupts(at))),
  );
}

function opensWithCurrency(text: string): boolean {
  const word = /^\p{L}{1,20}/u.exec(text)?.[0].toLowerCase() ?? '';
  return lexicons.some(({ currencies }) => currencies.has(word));
}

/** True if `line` starts with the rest of the last word of `above`. */
export function completesWord(above: Line, line: Line): boolean {
  const [first = ''] = line.text.toLowerCase().split(' ', 1);
  if (!endsBroken(above.text) || conjunctions.has(first) || /^\p{L}[.)] /u.test(line.text)) return false;
  const isCapitals = /\p{Lu}{2}.$/u.test(above.text);
  return (isCapitals ? /^[-=¬]?\p{Lu}{2}/u : /^[-=¬]?\p{Ll}/u).test(line.text);
}
