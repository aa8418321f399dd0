// Finds the private persons that any answer of a model names, even a rejected, stale or replaced one.

import type { Layout } from '#extractors/layout/model.ts';
import type { Span } from '#extractors/text/span.ts';
import type { DocumentInput } from '#schemas/edits/input.ts';
import { attemptsIn } from './apply.ts';
import { findWords, placeBlocks, pointersInto } from './pointers.ts';

/** A name that is not where its pointer says is looked for in the whole text. */
export function answeredPersons(layout: Layout, inputs: readonly DocumentInput[]): Span[] {
  const parts = attemptsIn(inputs).flatMap((attempt) => attempt.parts ?? []);
  return parts.flatMap(({ runs, answer: { privatePersons = [] } }) => {
    if (privatePersons.length === 0) return [];
    const { resolve } = pointersInto(layout, placeBlocks(layout, runs), { anchored: 0, dropped: 0 });
    return privatePersons.flatMap((pointer) => {
      const name = pointer.split('|')[1] || runs.flat()[Number.parseInt(pointer, 10) - 1]?.quote || pointer;
      return resolve(pointer) ?? findWords(layout, { start: 0, end: layout.text.length }, name);
    });
  });
}
