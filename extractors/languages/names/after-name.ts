// Reads the degrees, parties and call signs that follow a full name, which are not people.
//
//   Ann Holm, BA MPA      Bo Ek, Green Party      Ida Lund, K2ABC

import { fold } from '#extractors/text/folding.ts';
import { degrees } from '#extractors/text/international.ts';
import { sliceOf } from '#extractors/text/span.ts';
import { core } from './name-pieces.ts';
import { areInitialsOf, isCallSign } from './name-shape.ts';
import { isPartyName, type NameWords } from './name-words.ts';
import type { Reading } from './reading.ts';

export function afterName(name: string, reading: Reading, text: string, words: NameWords): Reading {
  if (!name.includes(' ')) return reading;
  const { piece } = reading;
  const printed = sliceOf(text, core(piece)).trim();
  const [wordBefore = ''] = /\S{1,30}(?=,? $)/u.exec(text.slice(Math.max(0, piece.start - 32), piece.start)) ?? [];
  if (isCallSign(printed) && piece.before === 'comma' && !/\d/u.test(wordBefore)) return { kind: 'contact', piece };
  if (printed.split(' ').every((word) => degrees.has(word.replaceAll('.', ''))) && !areInitialsOf(printed, name))
    return { kind: 'honour', piece };
  return (piece.before === 'comma' || piece.before === 'dash') && isPartyName(fold(printed), words)
    ? { kind: 'party', piece }
    : reading;
}
