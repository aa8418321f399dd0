// Detects false headings: repeated results, speaker names and attachment entries.
//
//   GRANTED          Mr. Holm: I move …      Attachments
//   GRANTED          Mrs. Lund: Seconded.    1. Letter from the school
import type { Lexicon } from '#extractors/languages/lexicon.ts';
import type { Layout } from '#extractors/layout/model.ts';
import { isAppendixTitle } from '../document/appendices.ts';
import { styleSimilarity } from '../numbering/chain.ts';
import { sectionLabel } from '../sections/labels.ts';
import { headingPoints, segmentThresholds as t } from '../thresholds.ts';
import type { Candidate } from './heading.ts';

/**
 * Repeated unnumbered headings, such as results or form labels (`Vote: unanimous`). Run-in leads are speakers
 * if any of them repeats.
 */
export function repeatedHeadings(folded: string, candidates: readonly Candidate[]): Set<Candidate> {
  const plain = candidates.filter(({ mark }) => mark === null);
  const counts = new Map<string, number>();
  const titleOf = ({ title }: Candidate) => folded.slice(title.start, title.end);
  for (const candidate of plain) counts.set(titleOf(candidate), (counts.get(titleOf(candidate)) ?? 0) + 1);
  const isRepeated = (candidate: Candidate) => (counts.get(titleOf(candidate)) ?? 0) > 1;
  const leads = plain.filter(({ score }) => score === headingPoints.lead);
  const styled = plain.filter(
    ({ runIn, standardTitle, score }) => runIn && !standardTitle && score !== headingPoints.lead,
  );
  const speakers = styled.filter(isRepeated).length > t.speakerShare * styled.length ? styled : [];
  const often = (candidate: Candidate) => (counts.get(titleOf(candidate)) ?? 0) >= t.repeatedTitles;
  return new Set([
    ...(leads.some(isRepeated) ? leads : []),
    ...speakers,
    ...plain.filter((candidate) => (!candidate.standardTitle || candidate.runIn) && often(candidate)),
  ]);
}

/** Numbered lines right below a label for attachments, and `Appendix A – Map`. */
export function listedAttachments(
  layout: Layout,
  folded: string,
  lexicon: Lexicon,
  candidates: readonly Candidate[],
): Set<Candidate> {
  const listed = new Set<Candidate>();
  let last: Candidate | undefined;
  let heading: Candidate | undefined;
  for (const candidate of candidates) {
    if (!candidate.mark && isAppendixTitle(folded, lexicon, candidate.title)) listed.add(candidate);
    if (!candidate.mark) continue;
    const above = layout.blocks[candidate.at - 1];
    const label = above ? sectionLabel(layout, folded, lexicon, above) : null;
    const opensList = label?.role === 'attachments' && label.bodyStart >= (above?.end ?? 0);
    const isEntry = opensList
      ? !follows(heading, candidate) && (candidate.mark.value[0] === 1 || isPlain(candidate))
      : continuesList(last, heading, candidate, candidates);
    if (isEntry || (isPlain(candidate) && namesFile(folded, candidate))) {
      listed.add(candidate);
      last = candidate;
    } else if (!heading || styleSimilarity(heading, candidate) === 0 || candidate.score > heading.score)
      heading = candidate;
  }
  return listed;
}

function isPlain({ style }: Candidate): boolean {
  return !style.bold && !style.underlined;
}

/** The next number, in the same style. */
function follows(before: Candidate | undefined, candidate: Candidate): boolean {
  const next = (before?.mark?.value.at(-1) ?? Number.NaN) + 1;
  return before !== undefined && candidate.mark?.value.at(-1) === next && styleSimilarity(before, candidate) === 0;
}

/** Directly below an entry, unless it is the next item heading. */
function continuesList(
  last: Candidate | undefined,
  heading: Candidate | undefined,
  candidate: Candidate,
  all: readonly Candidate[],
): boolean {
  if (!last || candidate.at !== last.at + last.blocks) return false;
  if (follows(last, candidate))
    return !follows(heading, candidate) || all.some((other) => other.at > candidate.at && follows(heading, other));
  return isPlain(candidate) && candidate.style.size <= last.style.size && !follows(heading, candidate);
}

/** `5 - Closed Report.pdf (132264/22)`. */
function namesFile(folded: string, { title }: Candidate): boolean {
  return /\.(?:pdf|docx?|pptx?|xlsx?|od[tsp])(?:\s?\([^()]{0,20}\)){0,3}$/u.test(folded.slice(title.start, title.end));
}
