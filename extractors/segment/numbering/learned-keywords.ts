// Learns template-specific item keywords from a numbered series that spans the document.
//
//   CHAPTER I                    Geschäft 1: The bridge
//   OATH OF THE NEW MEMBERS      Geschäft 2: The school
//   CHAPTER II                   Geschäft 3: The harbour
//
//   Ks § 12                      ← abbreviation of the body before §
//   The bridge
import type { Lexicon } from '../../languages/lexicon.ts';
import { romanValue } from '../../layout/furniture.ts';
import { type Block, firstLine, type Layout } from '../../layout/model.ts';
import { rowThresholds as t } from '../outline/row-thresholds.ts';
import { labelRole } from '../sections/labels.ts';
import { type NumberMark, numberMark } from './marks.ts';

interface Lead {
  readonly block: Block;
  readonly mark: NumberMark;
}

const lead =
  /^\s{0,3}(\p{Lu}\p{L}{3,13}(?=\s)|\p{Lu}\p{L}{1,5}(?=\s?§))\s{0,3}(?:n[.ºo°]{1,2}\s{0,2}|§\s{0,2})?((\d{1,3})|[ivx]{1,6})(?![\p{L}\d])[ºª°]?\s?([:.)–-]?)(?=\s|$)/iu;

/** Returns the markers of blocks that start with an unknown keyword and a consecutive number. */
export function leadWords({ text, blocks }: Layout, folded: string, lexicon: Lexicon): ReadonlyMap<Block, NumberMark> {
  const leads = blocks.flatMap((block): Lead[] => {
    if (block.contents || !isSetApart(block)) return [];
    const printed = text.slice(block.start, Math.min(block.end, block.start + 60));
    if (block.cell && !(block.cell.column === 0 && printed.includes('§'))) return [];
    const mark = markOf(printed);
    const isKnown = () => numberMark(folded.slice(block.start, block.end), lexicon) !== null;
    return mark && labelRole(mark.word, lexicon) === null && !isKnown() ? [{ block, mark }] : [];
  });
  const rows = Map.groupBy(leads, ({ mark }) => `${mark.word} ${mark.numeral}`).values();
  const runsThrough = (row: readonly Lead[]) => {
    const [first, last] = [row[0], row.at(-1)].map((one) => (one ? blocks.indexOf(one.block) : 0));
    return (last ?? 0) - (first ?? 0) > t.leadReach * blocks.length;
  };
  return new Map(
    [...rows].flatMap((row) =>
      row.length >= t.learnedRow && rises(row) && runsThrough(row) ? row.map(({ block, mark }) => [block, mark]) : [],
    ),
  );
}

/** In bold, underlined or capitals: `Article 12 of the act` begins a sentence. */
function isSetApart(block: Block): boolean {
  const { bold, boldLead, underlined, underlinedLead, text } = firstLine(block);
  return bold || underlined || boldLead + underlinedLead > 1 || (!/\p{Ll}{2}/u.test(text) && /\p{Lu}{4}/u.test(text));
}

/** The numbers never restart, unlike the articles of successive resolutions. */
function rises(row: readonly Lead[]): boolean {
  const steps = row.slice(1).map(({ mark }, i) => (mark.value[0] ?? 0) - (row[i]?.mark.value[0] ?? 0));
  return steps.every((step) => step > 0) && steps.filter((step) => step === 1).length >= t.learnedSteps * steps.length;
}

function markOf(printed: string): NumberMark | null {
  const [whole, word = '', number = '', digits, close = ''] = lead.exec(printed) ?? [];
  if (whole === undefined || (digits === undefined && number !== number.toUpperCase())) return null;
  const numberStart = whole.indexOf(number, whole.indexOf(word) + word.length);
  return {
    word: word.toLowerCase(),
    numeral: digits === undefined ? 'roman' : 'arabic',
    value: [digits === undefined ? romanValue(number.toLowerCase()) : Number(digits)],
    text: number.toLowerCase(),
    close: close === '–' ? '-' : close,
    numberStart,
    numberEnd: numberStart + number.length,
    end: whole.length,
    misread: false,
  };
}
