// Constraints on where a decision starts and ends.

import { hull, indexAfter, sameSpan, sharedLength, spansIn } from '#extractors/annotations/spans.ts';
import { labelRole } from '#extractors/outline/sections/labels.ts';
import { decisionMatchers } from '#extractors/parse/decisions/matchers.ts';
import { lacksSubject } from '#extractors/parse/decisions/subjectless.ts';
import { sameVerdict } from '#extractors/tagger/decode/choice.ts';
import { isLowercaseAt } from '#extractors/text/characters.ts';
import { hasPhrase, openingOf } from '#extractors/text/phrases/matcher.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { type Decision, type DecisionContext, isFormal, isMoved, itemAround } from './context.ts';

/** Characters in a sentence that only reports the result of the proposal before it. */
const maxResultLength = 80;
/** Characters of a sentence that only names what the next one decides on. */
const maxSubjectLength = 80;
/** The share of words from which a candidate stands for the whole text under a label. */
const minShared = 0.6;
/** From this confidence, a decision may start or end within a sentence, as a quoted motion does. */
const sureEdges = 0.65;

/** The text under a label is one decision, and none breaks off after "(a) …;" or within its own list. */
export function rulesGiveEdges(decisions: readonly Decision[], context: DecisionContext): Decision[] {
  const { text } = context.rules.segmented.layout;
  let end = 0;
  return decisions.flatMap((decision) => {
    const { candidate } = decision;
    const { verdict, agreement = 0 } = candidate ?? {};
    const isWhole = isFormal(decision) && agreement >= minShared;
    const breaksOff =
      agreement > 0 &&
      decision.end < (verdict?.end ?? 0) &&
      (/[;,:]/u.test(text.slice(decision.end - 1, decision.end + 1)) || endsWithinList(decision, text));
    const span = (candidate && (isWhole || breaksOff ? verdict : sameVerdict(candidate)))?.entry ?? decision;
    const own = span.start < end ? decision : span;
    if (own.start < end) return [];
    // The rules may have missed a heading, below which the next item keeps its own decision.
    end = Math.min(own.end, itemAround(decision, context).end);
    return sameSpan(own, decision) ? decision : { ...decision, start: own.start, end: own.end };
  });
}

/** It opens a list, and the next line has the same bullet. */
function endsWithinList({ start, end }: Span, text: string): boolean {
  const [, bullet] = /:(\n[^\p{L}\p{N}\s])\s/u.exec(text.slice(start, end)) ?? [];
  return bullet !== undefined && text.startsWith(bullet, end);
}

/** "~The council~, by a unanimous vote, lets the mayor take out a loan.": a decision is not cut within a sentence. */
export function sentenceIsWhole(decisions: readonly Decision[], context: DecisionContext): readonly Decision[] {
  if (context.isAdapted) return decisions;
  const { layout, folded, lexicon } = context.rules.segmented;
  const { text } = layout;
  return decisions.map((decision, i) => {
    const paragraphs = spansIn(layout.blocks, decision);
    if (paragraphs.length === 0) return decision;
    const whole = hull([decision, ...spansIn(sentencesIn(text, hull(paragraphs), lexicon), decision)]);
    const others = [decisions[i - 1] ?? [], decisions[i + 1] ?? [], spansIn(context.headings, whole)].flat();
    const isDoubtful = decision.confidence < sureEdges && !decision.passages;
    const isLeftOut = (part: Span): boolean =>
      isDoubtful && sharedLength(others, [part]) === 0 && /(?<!\p{L})\p{Ll}{3}/u.test(sliceOf(text, part));
    const lead = { start: whole.start, end: decision.start };
    const isLabel = (): boolean => labelRole(sliceOf(folded, lead).replace(/[\s:]{1,3}$/u, ''), lexicon) !== null;
    const start =
      isLowercaseAt(text, decision.start) && isLeftOut(lead) && !isLabel()
        ? whole.start
        : ruledStart(decision, decisions, context);
    const end = isLeftOut({ start: decision.end, end: whole.end }) ? whole.end : decision.end;
    return sameSpan({ start, end }, decision) ? decision : { ...startingAt(start, decision), end };
  });
}

