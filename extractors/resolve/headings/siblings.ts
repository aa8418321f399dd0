// Accepts the headings that the network doubts, if they complete a sequence of others.
import type { Line } from '#extractors/layout/model.ts';
import { labelRole } from '#extractors/outline/sections/labels.ts';
import type { Candidate } from '#extractors/tagger/decode/candidates.ts';
import { accepted, isAccepted, sameVerdict } from '#extractors/tagger/decode/choice.ts';
import type { RuleFinding } from '#extractors/tagger/verdicts.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { type Heading, maxMarkGap, type Outline, proposedHeadings, textBelow } from './outline.ts';

/** The rules' confidence in headings that are numbered without a gap. */
const sureSequence = 0.9;
/** The probability that a heading needs if its siblings support it. */
const minSibling = 0.2;

/** Of the rules' headings at one level and in one font, the only one that the network doubts. */
function doubtedSiblings(from: number, outline: Outline): Candidate[] {
  const ruled = accepted(outline, 'heading', () => true).filter((each) => each.start >= from && sameVerdict(each));
  const levels = Map.groupBy(
    ruled,
    ({ verdict }) => verdict?.annotation.role === 'heading' && verdict.annotation.level,
  );
  return [...levels.values()].flatMap((own) => {
    const [only, other] = own.filter((each) => !isAccepted(each));
    if (!only || other || own.length < 3 || only.probability < minSibling) return [];
    return own.every((each) => outline.compare(each, only) === 0) ? only : [];
  });
}

/** Bold headings stand if they are numbered without a gap or complete their level. Others must complete a list or name a part. */
export function sequenceIsWhole(headings: readonly Heading[], outline: Outline): readonly Heading[] {
  const isSure = ({ annotation, confidence }: RuleFinding): boolean =>
    annotation.role === 'heading' && annotation.number !== null && annotation.level === 1 && confidence >= sureSequence;
  const isBold = (line: Line | undefined): boolean => Boolean(line?.bold || line?.boldLead);
  const isLabel = (title: Span): boolean => labelRole(sliceOf(outline.folded, title), outline.lexicon) === 'decision';
  // Where every paragraph is numbered, so is the letterhead.
  const headerEnd = accepted(outline, 'date').find(({ end }) => end < (headings[0]?.from ?? 0))?.end ?? 0;
  const siblings = doubtedSiblings(headings[0]?.from ?? Infinity, outline).map(({ verdict }) => verdict);
  const added = accepted(outline, 'heading', (each) => isSure(each) || siblings.includes(each)).filter(
    (each) =>
      sameVerdict(each) &&
      !isAccepted(each) &&
      isBold(outline.lineOf(each)) &&
      !isLabel(each) &&
      each.start >= headerEnd,
  );
  const others = [...restOfList(headings, outline), ...doubtedParts(headings, outline)].filter(
    (each) => !isLabel(each) && each.start >= headerEnd,
  );
  const all = [...headings];
  for (const heading of [...proposedHeadings(outline, added), ...others])
    if (!all.some(({ start, end }) => start < heading.end && end > heading.from)) all.push(heading);
  return all;
}

/** If the rules' items are one list without a gap, and the network finds no item outside it, each entry with text is one. */
function restOfList(headings: readonly Heading[], outline: Outline): Heading[] {
  const isTop = ({ annotation }: RuleFinding): boolean => annotation.role === 'heading' && annotation.level === 1;
  const candidates = accepted(outline, 'heading', isTop).filter(
    (each) => each.verdict && sameVerdict(each) && isTop(each.verdict),
  );
  const ruled = proposedHeadings(outline, candidates);
  const entries = ruled.map(outline.entryOf);
  const found = headings.filter(({ level }) => level === 1).map(outline.entryOf);
  const first = entries[0]?.list[0]?.value ?? 1;
  const isList = entries.length > 1 && entries.every((entry, i) => entry?.value === first + i);
  const isLikely =
    found.length > 0 || (headings.length === 0 && candidates.some(({ probability }) => probability >= minSibling));
  if (!isList || !isLikely || found.some((entry) => !entries.includes(entry))) return [];
  return ruled
    .filter((_, i) => !found.includes(entries[i]) && /\p{L}/u.test(textBelow(ruled, i, outline)))
    .map((each) => ({ ...each, level: 1 }));
}

/** Where the numbers restart in each part of the agenda, a title right above item 1 names a part if another like it does. */
function doubtedParts(headings: readonly Heading[], outline: Outline): Heading[] {
  const firsts = headings.filter((each) => outline.entryOf(each)?.value === 1);
  const opensPart = ({ end }: Span): boolean => firsts.some(({ from }) => end < from && from - end <= maxMarkGap);
  const parts = headings.filter((each) => !each.number && each.level === 1 && opensPart(each));
  const doubted = outline.candidates.filter(
    (each) => each.role === 'heading' && !isAccepted(each) && each.probability >= minSibling && opensPart(each),
  );
  return proposedHeadings(outline, doubted).filter(
    (each) => !each.number && parts.some((part) => outline.compare(part, each) === 0),
  );
}
