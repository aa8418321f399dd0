// Rejoins names that contain a list separator.

import { nameParticles } from '#extractors/text/international.ts';
import { isInvertedInitials } from '#extractors/text/name-suffixes.ts';
import { type Span, sliceOf, trimmed } from '#extractors/text/span.ts';
import { core } from './name-pieces.ts';
import type { Reading } from './reading.ts';

/** Joins "Holm, P." and "Rui de Sousa e Silva", which the comma or conjunction split. */
export function withWholeNames(text: string, readings: readonly Reading[]): readonly Reading[] {
  const out: Reading[] = [];
  for (const [i, reading] of readings.entries()) {
    const last = out.at(-1);
    if (
      last?.kind === 'name' &&
      last.name.end === last.piece.end &&
      continues(text, last.name, reading, readings[i + 1])
    ) {
      const { end, brackets } = reading.piece;
      const name = trimmed(text, { start: last.name.start, end: core(reading.piece).end });
      out[out.length - 1] = { ...last, name, piece: { ...last.piece, end, brackets } };
    } else out.push(reading);
  }
  return out;
}

function continues(text: string, name: Span, { kind, piece }: Reading, next: Reading | undefined): boolean {
  const isFull = /\p{Lu}\S{0,40}\s/u.test(text.slice(name.start, name.end));
  const printed = sliceOf(text, core(piece));
  if (piece.before === 'comma') return !isFull && isInvertedInitials(printed);
  const isParticle = nameParticles.has(text.slice(name.end, piece.start).trim());
  return isFull && isParticle && kind === 'name' && !printed.includes(' ') && next !== undefined;
}