/** "On motion of Ek, the board sold the boat.": the start of the sentence, if the rules read that as one decision. */
function ruledStart(decision: Decision, decisions: readonly Decision[], context: DecisionContext): number {
  const { layout, lexicon } = context.rules.segmented;
  const { verdict, agreement } = decision.candidate ?? {};
  if (!verdict || !agreement || isFormal(decision)) return decision.start;
  const lead = { start: verdict.start, end: decision.start };
  if (lead.start >= lead.end || lead.start < itemAround(decision, context).start) return decision.start;
  if (spansIn(decisions, lead).length > 0 || spansIn(context.headings, lead).length > 0) return decision.start;
  const [first, second] = sentencesIn(layout.text, hull([lead, decision]), lexicon);
  const isOne = first && (first.end > lead.end || (layout.text[first.end - 1] === ';' && second?.start === lead.end));
  return isOne && lead.end - lead.start <= maxResultLength ? lead.start : decision.start;
}

function startingAt(start: number, decision: Decision): Decision {
  const passages = decision.passages?.map((each, i) => (i === 0 ? { start, end: each.end } : each));
  return { ...decision, start, ...(passages && { passages }) };
}

/**
 * The text of the next item may be closed to the public. A decision's own heading may lie in it. A decision also ends at
 * a label that the template repeats, and at the footer of an extract.
 */
export function endsWithItem(decisions: readonly Decision[], { rules, headings }: DecisionContext): Decision[] {
  const { items, extract, layout } = rules.segmented;
  const labels = items.flatMap(({ sections }) =>
    sections.flatMap(({ isRepeated, heading }) => (isRepeated && heading?.start) || []),
  );
  return decisions.map((decision) => {
    const { start, end } = decision;
    const at = indexAfter(headings, start);
    const next = headings.slice(at, at + 2).map(({ from }) => from);
    const limit = Math.min(...[...next, ...labels, extract?.footer ?? end].filter((offset) => offset > start));
    return limit < end ? { ...decision, end: start + layout.text.slice(start, limit).trimEnd().length } : decision;
  });
}

/** "Ek and Holm stand for election. Both re-elected.": a result that names nothing includes what it decides on. */
export function resultHasSubject(decisions: readonly Decision[], context: DecisionContext): Decision[] {
  const { folded, lexicon } = context.rules.segmented;
  return decisions.map((decision, i) => {
    const { verdict, agreement } = decision.candidate ?? {};
    const from = Math.max(
      decisions[i - 1]?.end ?? 0,
      context.headings[indexAfter(context.headings, decision.start) - 1]?.end ?? 0,
    );
    if (!verdict || verdict.start < from || verdict.end > decision.end + 1) return decision;
    const addsSentence = /[.\n]/u.test(context.rules.segmented.layout.text.slice(verdict.start, decision.start));
    const words = sliceOf(folded, decision);
    const { proposed, leaning } = decisionMatchers(lexicon);
    // "A gift to the fire brigade. Motion by Ek, seconded by Holm."
    const isMoverAlone =
      agreement &&
      verdict.rule === 'decision-motion' &&
      !isMoved({ ...verdict, end: decision.start }, context.rules.segmented);
    // Before "This matter was referred.", a long sentence is more often the end of a debate than its subject.
    const isBrief = decision.start - verdict.start <= maxSubjectLength;
    const hasOwnClause = lexicon.language.general.that.some((word) => words.includes(` ${word} `));
    const refersBack =
      openingOf(proposed, words) || (isBrief && !hasOwnClause && (hasPhrase(leaning, words) || isMoverAlone));
    return addsSentence && ((refersBack && words.length <= maxResultLength) || lacksSubject(words, lexicon))
      ? { ...decision, ...verdict.entry, passages: verdict.passages }
      : decision;
  });
}
