// Finds the texts in which an item answers its recommendation, and the points that each can answer.

import type { DecisionAnnotation } from '#extractors/annotations/annotation.ts';
import { barredSpans } from '#extractors/annotations/regions.ts';
import { factSpan, hull } from '#extractors/annotations/spans.ts';
import { answerablePoints } from '#extractors/assemble/details/points.ts';
import type { Draft } from '#extractors/assemble/draft.ts';
import type { SectionSegment } from '#extractors/outline/model.ts';
import { itemWithout } from '#extractors/outline/sections/sections.ts';
import { partsIn } from '#extractors/parse/decisions/parts.ts';
import { overlaps, type Span } from '#extractors/text/span.ts';
import type { Item } from '#schemas/record.ts';

/** The text under one label of decision. */
export interface Answer {
  readonly draft: Draft;
  readonly item: Item;
  readonly text: Span;
  /** The decisions that the readers have found in it. */
  readonly found: readonly DecisionAnnotation[];
  /** Those that they have found elsewhere, and that are only points of the recommendation, or a label. */
  readonly misread: readonly DecisionAnnotation[];
  /** The item's recommendation with its lead-in, and its points. */
  readonly recommendation: readonly Span[];
  readonly points: readonly Span[];
}

/** The sections of decision in which the readers found one, or else the first. Without such a label, a decision is its own text. */
export function answersOf(item: Item, all: readonly DecisionAnnotation[], draft: Draft): Answer[] {
  const { segmented } = draft;
  // A consent list, or a profile's own list of words, has settled the outcome.
  if (all.some(({ motion, constraints }) => motion || constraints?.includes('listedOutcome'))) return [];
  const segment = segmented.items[item.order - 1];
  const barred = barredSpans(draft.regions ?? [], 'detail');
  const { sections = [] } = segment ? itemWithout(segment, barred, segmented.layout.text) : {};
  const [labelled, recommended] = [
    decisionTexts(sections),
    sections.flatMap(({ role, body }) => (role === 'recommendation' && body.start < body.end ? body : [])),
  ];
  const texts =
    all.length === 0
      ? labelled.slice(0, Number(draft.kind === 'minutes'))
      : labelled.length > 0
        ? labelled.filter((body) => all.some((each) => overlaps(each, body)))
        : all.slice(0, Number(all.length === 1 && recommended.length > 0)).map((each) => hull([each]));
  return texts.flatMap((text) => {
    const found = all.filter((each) => overlaps(each, text));
    if (found.some((each) => texts.some((other) => other !== text && overlaps(each, other)))) return [];
    const others = recommended.filter((each) => !overlaps(each, text));
    const lists = listsFor(text, others, draft);
    const isMisread = (each: DecisionAnnotation): boolean => isPoint(each, lists, draft) || isLabel(each, sections);
    const misread = labelled.length > 0 && found.length > 0 ? all.filter(isMisread) : [];
    const decisions = item.decisions.filter((each) => !misread.some((other) => overlaps(other, factSpan(each))));
    const points = answerablePoints(lists, { ...draft, item: { ...item, decisions } }, text);
    return { draft, item, text, found, misread, points, recommendation: lists.slice(0, 1) };
  });
}

/** The nearest recommendation above the text, or else the first. A second lead-in starts a section that goes on with a later number. */
function listsFor(text: Span, recommended: readonly Span[], { segmented }: Draft): Span[] {
  const goesOn = ({ start }: Span): boolean => /^[2-9][.)] /u.test(segmented.folded.slice(start, start + 3));
  const whole = recommended.filter((each) => !goesOn(each));
  const first = whole.findLast(({ end }) => end <= text.start) ?? whole[0] ?? recommended[0];
  const next = first && recommended[recommended.indexOf(first) + 1];
  return [first ?? [], next && goesOn(next) ? next : []].flat();
}

/** "Decision", above an empty field. */
function isLabel({ start, end }: Span, sections: readonly SectionSegment[]): boolean {
  return sections.some(
    ({ role, heading }) => role === 'decision' && heading !== null && heading.start <= start && end <= heading.end,
  );
}

/** "3) At Fjordløbet bevilges 45.000 kr." reads like a decision, but is an entry in the list that is recommended. */
function isPoint({ start, end, source }: DecisionAnnotation, lists: readonly Span[], { segmented }: Draft): boolean {
  const list = source !== 'profile' && lists.find((each) => overlaps(each, { start, end }) && end <= each.end);
  const entries = list ? partsIn(segmented, [list]).map(factSpan) : [];
  const isOnlyEntry =
    Boolean(list) && entries.length === 0 && /^1[.)] /u.test(segmented.folded.slice(start, start + 3));
  return isOnlyEntry || entries.some((entry) => start <= entry.start && entry.start < end && end <= entry.end);
}

/** A vote, a proposal or a minority's statement may have a label of its own within the decision. */
function decisionTexts(sections: readonly SectionSegment[]): Span[] {
  const texts: Span[] = [];
  let last: Span | undefined;
  for (const { role, heading, body, isRepeated } of sections) {
    const isWithin = role === 'dissent' || role === 'proposal' || (role === 'other' && heading !== null && !isRepeated);
    if (last && (isWithin || (role === 'decision' && last.start === last.end)))
      last = hull([...texts.splice(-1), body]);
    else last = role === 'decision' ? body : undefined;
    if (last) texts.push(last);
  }
  return texts.filter(({ start, end }) => start < end);
}
