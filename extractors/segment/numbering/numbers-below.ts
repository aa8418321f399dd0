// Joins headings to item numbers that are printed below them, beside the text.
//
//              APOLOGIES                               ← a plain heading
//   PL49/22    Apologies were received from Ann Ek.    ← its number
//              SITE VISITS
//   PL50/22    None.
//
//   Attachments                             ← a label; the number below it is an entry of its list
//   1. Map
import type { Candidate } from '../headings/heading.ts';
import type { SourceText } from '../model.ts';
import { sectionLabel } from '../sections/labels.ts';
import { headingPoints, segmentThresholds as t } from '../thresholds.ts';
import { numberMark } from './marks.ts';

/**
 * Given all candidates, joins plain headings and the numbers right below them, where nearly all numbers of a
 * format are placed that way.
 */
export function withNumbersBelow(
  candidates: readonly Candidate[],
  isLabel: (candidate: Candidate) => boolean,
): readonly Candidate[] {
  const numberOf = new Map<Candidate, Candidate>();
  for (const form of new Set(candidates.map(formOf))) {
    const peers = candidates.filter((candidate) => candidate.mark && formOf(candidate) === form);
    const pairs = peers.flatMap((number) => {
      const head = candidates[candidates.indexOf(number) - 1];
      return head && isPair(head, number) && !isLabel(head) ? [{ head, number }] : [];
    });
    if (pairs.length < t.minParts || pairs.length < t.belowShare * peers.length) continue;
    for (const { head, number } of pairs) numberOf.set(head, number);
  }
  const numbers = new Set(numberOf.values());
  return candidates.flatMap((candidate) => {
    const number = numberOf.get(candidate);
    return numbers.has(candidate) ? [] : [number ? joined(candidate, number) : candidate];
  });
}

/** Gives a heading the number in the block `at` directly below it, if that holds only `Case no. 130`. */
export function withLoneNumber({ layout, folded, lexicon }: SourceText, head: Candidate, at: number): Candidate {
  const [own, block] = [layout.blocks[head.at], layout.blocks[at]];
  if (!own || !block || head.mark || head.runIn || head.at + head.blocks !== at) return head;
  const mark = numberMark(folded.slice(block.start, block.end), lexicon);
  if (!mark?.word || block.start + mark.end < block.end || sectionLabel(layout, folded, lexicon, own)) return head;
  const below = layout.blocks[at + 1];
  if (!below || !sectionLabel(layout, folded, lexicon, below)) return head;
  const number = { start: block.start + mark.numberStart, end: block.start + mark.numberEnd };
  return { ...joined(head, { ...head, mark, number }), score: head.score + headingPoints.itemWord };
}

/** A styled heading with a number and body text directly below. */
function isPair(head: Candidate, number: Candidate): boolean {
  if (head.mark || head.runIn || !number.mark || !number.number || number.at !== head.at + head.blocks) return false;
  const isPlain = ({ style }: Candidate) => !style.bold && !style.caps && !style.underlined;
  return !isPlain(head) && (isPlain(number) || number.runIn || number.blocks > 1) && number.mark.word === '';
}

function formOf({ mark }: Candidate): string {
  return [mark?.numeral, mark?.close, mark?.word, mark?.value.length].join(' ');
}

function joined(head: Candidate, { mark, number }: Candidate): Candidate {
  return { ...head, mark, number, heading: { start: head.heading.start, end: number?.end ?? head.heading.end } };
}
