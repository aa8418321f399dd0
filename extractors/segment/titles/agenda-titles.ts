// Takes titles from the printed agenda for headings that are only a number.
//
//   1. Election of a chair
//   2. Accounts
//   Ad 1: Ann Holm was elected.     TOP 1:
//   Ad 2: Approved.                 Ann Holm was elected.
import type { Lexicon } from '../../languages/lexicon.ts';
import { type Block, firstLine, type Layout } from '../../layout/model.ts';
import { entryRuns, recurs } from '../document/agenda-entries.ts';
import type { Candidate } from '../headings/heading.ts';
import { type NumberMark, numberMark } from '../numbering/marks.ts';
import { segmentThresholds as t } from '../thresholds.ts';

interface Bare {
  readonly entry: Candidate;
  readonly at: number;
  readonly block: Block;
  readonly mark: NumberMark;
}

/** Given all candidates, puts the entries of an agenda in the place of the bare numbers below that point to them. */
export function withAgendaTitles(
  layout: Layout,
  folded: string,
  lexicon: Lexicon,
  candidates: readonly Candidate[],
): readonly Candidate[] {
  const run = entryRuns(folded, candidates).find((entries) => entries.length >= t.minParts && entries[0]?.mark);
  const last = run?.at(-1);
  if (!run || !last || run[0]?.mark?.value[0] !== 1) return candidates;
  const below = layout.blocks.flatMap((block, at) => (at > last.at ? bareNumber(folded, lexicon, run, block, at) : []));
  const bare = below.filter((one, i) => below.findIndex(({ entry }) => entry === one.entry) === i);
  if (candidates.some((other) => other.at > last.at && run.some((entry) => recurs(folded, entry, other))))
    return candidates;
  if (bare.length < t.repeatedEntries * run.length || !rises(bare)) return candidates;
  const [first] = bare;
  if (candidates.some(({ at, mark }) => at < last.at && mark?.word && mark.word === first?.mark.word))
    return candidates;
  const places = new Set(bare.map(({ at }) => at));
  const others = candidates.filter((candidate) => !run.includes(candidate) && !places.has(candidate.at));
  return [...others, ...bare.map(headed)].toSorted((a, b) => a.at - b.at);
}

/** `TOP 1:`, `Ad 1.`: a keyword and a number that is on the agenda. Without a keyword, the number must be alone. */
function bareNumber(folded: string, lexicon: Lexicon, run: readonly Candidate[], block: Block, at: number): Bare[] {
  if (block.contents || block.cell) return [];
  const text = folded.slice(block.start, block.end);
  const mark = numberMark(text, lexicon);
  if (!mark || (mark.word === '' && text.slice(mark.end).trim() !== '')) return [];
  if (mark.word === run[0]?.mark?.word) return [];
  const entry = run.find((one) => String(one.mark?.value) === String(mark.value));
  return entry ? [{ entry, at, block, mark }] : [];
}

function rises(bare: readonly Bare[]): boolean {
  return bare.every(({ mark }, i) => (bare[i - 1]?.mark.value[0] ?? 0) <= (mark.value[0] ?? 0));
}

function headed({ entry, at, block, mark }: Bare): Candidate {
  const line = firstLine(block);
  return {
    ...entry,
    at,
    blocks: 1,
    mark,
    number: { start: block.start + mark.numberStart, end: block.start + mark.numberEnd },
    heading: { start: block.start, end: block.start + mark.end },
    style: { ...entry.style, bold: line.bold, underlined: line.underlined, indent: line.box[0] },
    runIn: block.end > block.start + mark.end,
  };
}
