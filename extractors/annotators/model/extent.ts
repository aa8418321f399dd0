// Gives a decision the same extent wherever an answer cuts it.
//
//   Ek moved to buy the gate, which passed 5-0. Ayes: Ek, Holm.
//            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^                         an answer
//   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^                    the decision
import { ruleAnnotations } from '#extractors/annotations/merge.ts';
import { byStart, hull, itemIndexAt, overlap, united } from '#extractors/annotations/spans.ts';
import type { Draft } from '#extractors/assemble/draft.ts';
import type { StatementKind } from '#extractors/parse/statements/statements.ts';
import { statementsIn } from '#extractors/parse/statements/text-statements.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import type { Span } from '#extractors/text/span.ts';

/** Sentences of these kinds belong to the vote on a motion. */
const ofVote: ReadonlySet<StatementKind> = new Set(['seconding', 'result', 'verdict', 'tally']);

/** What precedes the words of a motion that is quoted in full. */
const leadIn = /(?::\s{0,2}["“„«]?|\s["“„«])$/u;

/**
 * `others` is the text of the item's other decisions: a sentence that is shared with one stays as it was cut. If the motion
 * `isAmended`, its result stays too, as that may state the change.
 */
export function extentOf(pointed: readonly Span[], others: readonly Span[], isAmended: boolean, draft: Draft): Span[] {
  const { segmented, context } = draft;
  const { layout, lexicon } = segmented;
  const whole = hull(pointed);
  const body = segmented.items[itemIndexAt(segmented, whole.start)]?.body;
  const within = body && body.start <= whole.start && whole.end <= body.end ? body : whole;
  const statements = statementsIn(within, segmented, context);
  const isOwn = (sentence: Span): boolean => others.every((other) => overlap(other, sentence) === 0);
  const pieces = sentencesIn(layout.text, within, lexicon).flatMap((sentence) => {
    const cut = pointed.filter((span) => overlap(span, sentence) > 0).map((span) => clipped(span, sentence));
    if (cut.length === 0) return [];
    const own = statements.filter(({ unit }) => overlap(unit, sentence) > 0);
    const isMotion = own.some(({ kind }) => kind === 'motion');
    const isVote = own.every(({ kind }) => ofVote.has(kind));
    const joined = isMotion ? motionIn(sentence, hull(cut), draft) : hull(cut);
    return [
      { spans: isOwn(sentence) ? [joined] : cut, isMotion, isVote, opensList: layout.text[sentence.end - 1] === ':' },
    ];
  });
  const last = pieces.findLastIndex(({ isVote }) => !isVote);
  const kept = pieces[last]?.isMotion && !pieces[last].opensList && !isAmended ? pieces.slice(0, last + 1) : pieces;
  const spans = kept.flatMap((piece) => piece.spans);
  // What the answer has between and around these sentences, such as a bullet, stays.
  const { start, end } = hull(spans.length > 0 ? spans : pointed);
  const bounds = { start: kept[0]?.isMotion ? start : whole.start, end: kept.at(-1)?.isMotion ? end : whole.end };
  const rest = pointed.filter((span) => overlap(span, bounds) > 0).map((span) => clipped(span, bounds));
  return united([...spans, ...rest]).sort(byStart);
}

/** The whole sentence, or its quotation if the answer or the rules start the decision there. */
function motionIn(sentence: Span, cut: Span, { segmented: { layout }, input }: Draft): Span {
  const quoted = [cut, ...ruleAnnotations(input.annotations, 'decision')].find(
    ({ start }) => start > sentence.start && start < cut.end && leadIn.test(layout.text.slice(sentence.start, start)),
  );
  return { start: quoted?.start ?? sentence.start, end: sentence.end };
}

function clipped(span: Span, within: Span): Span {
  return { start: Math.max(span.start, within.start), end: Math.min(span.end, within.end) };
}
