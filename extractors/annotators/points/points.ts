// Reads each decision that answers a recommendation point by point, after the readers have proposed it as a whole.

import { type Annotation, type DecisionAnnotation, rejectOthers } from '#extractors/annotations/annotation.ts';
import { passing } from '#extractors/annotations/proposal.ts';
import { barredSpans } from '#extractors/annotations/regions.ts';
import { byStart, factSpan, hull } from '#extractors/annotations/spans.ts';
import { assemble } from '#extractors/assemble/assemble.ts';
import { answerablePoints } from '#extractors/assemble/details/points.ts';
import type { Annotated, Draft } from '#extractors/assemble/draft.ts';
import type { SectionSegment } from '#extractors/outline/model.ts';
import { itemWithout } from '#extractors/outline/sections/sections.ts';
import { partsIn } from '#extractors/parse/decisions/parts.ts';
import { verdictsIn } from '#extractors/parse/verdicts/verdicts.ts';
import { overlaps, type Span } from '#extractors/text/span.ts';
import type { Item } from '#schemas/record.ts';
import type { Answering } from './answer.ts';
import { matterDecisions } from './matters.ts';
import { runDecisions } from './runs.ts';
import { wholeDecisions } from './whole.ts';

/** The model has learned from enough councils to overrule the readers only in this language. */
const bestLearned = 'da';

export function withPointDecisions(input: Annotated): Annotated {
  const draft = assemble(input);
  const barred = barredSpans(draft.regions ?? [], 'detail');
  const changed = new Map<Annotation, Annotation[]>();
  const added: Annotation[] = [];
  for (const answering of draft.items.flatMap((item) => answeringsOf(item, barred, draft))) {
    const { found, text, misread } = answering;
    const decisions = decisionsOf(answering)?.toSorted(byStart);
    for (const each of misread) changed.set(each, []);
    if (!decisions) continue;
    for (const each of found) changed.set(each, []);
    // What a profile's decision has overruled stays overruled.
    const overruled = found.flatMap(({ source }) =>
      source === 'profile' ? { ...rejectOthers('decision', source), ...text } : [],
    );
    added.push(...overruled, ...decisions);
    for (const [vote, settled] of settledVotes(decisions, answering)) changed.set(vote, [settled]);
  }
  if (added.length === 0 && changed.size === 0) return input;
  return { ...input, annotations: [...input.annotations.flatMap((each) => changed.get(each) ?? each), ...added] };
}

function decisionsOf(answering: Answering): readonly DecisionAnnotation[] | undefined {
  const { draft, text, points, found } = answering;
  const { segmented } = draft;
  const isLearned = segmented.language === bestLearned && found.every(({ source }) => source !== 'profile');
  const verdicts = isLearned || points.length > 1 ? verdictsIn(text, points.length, segmented) : [];
  if (verdicts.some((each) => each.points !== 'rest')) return runDecisions(verdicts, answering);
  const [whole] = verdicts;
  return matterDecisions(answering) ?? (whole && isLearned ? wholeDecisions(whole, answering) : undefined);
}

/** The sections of decision in which the readers found one, or else the first. Without such a label, a decision is its own text. */
function answeringsOf(item: Item, barred: readonly Span[], draft: Draft): Answering[] {
  const { segmented, origins } = draft;
  const segment = segmented.items[item.order - 1];
  const { sections = [] } = segment ? itemWithout(segment, barred, segmented.layout.text) : {};

  const all = item.decisions.flatMap(({ id }) => origins.get(id) ?? []).filter((each) => each.role === 'decision');
  // A consent list, or a profile's own list of words, has settled the outcome.
  if (all.some(({ motion, constraints }) => motion || constraints?.includes('listedOutcome'))) return [];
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
    // A second lead-in within the list starts another section, which goes on with a later number.
    const others = recommended.filter((each) => !overlaps(each, text));
    const goesOn = ({ start }: Span): boolean => /^[2-9][.)] /u.test(segmented.folded.slice(start, start + 3));
    const nearest = others.findLastIndex((each) => each.end <= text.start && !goesOn(each));
    const lists = others.slice(Math.max(0, nearest)).filter((each, i) => i === 0 || (i === 1 && goesOn(each)));
    const misread = labelled.length > 0 && found.length > 0 ? all.filter((each) => isPoint(each, lists, draft)) : [];
    const decisions = item.decisions.filter(({ id }) => !misread.some((each) => each === origins.get(id)));
    const points = answerablePoints(lists, { ...draft, item: { ...item, decisions } });
    return { draft, item, text, found, misread, points, recommendation: lists.slice(0, 1) };
  });
}

/** "3) At Fjordløbet bevilges 45.000 kr." reads like a decision, but is an entry in the list that is recommended. */
function isPoint({ start, end, source }: DecisionAnnotation, lists: readonly Span[], { segmented }: Draft): boolean {
  const list = source !== 'profile' && lists.find((each) => overlaps(each, { start, end }) && end <= each.end);
  const entries = list ? partsIn(segmented, [list]).map(factSpan) : [];
  return entries.some((entry) => start <= entry.start && entry.start < end && end <= entry.end);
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

/** "Godkendt. Imod stemte A og B.": a vote that names only those against is lost only if nothing says otherwise. */
function settledVotes(
  decisions: readonly DecisionAnnotation[],
  { item, draft }: Answering,
): [Annotation, Annotation][] {
  return item.votes.flatMap(({ id, result, resultVerbatim, counts }): [Annotation, Annotation][] => {
    const vote = draft.origins.get(id);
    if (vote?.role !== 'vote' || result !== 'fail' || resultVerbatim !== null || counts.yes !== null) return [];
    const isOwn = ({ answer, otherVotes = [], outcome }: DecisionAnnotation): boolean =>
      passing.has(outcome) &&
      answer !== undefined &&
      overlaps(answer, vote) &&
      !otherVotes.some((each) => overlaps(each, vote));
    return decisions.some(isOwn)
      ? [[vote, { ...vote, result: 'pass', settled: { ...vote.settled, result: 'pass' } }]]
      : [];
  });
}
