// Maps the layout of a meeting to its displayed pages. Hidden text is in no line, so it is left out.

import { hash } from 'node:crypto';
import { displayedBox, pdfPageOf } from '#extractors/layout/geometry/logical-pages.ts';
import { quarterTurn, turnedBox } from '#extractors/layout/geometry/rotation.ts';
import type { Layout, Line } from '#extractors/layout/model.ts';
import { transcribedWords, writtenWords } from '#pipeline/readers/formats/transcriptions/line-words.ts';
import type { MeetingRange, Position } from '#schemas/edits/input.ts';
import type { Box } from '#schemas/pages.ts';
import type { IndexedPage, LayerWord, PageIndex, PageWords } from '#schemas/text-layer.ts';

export interface TextLayer {
  readonly index: PageIndex;
  /** Null if the meeting has no such page. */
  wordsOn(page: number): PageWords | null;
}

export function textLayerOf(layout: Layout, range: MeetingRange | null): TextLayer {
  const textSha256 = hash('sha256', layout.text);
  const lines = Map.groupBy(layout.lines, (line) => pdfPageOf(layout, line.page));
  const origins = Map.groupBy(layout.origins, ({ page }) => page);
  const pages = layout.pdfPages.map(
    ({ number }): IndexedPage => ({
      number,
      turn: origins.get(number)?.[0]?.turn ?? 0,
      lines: (lines.get(number) ?? []).map(({ words }) => [words[0]?.start ?? 0, words.at(-1)?.end ?? 0]),
      before: range?.from.page === number ? areasBeside(layout, range.from, 'before') : [],
      after: range?.to?.page === number ? areasBeside(layout, range.to, 'after') : [],
    }),
  );
  return {
    index: { textSha256, text: layout.text, pages },
    wordsOn: (page) =>
      pages.some(({ number }) => number === page)
        ? {
            textSha256,
            lines: (lines.get(page) ?? []).map((line) => displayedWords(layout, line)),
            ...transcribedOn(layout, page, lines.get(page)),
          }
        : null,
  };
}

function transcribedOn(
  { pdfPages }: Layout,
  number: number,
  lines: readonly Line[] = [],
): Pick<PageWords, 'transcribed' | 'printed'> {
  const page = pdfPages.find((each) => each.number === number);
  if (!page) return {};
  const written = transcribedWords(page);
  const placed = Map.groupBy(
    lines.flatMap(({ words }) => words),
    ({ word }) => written.get(word.line ?? -1),
  );
  const transcribed = [...placed].flatMap(([line, words]) =>
    line ? { text: writtenWords(page, line).join(' '), words: words.map(({ start, end }) => ({ start, end })) } : [],
  );
  return page.transcription ? { transcribed } : { printed: transcribed };
}

function displayedWords(layout: Layout, { page, words }: Line): LayerWord[] {
  return words.map(({ word, start, end }) => {
    const turned = quarterTurn(360 + (word.turned ?? 0) - (layout.origins[page - 1]?.turn ?? 0));
    const box = displayedBox(layout, page, word.box);
    return { text: word.transcribed ?? word.text, box, start, end, ...(turned === 0 ? {} : { turned }) };
  });
}

/** The part of a page before or after a boundary. On a spread it may include the whole other half. */
function areasBeside({ origins }: Layout, { page, side, y, column }: Position, part: 'before' | 'after'): Box[] {
  const own = origins.filter((origin) => origin.page === page);
  const origin = own.at(part === 'before' ? 0 : -1);
  if (!origin) return [];
  const { width, height, left, right } = origin;
  const area = (x1: number, y1: number, x2: number, y2: number): Box => [
    left + x1 * (right - left),
    y1 * height,
    (x2 - x1) * (right - left),
    y2 * height - y1 * height,
  ];
  const { left: from, right: to, top, bottom } = column ?? { left: 0, right: 1, top: y, bottom: y };
  const sameHalf =
    part === 'before'
      ? [area(0, 0, 1, top), area(0, top, from, bottom), area(from, top, to, y)]
      : [area(0, bottom, 1, 1), area(to, top, 1, bottom), area(from, y, to, bottom)];
  const otherHalf: Box = part === 'before' ? [0, 0, left, height] : [right, 0, width - right, height];
  return (origin.side === side ? [...sameHalf, otherHalf] : [otherHalf])
    .filter(([, , wide, high]) => wide >= 1 && high >= 1)
    .map((box) => turnedBox(origin, box, quarterTurn(360 - origin.turn)));
}
