// Finds labelled decisions and attachments by their text.
import type { AttachmentAnnotation, DecisionAnnotation } from '#extractors/annotations/annotation.ts';
import { findQuote, textKey, tokensOf, withPunctuation } from '#extractors/annotations/quotes.ts';
import { factSpan, hull, overlap, spansIn } from '#extractors/annotations/spans.ts';
import type { MinutesFacts } from '#extractors/assemble/facts.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { GoldAttachment } from '#schemas/learning/gold.ts';
import { minSimilarity, tokenF1 } from '../wording.ts';
import { bestOf, cleanEnds, labelledSpan, type Scored, alignmentThresholds as t } from './candidates.ts';
import type { AlignedItem } from './headings.ts';

/** Tie-breakers, against a text similarity of 0..1. A decision often repeats the recommendation above it. */
const weights = { evidence: 2, rules: 1.2, cleanEnd: 0.05, ownText: 0.3, inHeading: -0.15, late: 0.01 } as const;

/** Characters of unlabelled text, such as a tally, from which a decision is split into passages. */
const minGap = 40;

/** A search can miss a short passage far from the rest, or take a repetition, so matching `evidence` comes first. */
export function alignDecisions(
  item: AlignedItem,
  facts: MinutesFacts,
  evidence: readonly (readonly Span[])[],
): DecisionAnnotation[] {
  const { layout } = facts.segmented;
  const tokens = spansIn(tokensOf(layout), item.whole);
  const ruled = facts.items.flatMap(({ decisions }) => decisions).filter((d) => overlap(factSpan(d), item.whole) > 0);
  const found: DecisionAnnotation[] = [];
  for (const { text, outcome } of item.gold.decisions?.toReversed() ?? []) {
    const confirmed = ruled
      .filter((decision) => tokenF1(decision.text, text) >= t.confirmed)
      .map((decision) => ({ ...factSpan(decision), score: weights.rules * tokenF1(decision.text, text) }));
    const quoted = findQuote(tokens, text, t.quote).map((match) => {
      const passages = passagesOf(match.tokens).map((span) => withPunctuation(layout.text, span));
      return { ...hull(passages), passages, score: match.similarity };
    });
    const known = evidence
      .filter((spans) => spans.some((span) => overlap(span, item.whole) > 0))
      .filter((spans) => textKey(spans.map((span) => sliceOf(layout.text, span)).join(' ')) === textKey(text))
      .map((spans) => ({ ...hull(spans), passages: passagesOf(spans), score: weights.evidence }));
    const candidates: (Scored & { passages?: Span[] })[] = [...known, ...confirmed, ...quoted];
    const best = bestOf(ranked(candidates, item, layout.text), found);
    if (!best) continue;
    const passages = best.passages && { passages: best.passages };
    found.unshift({ ...labelledSpan(best), ...passages, role: 'decision', outcome, under: item.heading.start });
  }
  return found;
}

/** `item` is null for the attachments of the whole document. */
export function alignAttachments(
  labels: readonly GoldAttachment[],
  item: AlignedItem | null,
  facts: MinutesFacts,
): AttachmentAnnotation[] {
  const { layout } = facts.segmented;
  const ruled = [facts, ...facts.items].flatMap(({ attachments }) => attachments);
  const found: AttachmentAnnotation[] = [];
  for (const { name } of labels) {
    const confirmed = ruled
      .filter((attachment) => tokenF1(attachment.name, name) >= minSimilarity.same)
      .map((attachment) => ({ ...factSpan(attachment), score: weights.rules * tokenF1(attachment.name, name) }));
    const quoted = findQuote(tokensOf(layout), name, t.quote).map((match) => ({ ...match, score: match.similarity }));
    const best = bestOf(ranked([...confirmed, ...quoted], item, layout.text), found);
    if (best) found.push({ ...labelledSpan(best), role: 'attachment', under: item?.heading.start ?? null });
  }
  return found;
}

function ranked<T extends Scored>(candidates: readonly T[], item: AlignedItem | null, text: string): T[] {
  return candidates.map((span) => ({
    ...span,
    score:
      span.score +
      weights.cleanEnd * cleanEnds(text, span) +
      weights.ownText * Number(item !== null && overlap(item.own, span) > 0) +
      weights.inHeading * Number(item !== null && span.end <= item.heading.end) +
      (weights.late * span.start) / text.length,
  }));
}

function passagesOf(tokens: readonly Span[]): Span[] {
  const passages: { start: number; end: number }[] = [];
  for (const { start, end } of tokens) {
    const last = passages.at(-1);
    if (last && start - last.end < minGap) last.end = end;
    else passages.push({ start, end });
  }
  return passages;
}
