// Splits the body text into the units that a profile's lists are matched with: sentences, labels, cells and runs of one font style.
//
//   4. Budget: The plan was presented. It was approved.
//   ^  ^ unit  ^ unit                  ^ unit
//   marker
import { spansIn } from '#extractors/annotations/spans.ts';
import { type Block, type Line, type PlacedWord, right } from '#extractors/layout/model.ts';
import { numberMark } from '#extractors/layout/number-marks.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import type { Span } from '#extractors/text/span.ts';

type Boundary = 'block' | 'cell' | 'line' | 'sentence' | 'colon' | 'style' | 'dash';

export interface Unit extends Span {
  /** Where the text starts, after a bullet or number. */
  readonly textStart: number;
  /** What separates it from the unit before. */
  readonly boundary: Boundary;
  readonly block: Block;
  readonly line: Line;
  readonly words: readonly PlacedWord[];
}

/** A run-in heading or label has at most this many words. */
const maxLeadWords = 14;
/** A line this long, in characters, was probably wrapped. */
const minWrappedLength = 45;
/** Points of free space, besides the next word's width, that show a line was ended on purpose. */
const lineSlack = 25;

/** A line that starts with a bullet or a label is no continuation, even below a full line. */
const opensEntry = /^(?:[^\p{L}\p{N}\s("“„«&–—-]{1,3} \p{Lu}|\p{Lu}\p{L}{1,20}(?: \p{L}{1,20}){0,2} ?:)/u;

export function unitsOf(segmented: Segmented): Unit[] {
  const { layout } = segmented;
  const styles = new Map(layout.pages.map((page) => [page.number, page.styles]));
  const emphasis = (line: Line, { word }: PlacedWord): boolean => styles.get(line.page)?.[word.style]?.bold ?? false;
  const units: Unit[] = [];
  for (const piece of layout.blocks.flatMap((block) => piecesOf(block, segmented, emphasis))) {
    const previous = units.at(-1);
    const unit = withMarker(piece, segmented);
    if (previous && continues(previous, unit, layout.text)) {
      const textStart = previous.textStart < previous.end ? previous.textStart : unit.start;
      units[units.length - 1] = { ...previous, textStart, end: unit.end, words: [...previous.words, ...unit.words] };
    } else units.push(unit);
  }
  return units.map((unit) => (unit.textStart < unit.end ? unit : { ...unit, textStart: unit.start }));
}

function piecesOf(
  block: Block,
  { layout, lexicon }: Segmented,
  bold: (line: Line, word: PlacedWord) => boolean,
): Unit[] {
  const sentences = new Set(sentencesIn(layout.text, block, lexicon).map(({ start }) => start));
  const edge = block.lines.reduce((max, { box }) => Math.max(max, right(box)), 0);
  const pieces: (Unit & { end: number; words: PlacedWord[] })[] = [];
  const boundaryAt = (line: Line, placed: PlacedWord, i: number): Boundary | null => {
    const piece = pieces.at(-1);
    const before = piece?.words.at(-1);
    if (!piece || !before) return layout.text[block.start - 1] === '\t' ? 'cell' : 'block';
    if (before.end >= placed.start) return null;
    if (i === 0 && right(before.word.box) + placed.word.box[2] + lineSlack < edge) return 'line';
    if (i === 0 && opensEntry.test(line.text)) return 'line';
    if (before.word.text.endsWith(':')) return 'colon';
    if (sentences.has(placed.start)) return 'sentence';
    if (piece.words.length > maxLeadWords) return null;
    const endsBold = line.source !== 'ocr' && !bold(line, placed) && piece.words.every((word) => bold(line, word));
    if (endsBold || (i > 0 && i === line.underlinedLead)) return 'style';
    return pieces.length <= 2 && /^[–—-]$/u.test(placed.word.text) ? 'dash' : null;
  };
  for (const line of block.lines)
    for (const [i, placed] of line.words.entries()) {
      const { start, end } = placed;
      const boundary = boundaryAt(line, placed, i);
      const piece = pieces.at(-1);
      if (boundary) pieces.push({ start, end, textStart: start, boundary, block, line, words: [placed] });
      else if (piece) {
        piece.words.push(placed);
        piece.end = end;
      }
    }
  return pieces;
}

function withMarker(unit: Unit, { folded, lexicon, layout }: Segmented): Unit {
  const { start, end, words } = unit;
  const afterBullet = words.find(({ word }) => /[\p{L}\p{N}§]/u.test(word.text))?.start ?? end;
  const mark = numberMark(folded.slice(afterBullet, end), lexicon, layout.text.slice(afterBullet, end));
  const afterMark = Math.max(start, afterBullet + (mark?.end ?? 0));
  const [first] = spansIn(words, { start: afterMark, end });
  return { ...unit, textStart: first ? Math.max(first.start, afterMark) : end };
}

/** A marker alone belongs to the text beside it, and wide line spacing may break a sentence into several blocks. */
function continues(previous: Unit, unit: Unit, text: string): boolean {
  if (previous.textStart >= previous.end) return unit.boundary !== 'block' && unit.boundary !== 'line';
  return (
    (unit.boundary === 'block' || unit.boundary === 'line') &&
    unit.textStart === unit.start &&
    (previous.block.lines.at(-1)?.text.length ?? 0) >= minWrappedLength &&
    /^[^.:;!?]\s\p{Ll}/u.test(text.slice(previous.end - 1, previous.end + 2))
  );
}
