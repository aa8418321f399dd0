// Detects tables of contents and agendas printed before the minutes proper.
//
//   Dagsorden:                 ← agenda heading
//   1. Valg af dirigent        ← agenda entry
//   2. Regnskab                ← agenda entry
//   1. Valg af dirigent        ← the item
//   A. Holm blev valgt.
import type { Lexicon } from '#extractors/languages/lexicon.ts';
import { perLexicon } from '#extractors/languages/lexicon.ts';
import type { Block, Layout } from '#extractors/layout/model.ts';
import { hasPhrase, listMatcher } from '#extractors/text/phrases/matcher.ts';
import { overlapCoefficient } from '#extractors/text/similarity.ts';
import type { Candidate } from '../headings/heading.ts';
import { segmentThresholds as t } from '../thresholds.ts';

const agendaHeads = perLexicon(({ language }: Lexicon) => listMatcher(language.items.agenda));

/** Returns the candidates that are agenda entries, identified by being repeated later. */
export function announcedCandidates(
  layout: Layout,
  folded: string,
  lexicon: Lexicon,
  candidates: readonly Candidate[],
): Set<Candidate> {
  const announced = new Set<Candidate>();
  for (const run of entryRuns(folded, candidates)) {
    const last = run.at(-1);
    if (!last || run.length < 2) continue;
    const later = candidates.filter((candidate) => candidate.at > last.at);
    const repeated = run.filter((entry) => later.some((other) => recurs(folded, entry, other))).length;
    const headed = agendaHeadBefore(layout, folded, lexicon, run);
    const numbered = run[0]?.mark !== null || run.length >= t.plainEntries;
    if (
      (numbered && repeated >= run.length * t.repeatedEntries) ||
      (headed && repeated >= 2 && repeated >= run.length * t.headedEntries)
    )
      for (const entry of run) announced.add(entry);
  }
  return announced;
}

/** Runs of candidates of one form with nothing between them. */
function entryRuns(folded: string, candidates: readonly Candidate[]): Candidate[][] {
  const runs: Candidate[][] = [];
  for (const candidate of candidates) {
    const run = runs.at(-1);
    const before = run?.at(-1);
    const rises = (candidate.mark?.value[0] ?? 0) >= (before?.mark?.value[0] ?? 0);
    const repeats = run?.some((entry) => recurs(folded, entry, candidate));
    if (run && before && rises && !repeats && isAlike(before, candidate) && isNext(before, candidate))
      run.push(candidate);
    else runs.push([candidate]);
  }
  return runs;
}

function isAlike({ mark: a, style: x }: Candidate, { mark: b, style: y }: Candidate): boolean {
  if (!a && !b) return x.bold === y.bold && x.caps === y.caps && x.size === y.size && Math.abs(x.indent - y.indent) < 1;
  return (
    a?.numeral === b?.numeral && (a?.close === b?.close || a?.value.length !== b?.value.length) && a?.word === b?.word
  );
}

/** Nothing between two entries but the end of a title. */
function isNext(before: Candidate, entry: Candidate): boolean {
  const between = entry.at - before.at - before.blocks;
  const allowed = entry.blocks > 1 ? furtherCells : 1;
  return between <= (entry.mark ? allowed : 0) && entry.heading.start - before.heading.end < longestTail;
}

/** Cells after the title in a tabular agenda: case number, presenter, time. */
const furtherCells = 3;

/** A title's second line at most (characters). */
const longestTail = 60;

function agendaHeadBefore(layout: Layout, folded: string, lexicon: Lexicon, run: readonly Candidate[]): boolean {
  const at = run[0]?.at ?? 0;
  return layout.blocks.slice(Math.max(0, at - 3), at).some((block) => isAgendaHead(folded, lexicon, block));
}

/** A short block that names an agenda. */
function isAgendaHead(folded: string, lexicon: Lexicon, block: Block): boolean {
  const text = folded.slice(block.start, Math.min(block.end, block.start + 200));
  return hasPhrase(agendaHeads(lexicon), text);
}

/** The same number and a similar title; without numbers, one title is a prefix of the other. */
export function recurs(folded: string, entry: Candidate, other: Candidate): boolean {
  if (entry.mark?.text !== other.mark?.text) return false;
  const [a, b] = [titleOf(folded, entry), titleOf(folded, other)];
  if (!entry.mark) return a.startsWith(b) || b.startsWith(a);
  return titleOverlap(a, b) >= t.sameTitle;
}

function titleOf(folded: string, candidate: Candidate): string {
  return folded.slice(candidate.title.start, candidate.title.end);
}

/** Word overlap relative to the shorter title, because agendas abbreviate titles. */
export function titleOverlap(a: string, b: string): number {
  return overlapCoefficient(wordsOf(a), wordsOf(b));
}

function wordsOf(text: string): string[] {
  return [...new Set(text.match(/[\p{L}\p{N}]{2,40}/gu))];
}
