// Detects street numbers at the start of a heading, which belong to its title.
//
//   1140 N. RIVERBEND DRIVE – SIGN CODE
//   27 CRESTVIEW TERRACE – A ROOM ADDITION      12 rue du Port – permis de construire
//   602 BERNICE DRIVE – FENCE CODE
import { firstLine, type Layout } from '../../layout/model.ts';
import type { Candidate } from '../headings/heading.ts';
import { segmentThresholds as t } from '../thresholds.ts';

/**
 * Moves bare numbers of styled headings into the title if they form no sequence. OCR text is exempt, because
 * a digit there may be a misread symbol.
 */
export function withStreetNumbers({ blocks }: Layout, candidates: readonly Candidate[]): readonly Candidate[] {
  const isOcr = ({ at }: Candidate) => blocks.slice(at, at + 1).some((own) => firstLine(own).source === 'ocr');
  const bare = candidates.filter((candidate) => isBare(candidate) && !isOcr(candidate));
  const values = bare.map(firstNumber);
  const countsOn = values.some((value, i) => values.slice(0, i).some((before) => isStep(value - before)));
  const highest = Math.max(...values);
  if (bare.length === 0 || countsOn || highest < t.streetNumber) return candidates;
  return candidates.map((candidate) => (bare.includes(candidate) ? withoutMark(candidate) : candidate));
}

function isBare({ mark, style, blocks }: Candidate): boolean {
  const isNumber = mark?.numeral === 'arabic' && mark.close === '' && mark.word === '' && mark.value.length === 1;
  return isNumber && blocks === 1 && (style.bold || style.underlined || style.caps);
}

function firstNumber({ mark }: Candidate): number {
  return mark?.value[0] ?? 0;
}

function isStep(step: number): boolean {
  return step > 0 && (step <= t.streetStep || step % 100 === 0);
}

function withoutMark(candidate: Candidate): Candidate {
  const { heading, title } = candidate;
  return { ...candidate, mark: null, number: null, title: { start: heading.start, end: title.end } };
}
