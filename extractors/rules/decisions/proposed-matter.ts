// Says what the rules have found of a matter: the meaning of its words, its vote and its result words.

import type { VoteAnnotation } from '#extractors/annotations/annotation.ts';
import type { Proposal } from '#extractors/annotations/proposal.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { decisionMatchers, matchesExcept } from '#extractors/parse/decisions/matchers.ts';
import { type FoundOutcome, isOperative, outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { resultMatchers } from '#extractors/parse/decisions/rulings.ts';
import { lacksSubject } from '#extractors/parse/decisions/subjectless.ts';
import { decisionThresholds as t } from '#extractors/parse/decisions/thresholds.ts';
import { voteMatchers } from '#extractors/parse/votes/matchers.ts';
import { wordCount } from '#extractors/text/characters.ts';
import { firstPhrase, hasPhrase } from '#extractors/text/phrases/matcher.ts';
import { wordKeys } from '#extractors/text/phrases/word-keys.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import type { Span } from '#extractors/text/span.ts';
import type { DecisionCandidate } from './matters/candidate.ts';
import type { Matter } from './matters/matters.ts';

/** `stated` is what the words of the decision mean. */
export function proposedMatter(
  candidate: DecisionCandidate,
  stated: FoundOutcome | null,
  vote: VoteAnnotation | null,
  segmented: Segmented,
): Proposal {
  const { kind, texts, vote: facts } = candidate.matter;
  const votes = vote?.result ? [vote.result] : [];
  const words = vote?.result === 'fail' && facts.result === 'fail' && facts.resultSpan;
  // Unlabelled text was selected for a deciding phrase; a label says nothing about what follows it.
  const decides = (): boolean =>
    !candidate.labelled || isOperative(segmented, texts) || followsDecidingVerb(candidate.matter, segmented);
  return {
    reading: stated?.outcome ?? (kind === 'elected' ? 'elected' : decides() ? 'adopted' : 'unknown'),
    isPlain: true,
    isOpen: isOpen(candidate, stated, vote, segmented),
    votes,
    result: words ? { fate: 'lost', words } : undefined,
  };
}

/** No words say what became of it. Those before a tied vote are only the wording of its motion. */
function isOpen(
  candidate: DecisionCandidate,
  stated: FoundOutcome | null,
  vote: VoteAnnotation | null,
  segmented: Segmented,
): boolean {
  const { matter, labelled } = candidate;
  if (vote?.result === 'tied')
    return (
      !stated || (stated.outcome !== 'rejected' && matter.vote.spans.some(({ start }) => start >= stated.span.end))
    );
  return (
    isOnlyMoved(candidate, segmented) || (!labelled && stated !== null && isProposedWording(matter, stated, segmented))
  );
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
