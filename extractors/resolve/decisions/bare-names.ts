// Drops a decision that is only the name of a person, such as the mover in a form.
//
//   MOTION:   Commissioner Ek.      <- no decision
//   ACTION:   Approve the lease.
import { passagesOf } from '#extractors/annotations/annotation.ts';
import { hull, indexAfter, spansIn } from '#extractors/annotations/spans.ts';
import { listParts, peopleOf } from '#extractors/languages/names/names.ts';
import { hasGrounds } from '#extractors/parse/decisions/grounds.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { voteMatchers } from '#extractors/parse/votes/matchers.ts';
import { accepted } from '#extractors/tagger/decode/choice.ts';
import { hasPhrase } from '#extractors/text/phrases/matcher.ts';
import { outside, type Span, sliceOf } from '#extractors/text/span.ts';
import { rowsIn } from '../regions/rows.ts';
import { type Decision, type DecisionContext, isFormal, isWon, itemAround, votesOn } from './context.ts';

/** Characters of a name or two, with their label and titles. */
const maxLength = 80;

export function nameIsNotDecided(decisions: readonly Decision[], context: DecisionContext): Decision[] {
  return decisions.filter((decision) => !isBareName(decision, context));
}

/** The rows of a form that name the mover or seconder are no part of its decision either. */
export function formNamesAreLeftOut(decisions: readonly Decision[], context: DecisionContext): Decision[] {
  const { segmented } = context.rules;
  const rows = rowsIn(segmented);
  return decisions.map((decision) => {
    const names = spansIn(rows, decision).filter(
      (row) => row.cells.length === 2 && isBareName(row, context) && namesMover(row.cells[0] ?? row, context),
    );
    const passages = passagesOf(decision).flatMap((each) => outside(each, names, segmented.layout.text));
    return names.length > 0 && passages.length > 0 ? { ...decision, ...hull(passages), passages } : decision;
  });
}

function namesMover(label: Span, { rules: { segmented } }: DecisionContext): boolean {
  const { moverAfter, seconderAfter } = voteMatchers(segmented.lexicon);
  const words = sliceOf(segmented.folded, label);
  return words.length <= maxLength && [moverAfter, seconderAfter].some((each) => hasPhrase(each, words));
}

/** A name alone is a decision only as the result of an election, and never if it is that of the mover or seconder. */
export function isBareName(span: Span, context: DecisionContext): boolean {
  const { segmented } = context.rules;
  const { layout } = segmented;
  if (span.end - span.start > maxLength) return false;
  const printed = layout.text.slice(span.start, span.end);
  const label = /^[\p{L} /]{2,24}(?::\s|\t)/u.exec(printed)?.[0] ?? '';
  const name = { start: span.start + label.length, end: span.end - Number(printed.endsWith('.')) };
  if (outcomeIn(segmented, [span]) || !namesPeople(name, context)) return false;
  const lead = { start: layout.text.lastIndexOf('\n', name.start - 2) + 1, end: name.start };
  return namesMover(lead, context) || !hasGrounds('elected', [lead, ...titlesAbove(span, context)], segmented);
}

/** "Approve Lease" has the form of a name too, so each needs a title, or the surname of an attendee. */
function namesPeople(span: Span, context: DecisionContext): boolean {
  const { layout, folded, lexicon } = context.rules.segmented;
  const parts = listParts(layout.text, span, lexicon);
  const people = peopleOf(parts);
  if (people.length === 0 || parts.some(({ kind }) => kind !== 'person' && kind !== 'title')) return false;
  const wordsOf = (each: Span): string[] => sliceOf(folded, each).match(/\p{L}{2,40}/gu) ?? [];
  const listed = new Set(accepted(context, 'attendee').flatMap(wordsOf));
  return people.every(({ nameSpan, titles, span: whole }) => {
    const isTitled = titles.some(({ start }) => start === whole.start);
    const hasMore = /\p{Ll}{2} \p{Ll}{2}/u.test(layout.text.slice(nameSpan.end, whole.end));
    return !hasMore && (isTitled || wordsOf(nameSpan).every((word) => listed.has(word)));
  });
}

/** The title of its item and of that item's parent, and the line that leads to a list of names. */
function titlesAbove(span: Span, { headings, rules }: DecisionContext): Span[] {
  const { blocks, text } = rules.segmented.layout;
  const above = headings.slice(0, indexAfter(headings, span.start) + 1).filter(({ from }) => from <= span.start);
  const own = above.at(-1);
  const parent = own && above.findLast(({ level }) => level < own.level);
  const leadIn = spansIn(blocks, { start: own?.end ?? 0, end: span.start }).findLast(
    ({ end }) => text[end - 1] === ':' && text[end] === '\n',
  );
  return [own?.title ?? own, parent?.title ?? parent, leadIn].flatMap((each) => each ?? []);
}

/** Names alone look like an election. With an office, below the item's labelled decision, they are a signature. */
export function signatureIsNoElection(decisions: readonly Decision[], context: DecisionContext): Decision[] {
  return decisions.filter((_, i) => !isOnlyNames(decisions, i, context));
}

function isOnlyNames(decisions: readonly Decision[], i: number, context: DecisionContext): boolean {
  const [decision, { segmented }] = [decisions[i], context.rules];
  if (decision?.proposed !== 'elected' || !decision.candidate || decision.candidate.verdict) return false;
  const [item, votes] = [itemAround(decision, context), votesOn(decision, decisions[i + 1], context)];
  const [texts, all] = [[decision, ...votes], spansIn(decisions, item)];
  if (outcomeIn(segmented, texts) || hasGrounds('elected', spansIn(context.headings, item), segmented)) return false;
  if (votes.length === 0 && all.some(isFormal)) return true;
  return !hasGrounds('elected', texts, segmented) && (!votes.some(isWon) || all.length > 1);
}
