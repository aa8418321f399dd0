// The annotations of the rules as spans in the tagger's roles. They take part in decoding.

import type { DecisionAnnotation, FactAnnotation, VoteAnnotation } from '../annotations/annotation.ts';
import { passagesOf, ruleOf } from '../annotations/annotation.ts';
import { expectedOutcome } from '../annotations/expected-outcome.ts';
import { hull } from '../annotations/spans.ts';
import type { Annotated } from '../assemble/draft.ts';
import { maxLinkDistance } from '../assemble/placement.ts';
import { nameOf } from '../parse/people/entries.ts';
import type { VoteFacts } from '../parse/votes/vote-facts.ts';
import { factsIn } from '../parse/votes/vote-text.ts';
import { countVote } from '../parse/votes/votes.ts';
import { memoised } from '../text/memoised.ts';
import type { Span } from '../text/span.ts';
import type { Label } from './labels.ts';

export interface RuleFinding extends Label {
  /** What the rules have located, with all its parts. */
  readonly annotation: FactAnnotation;
  readonly rule: string;
  readonly confidence: number;
  /** Its text, which may leave out parts of the span. */
  readonly passages: readonly Span[];
  /** The span of the whole fact, of which a name is only a part. */
  readonly entry: Span;
  /** What the parser reads in a vote, and the movers that the rules located. */
  readonly vote?: Pick<VoteAnnotation, 'parts'> & Pick<VoteFacts, 'counts' | 'ballots'>;
  /** For a decision, where its votes and its outcome are printed. For a vote, where its decision is. */
  readonly related?: readonly Span[];
}

export const verdictsOf = memoised((rules: Annotated): readonly RuleFinding[] => {
  const own = rules.annotations.filter((each) => each.role !== 'not-fact' && each.role !== 'closed');
  const byLink = Map.groupBy(own, (each) => ('link' in each ? each.link : undefined));
  const related = ({ link, role }: DecisionAnnotation | VoteAnnotation): Span[] =>
    link === undefined ? [] : (byLink.get(link) ?? []).filter((each) => each.role !== role).flatMap(passagesOf);
  return own.flatMap((each) => verdictsAt(each, related, rules)).filter(({ start, end }) => start < end);
});

function verdictsAt(
  annotation: FactAnnotation,
  related: (annotation: DecisionAnnotation | VoteAnnotation) => Span[],
  { segmented, reading: { context } }: Annotated,
): RuleFinding[] {
  const { text } = segmented.layout;
  const { role, confidence } = annotation;
  const at = (span: Span, rule = ruleOf(annotation)): RuleFinding => {
    const own = hull([span]);
    return { ...own, entry: own, passages: [own], role, rule, confidence, annotation };
  };
  const whole = { ...at(annotation), passages: passagesOf(annotation) };
  switch (annotation.role) {
    case 'heading': {
      const heading = { ...at(annotation, ''), level: `${Math.min(annotation.level, 2)}` };
      return annotation.number ? [heading, { ...at(annotation.number, ''), role: 'itemNumber' }] : [heading];
    }
    case 'attendee': {
      const name = nameOf(annotation, segmented);
      const start = annotation.start + text.slice(annotation.start, annotation.end).indexOf(name);
      const own = start < annotation.start ? whole : at({ start, end: start + name.length });
      return [{ ...own, entry: whole.entry, status: annotation.status, office: annotation.office }];
    }
    case 'decision': {
      const words = outcomeAfter(annotation);
      return [{ ...whole, outcome: expectedOutcome(annotation), related: [...related(annotation), ...words] }];
    }
    case 'vote': {
      const { result = null, parts = {} } = annotation;
      const scope = { segmented, context };
      const { counts, facts } = countVote({ ...factsIn(whole.passages, scope), spans: whole.passages }, result, scope);
      return [
        {
          ...whole,
          vote: { counts, parts, ballots: facts.ballots },
          result: result ?? 'unstated',
          related: related(annotation),
        },
      ];
    }
    default:
      return [whole];
  }
}

/** The words that state the outcome of a motion, if they follow its text. */
function outcomeAfter({ end, outcomeWords: words }: DecisionAnnotation): Span[] {
  return words && words.start >= end && words.end <= end + maxLinkDistance ? [words] : [];
}
