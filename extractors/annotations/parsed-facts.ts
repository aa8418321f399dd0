// Parses the span of an annotation into a decision, vote or attachment. Ids are assigned later.
import type { Attachment, Decision, Vote } from '../../schemas/record.ts';
import { attachmentEntry } from '../facts/attachments/attachment-entry.ts';
import { attachmentOf } from '../facts/attachments/attachments.ts';
import { amountsIn } from '../facts/decisions/fields/amounts.ts';
import { dissentIn } from '../facts/decisions/fields/dissent.ts';
import { numberIn } from '../facts/decisions/fields/numbers.ts';
import { outcomeIn } from '../facts/decisions/fields/outcome.ts';
import { partsIn } from '../facts/decisions/fields/parts.ts';
import { statementsIn } from '../facts/decisions/statements/text-statements.ts';
import type { MinutesFacts } from '../facts/facts.ts';
import { numberOf } from '../facts/votes/counts.ts';
import { joinedFacts, noVote, type VoteFacts } from '../facts/votes/vote-facts.ts';
import { voteOf } from '../facts/votes/votes.ts';
import type { Segmented } from '../segment/model.ts';
import { evidenceOf, type Span, sliceOf } from '../text/span.ts';
import {
  type AttachmentAnnotation,
  countedOptions,
  type DecisionAnnotation,
  type VoteAnnotation,
} from './annotation.ts';
import { ruleOf } from './precedence.ts';

export function decisionAt(
  annotation: DecisionAnnotation,
  confirmed: Decision | undefined,
  { segmented, context }: MinutesFacts,
): Decision {
  const { layout, folded, lexicon } = segmented;
  const { confidence, passages = [annotation] } = annotation;
  if (confirmed && !annotation.passages) {
    const outcome = annotation.outcome ?? confirmed.outcome;
    const outcomeVerbatim = outcome === confirmed.outcome ? confirmed.outcomeVerbatim : null;
    return { ...confirmed, outcome, outcomeVerbatim, confidence };
  }
  const text = passages.map((span) => sliceOf(layout.text, span)).join(' ');
  const stated = outcomeIn(segmented, passages);
  const outcome = annotation.outcome ?? stated?.outcome ?? 'unknown';
  const parts = partsIn(segmented, passages);
  const number = numberIn(folded, annotation, lexicon);
  return {
    id: '',
    number: number && sliceOf(layout.text, number),
    text,
    ...(parts.length > 0 && { parts }),
    outcome,
    outcomeVerbatim: stated?.outcome === outcome ? sliceOf(layout.text, stated.span) : null,
    votes: [],
    dissent: dissentIn(segmented, passages, context),
    amounts: amountsIn(text, lexicon),
    confidence,
    evidence: passages.flatMap((span) => evidenceOf(layout, span, ruleOf(annotation))),
  };
}

export function voteAt(annotation: VoteAnnotation, confirmed: Vote | undefined, facts: MinutesFacts): Vote {
  const { segmented, context } = facts;
  const { confidence, parts = {}, result = null } = annotation;
  const pointed = Object.values(parts);
  if (confirmed && pointed.length === 0) return { ...confirmed, result: result ?? confirmed.result, confidence };
  const parsed = voteFactsAt(annotation, facts);
  const counts = { ...(confirmed ?? parsed).counts };
  for (const option of countedOptions) if (parts[option]) counts[option] = countAt(segmented, parts[option]);
  const merged: VoteFacts = {
    ...parsed,
    counts,
    ballots: annotation.ballots ?? parsed.ballots,
    sided: parsed.sided && !parts.yes,
    mover: parts.mover ?? parsed.mover,
    seconder: parts.seconder ?? parsed.seconder,
    result: result ?? parsed.result,
    spans: [annotation, ...pointed],
  };
  const frame = { id: '', motion: [], stated: result, appliesTo: confirmed?.appliesTo ?? [], confidence };
  const vote = voteOf(segmented, merged, frame, context);
  return {
    ...vote,
    motion: confirmed?.motion ?? null,
    evidence: vote.evidence.map((entry) => ({ ...entry, rule: ruleOf(annotation) })),
  };
}

/** What the sentences of a span say about one vote. */
function voteFactsAt(span: Span, { segmented, context }: MinutesFacts): VoteFacts {
  return statementsIn(span, segmented, context).reduce((all, { vote }) => joinedFacts(all, vote), noVote);
}

/** A number of votes in digits or words. */
export function countAt({ folded, lexicon }: Segmented, { start, end }: Span): number | null {
  return numberOf(folded.slice(start, end), lexicon)?.value ?? null;
}

export function attachmentAt(
  annotation: AttachmentAnnotation,
  confirmed: Attachment | undefined,
  { segmented }: MinutesFacts,
): Attachment {
  const { confidence } = annotation;
  if (confirmed) return { ...confirmed, confidence };
  const { layout } = segmented;
  const bare = { number: null, reference: null, caseNumber: null, public: null, pages: null, marked: false };
  // The rest of the line may hold the reference, or mark the attachment as closed.
  const lineEnd = layout.text.indexOf('\n', annotation.end);
  const line = { start: annotation.start, end: lineEnd < 0 ? annotation.end : lineEnd };
  const entry = { ...(attachmentEntry(segmented, line) ?? bare), name: annotation };
  return {
    ...attachmentOf(segmented, entry, annotation, '', layout.info.attachmentsEmbedded),
    confidence,
    evidence: evidenceOf(layout, annotation, ruleOf(annotation)),
  };
}
