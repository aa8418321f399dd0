// Turns an accepted answer into a page of a transcription, with a PAGE XML file as its source.
import { hash } from 'node:crypto';
import { quarterTurn, turnedBox } from '#extractors/layout/geometry/rotation.ts';
import type { PageInk } from '#pipeline/public/pdf-writer/messages.ts';
import { median } from '#pipeline/readers/formats/transcriptions/measure.ts';
import type {
  Point,
  TranscribedLine,
  TranscribedPage,
  TranscribedWord,
} from '#pipeline/readers/formats/transcriptions/model.ts';
import { type NewPage, packed } from '#pipeline/readers/formats/transcriptions/repository.ts';
import type { Box } from '#schemas/pages.ts';
import type { Placement } from './alignment.ts';
import { pageFile } from './page-file.ts';
import type { PageAnswer } from './prompt.ts';

const furnitureOf = {
  body: undefined,
  margin: 'margin',
  header: 'running-line',
  'page-number': 'page-number',
} as const;

/** In line spacings from the middle of the small letters. */
const extent = { above: 0.5, baseline: 0.17, below: 0.42 } as const;

/** Also divides lines at line breaks, and drops control characters. */
export function withoutEmptyLines({ rotation, regions }: PageAnswer): PageAnswer {
  const tidied = regions.map((region) => ({
    ...region,
    lines: region.lines
      .flatMap(({ y, text }) =>
        text.split('\n').map((part) => ({
          y,
          text: part
            .replace(/[^\P{C}\t]/gu, '')
            .normalize()
            .trim(),
        })),
      )
      .filter(({ text }) => /[^\s⟦⟧]/u.test(text)),
  }));
  return { rotation, regions: tidied.filter(({ lines }) => lines.length > 0) };
}

export function storedPage(
  page: number,
  model: string,
  answer: PageAnswer,
  ink: PageInk,
  placement: Placement | null,
): NewPage {
  const displayed = (box: Box): Box => turnedBox(ink, box, quarterTurn(360 - answer.rotation));
  const [, , width, height] = displayed([0, 0, ink.width, ink.height]);
  const regions = answer.regions.map(({ kind, lines }) => ({
    furniture: furnitureOf[kind],
    lines: lines.map((line) => {
      const path = placement?.get(line);
      return { ...(path && outlineOf(path, ink, displayed)), words: wordsIn(line.text) };
    }),
  }));
  const text: TranscribedPage = { size: [width, height], unit: 'pixel', regions };
  const [name, file] = [`page-${page}.xml`, Buffer.from(pageFile(text, model))];
  const source = { name, sha256: hash('sha256', file), format: 'page', producer: model } as const;
  const entry = { ...source, page, machine: { model, placed: placement !== null } };
  return { ...packed(entry, JSON.stringify(text)), file, path: name };
}

/** The baseline has a point for each third of the line, which follows a curved page but no single letter. */
function outlineOf(
  path: readonly Point[],
  { spacing, height }: PageInk,
  displayed: (box: Box) => Box,
): Omit<TranscribedLine, 'words'> {
  const third = Math.max(Math.ceil(path.length / 3), Math.min(path.length, 9));
  const heights = [0, (path.length - third) >> 1, path.length - third].map((from) =>
    median(path.slice(from, from + third).map(([, y]) => y)),
  );
  const row = (y: number, by: number): number => Math.round(Math.max(0, Math.min(height, y + by * spacing)));
  const [left, right] = [Math.floor(path[0]?.[0] ?? 0), Math.ceil(path.at(-1)?.[0] ?? 0)];
  const [top, bottom] = [row(Math.min(...heights), -extent.above), row(Math.max(...heights), extent.below)];
  const baseline = heights
    .map((y, index) => displayed([left + ((index * (right - left)) >> 1), row(y, extent.baseline), 0, 0]))
    .map(([x, y]): Point => [x, y]);
  return { box: displayed([left, top, right - left, bottom - top]), baseline };
}

/** The layout reads `1[?]` as 1, so a number with an illegible digit becomes illegible as a whole. */
function wordsIn(line: string): TranscribedWord[] {
  return line.split(/⟦([^⟧]{0,500})⟧?/u).flatMap((part, index) =>
    (part.match(/[^\s⟦⟧]{1,500}/gu) ?? []).map((word) => ({
      text: /\d/u.test(word) && word.includes('[?]') ? '[?]' : word,
      ...(index % 2 === 1 && { struck: true as const }),
    })),
  );
}
