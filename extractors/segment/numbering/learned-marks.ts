// Learns template-specific number formats from a series with a constant prefix and a consecutive counter.
//
//   2019 03 n° 01 – The budget        CAB 29   RECORD OF DECISIONS        MIN-7  Parking
//   2019 03 n° 02 – Grants to clubs   CAB 30   PARKING CHARGES            MIN-8  Lights
import type { Lexicon } from '../../languages/lexicon.ts';
import type { Block, Layout } from '../../layout/model.ts';
import { rowThresholds as t } from '../outline/row-thresholds.ts';
import { type NumberMark, numberMark } from './marks.ts';

interface Code {
  readonly block: Block;
  /** Offsets in the block. */
  readonly start: number;
  readonly end: number;
  /** The code with each number replaced by 0. */
  readonly form: string;
  readonly numbers: readonly number[];
  readonly close: string;
}

/** Capitals, numero signs and digits, ending in a digit. */
const code =
  /^[\s*•(]{0,3}((?:(?:\p{Lu}{1,5}\d{0,4}|[Nn][°ºo]|\d{1,4})[\s./_-]{1,2}){0,5}(?:\p{Lu}{1,5}|[Nn][°ºo])?\d{1,4})(?![\p{L}\d])(?!,\d)/u;
const after = /^\s{0,2}([-–—:.)])?(?:\s{1,12}["“„«(]?\p{Lu}|\s{0,12}$)/u;
/** `CAB 27  5.9.22`: only a date follows the number. */
const day = /^\s{1,12}\d{1,2}[./-]\d{1,2}[./-]\d{2,4}\s{0,3}$/u;

/** Returns the markers of blocks whose number format is non-standard but recurs. */
export function learnedMarks(
  { text, blocks }: Layout,
  folded: string,
  lexicon: Lexicon,
): ReadonlyMap<Block, NumberMark> {
  const codes = blocks.flatMap((block) => {
    const found = block.contents ? null : codeOf(block, text.slice(block.start, Math.min(block.end, block.start + 80)));
    return found && !numberMark(folded.slice(block.start, block.end), lexicon, text.slice(block.start, block.end))
      ? [found]
      : [];
  });
  const marks = new Map<Block, NumberMark>();
  for (const row of Map.groupBy(codes, ({ form }) => form).values()) {
    const counter = counterOf(row);
    if (counter === null) continue;
    for (const one of row) marks.set(one.block, markOf(one, one.numbers[counter] ?? 0, text));
  }
  return marks;
}

function codeOf(block: Block, printed: string): Code | null {
  const undated = printed.replace(day, '');
  const found = code.exec(undated);
  const own = found?.[1];
  if (!found || !own || !/[\p{L}°º]/u.test(own)) return null;
  const rest = undated.slice(found[0].length);
  const close = after.exec(rest);
  if (!close) return null;
  return {
    block,
    start: found[0].length - own.length,
    end: undated === printed ? found[0].length + (close[1] ? rest.indexOf(close[1]) + 1 : 0) : printed.length,
    form: own.replaceAll(/\d{1,4}/gu, '0').replaceAll(/\s/gu, ''),
    numbers: (own.match(/\d{1,4}/gu) ?? []).map(Number),
    close: close[1] ?? '',
  };
}

/** Which of the numbers rises by one from code to code while the others stay; null where none does. */
function counterOf(row: readonly Code[]): number | null {
  if (row.length < t.learnedRow) return null;
  const places = row[0]?.numbers.map((_, place) => place) ?? [];
  const rises = (place: number) =>
    row.slice(1).filter(({ numbers }, i) => {
      const before = row[i]?.numbers ?? [];
      return numbers.every((value, at) => value === (before[at] ?? 0) + (at === place ? 1 : 0));
    }).length;
  return places.find((place) => rises(place) >= t.learnedSteps * (row.length - 1)) ?? null;
}

function markOf({ start, end, close, block }: Code, value: number, text: string): NumberMark {
  const printed = text.slice(block.start + start, block.start + end);
  const number = printed.replace(day, '').replace(/[\s\-–—:.)]{1,4}$/u, '');
  return {
    word: '',
    numeral: 'compound',
    value: [value],
    text: number.toLowerCase(),
    close: close === '–' || close === '—' ? '-' : close,
    numberStart: start,
    numberEnd: start + number.length,
    end,
    misread: false,
  };
}
