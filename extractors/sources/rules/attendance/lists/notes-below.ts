// Attaches a note on the line below a list entry to that entry.
//
//   Bo Ek (V), 1st             Ann Holm, Harbour     Ida Lund, Hillside
//   deputy mayor                 - Chair -             (until item 5)

import { attendanceThresholds as t } from '../../../../parse/people/thresholds.ts';
import { sliceOf } from '../../../../text/span.ts';
import type { Chunk } from '../chunks/chunks.ts';
import type { OpenList } from './list-geometry.ts';
import type { ListEntry } from './list-mentions.ts';

/** Returns the entry that the chunk continues, if any. */
export function entryAbove(list: OpenList, chunk: Chunk, text: string): ListEntry | undefined {
  const isOffice = chunk.label?.kind === 'office';
  return (isOffice ? entryBrokenOff(list, chunk, text) : undefined) ?? entryNoted(list, chunk, text);
}

/** An office in lowercase, without a colon, below an entry that ends with a comma or a rank. */
function entryBrokenOff(list: OpenList, { labelSpan, left, value }: Chunk, text: string): ListEntry | undefined {
  const printed = labelSpan ? text.slice(labelSpan.start, labelSpan.end) : '';
  if (!/^\p{Ll}/u.test(printed) || printed.includes(':') || value.end > value.start + 1) return undefined;
  const entry = list.entries.findLast((other) => Math.abs(other.left - left) < t.entryAlignPt);
  const end = entry?.person.span.end ?? 0;
  return entry && /^[,\s]{0,3}(?:,|\d{1,2}\.?)\s{0,2}[\n\t]/u.test(text.slice(end, end + 10)) ? entry : undefined;
}

/** An office or a remark between dashes or in brackets, alone on the line below an entry and not left of it. */
function entryNoted(list: OpenList, chunk: Chunk, text: string): ListEntry | undefined {
  const { labelSpan, value, blockLeft, baseline, page, size, zone } = chunk;
  if (list.entries.length === 0 || page !== list.page || zone.block.lines.length > 1) return undefined;
  const whole = { start: labelSpan?.start ?? value.start, end: value.end };
  if (!/^(?:[-–—]\s[^\n]{2,60}\s[-–—]|\([^()\n]{2,60}\))$/u.test(sliceOf(text, whole))) return undefined;
  return list.entries.findLast((entry) => {
    const [down, indent] = [baseline - entry.baseline, blockLeft - entry.left];
    return down > t.sameRowEm * size && down < t.nextLineEm * size && indent > -t.sameLeftPt && indent < t.noteIndentPt;
  });
}
