// Proposes an outcome from the wording of a decision and its vote. resolve/decisions/settle.ts settles it.

import type { Outcome } from '../../../schemas/record.ts';
import type { VoteAnnotation } from '../../annotations/annotation.ts';
import type { Segmented } from '../../outline/model.ts';
import { decisionMatchers, matchesExcept } from '../../parse/decisions/matchers.ts';
import { type FoundOutcome, isOperative, outcomeIn } from '../../parse/decisions/outcome.ts';
import { resultMatchers } from '../../parse/decisions/rulings.ts';
import { lacksSubject } from '../../parse/decisions/subjectless.ts';
import { decisionThresholds as t } from '../../parse/decisions/thresholds.ts';
import { voteMatchers } from '../../parse/votes/matchers.ts';
import { wordCount } from '../../text/characters.ts';
import { firstPhrase, hasPhrase } from '../../text/phrases/matcher.ts';
import { wordKeys } from '../../text/phrases/word-keys.ts';
import { sentencesIn } from '../../text/sentences.ts';
import type { Span } from '../../text/span.ts';
import type { DecisionCandidate } from './matters/candidate.ts';
import type { Matter } from './matters/matters.ts';

interface FinalOutcome {
  readonly outcome: Outcome;
  /** The words that state it. */
  readonly span: Span | null;
}

const unknown: FinalOutcome = { outcome: 'unknown', span: null };

export function finalOutcome(
  candidate: DecisionCandidate,
  stated: FoundOutcome | null,
  vote: VoteAnnotation | null,
  segmented: Segmented,
): FinalOutcome {
  const { matter, labelled } = candidate;
  if (matter.ruling) return matter.ruling;
  if (vote?.result === 'fail') {
    const result = matter.vote.result === 'fail' && stated?.outcome !== 'rejected' ? matter.vote.resultSpan : null;
    return { outcome: 'rejected', span: result ?? (matter.kind === 'motion' ? null : stated?.span) ?? null };
  }
  const isWording = !stated || matter.vote.spans.some(({ start }) => start >= stated.span.end);
  if (vote?.result === 'tied' && isWording && stated?.outcome !== 'rejected') return unknown;
  if (!vote?.result && isOnlyMoved(candidate, segmented)) return unknown;
  if (!vote?.result && !labelled && stated && isProposedWording(matter, stated, segmented)) return unknown;
  if (stated) return stated;
  if (matter.kind === 'elected') return { outcome: 'elected', span: null };
  // Unlabelled text was selected for a deciding phrase; a label says nothing about what follows it.
  const decides =
    vote?.result === 'pass' || isOperative(segmented, matter.texts) || followsDecidingVerb(matter, segmented);
  return decides || !labelled ? { outcome: 'adopted', span: null } : unknown;
}

/** "Ek foreslog, at planen godkendes.": the only approval is inside the clause that was proposed. */
function isProposedWording(matter: Matter, { outcome, span }: FoundOutcome, segmented: Segmented): boolean {
  const { folded, lexicon } = segmented;
  const [text, more] = matter.texts;
  if (!text || more || outcome !== 'adopted' || matter.kind !== 'formal' || matter.said) return false;
  const proposal = firstPhrase(decisionMatchers(lexicon).proposing, folded.slice(text.start, span.start));
  if (!proposal) return false;
  const clause = folded.slice(text.start + proposal.end + 1, text.end - 1);
  return !/[,;.-]/u.test(clause) && !hasPhrase(resultMatchers(lexicon).past, clause) && !isAgreed(matter, segmented);
}

/** Whether the text only moves, proposes or seconds something, with no sentence that decides it. */
export function isOnlyMoved({ matter, labelled }: DecisionCandidate, segmented: Segmented): boolean {
  const { folded, lexicon } = segmented;
  const { motions, moving, seconderAfter, seconderBefore, wordings } = voteMatchers(lexicon);
  const { formal, proposing } = decisionMatchers(lexicon);
  const texts = matter.texts.map(({ start, end }) => folded.slice(start, end));
  const decides = (span: Span, i: number): boolean => {
    const text = texts[i] ?? '';
    const reports = matchesExcept(formal, wordings, text, wordKeys(text)).length > 0 || lacksSubject(text, lexicon);
    return reports && outcomeIn(segmented, [span]) !== null;
  };
  const moves = (text: string): boolean =>
    [moving, seconderAfter, seconderBefore].some((matcher) => hasPhrase(matcher, text));
  const isProposed = texts.every((text) => hasPhrase(proposing, text) && hasPhrase(wordings, text));
  const isUnconfirmed =
    matter.open || (texts.length > 1 && !matter.apart && outcomeIn(segmented, matter.texts.slice(-1)) === null);
  const isMoved = labelled
    ? (matter.vote.mover !== null && texts.every(moves)) || hasPhrase(motions, labelAbove(matter, segmented))
    : matter.kind === 'motion' && isUnconfirmed;
  return (
    (isMoved || isProposed) &&
    !matter.said &&
    matter.vote.method !== 'consent' &&
    !matter.texts.some(decides) &&
    !isAgreed(matter, segmented)
  );
}

/** "All agreed.", "There were no objections.": a short approval directly after the motion. */
function isAgreed({ texts, vote }: Matter, segmented: Segmented): boolean {
  const { layout, folded, lexicon, items } = segmented;
  const start = Math.max(...[...texts, ...vote.spans].map(({ end }) => end));
  const end = items.find(({ body }) => start <= body.end)?.body.end ?? start;
  const [next] = sentencesIn(layout.text, { start, end }, lexicon);
  if (!next || wordCount(folded.slice(next.start, next.end)) > t.mereWords) return false;
  return (
    hasPhrase(decisionMatchers(lexicon).bare, folded.slice(next.start, next.end)) &&
    outcomeIn(segmented, [next])?.outcome === 'adopted'
  );
}

/** "RESOLVED:", "The board decided:": unlike "Decision:", such a label states that its text was adopted. */
function followsDecidingVerb(matter: Matter, segmented: Segmented): boolean {
  const label = labelAbove(matter, segmented);
  const { outcomes, resolutions } = decisionMatchers(segmented.lexicon);
  return hasPhrase(resolutions, label) || firstPhrase(outcomes, label)?.meaning === 'adopted';
}

/** The folded line before the text. */
function labelAbove({ texts: [first] }: Matter, { layout, folded }: Segmented): string {
  const end = first?.start ?? 0;
  const above = layout.text.slice(Math.max(0, end - labelReach), end);
  return folded.slice(end - (/[^\n.]{4,80}[\s\d.•)-]{0,8}$/u.exec(above)?.[0].length ?? 0), end);
}

/** Characters before a decision that are searched for its label. */
const labelReach = 90;
