// How a correction parses and updates a decision, vote, attachment or attendee.
import type { Attachment, Attendance, Ballot, Decision, Vote } from '../../../schemas/record.ts';
import type { SourcedSpan } from '../../annotations/annotation.ts';
import { personAt } from '../../annotations/attendees.ts';
import { attachmentAt, decisionAt, voteAt } from '../../annotations/parsed-facts.ts';
import { hull } from '../../annotations/spans.ts';
import { amountsIn } from '../../facts/decisions/fields/amounts.ts';
import type { MinutesFacts } from '../../facts/facts.ts';
import { reconciled } from '../../facts/votes/votes.ts';
import type { Span } from '../../text/span.ts';
import type { FactEditor } from './edit-list.ts';
import { markCorrected, valuesOf } from './values.ts';

const sourced = (passages: readonly Span[]): SourcedSpan => ({
  ...hull(passages),
  source: 'correction',
  confidence: 1,
});

export function decisionEditor(facts: MinutesFacts): FactEditor<Decision> {
  return {
    role: 'decision',
    valuesOf: valuesOf.decision,
    parse: ({ passages }) => decisionAt({ ...sourced(passages), role: 'decision', passages }, undefined, facts),
    update(fact, changed) {
      const decision: Decision = Object.assign(markCorrected(fact, 'decision', changed), changed);
      if (changed.outcome) decision.outcomeVerbatim = null;
      if (changed.text === undefined) return decision;
      const { parts: _outdated, ...retyped } = decision;
      return { ...retyped, amounts: amountsIn(changed.text, facts.segmented.lexicon) };
    },
  };
}

export function voteEditor(facts: MinutesFacts): FactEditor<Vote> {
  return {
    role: 'vote',
    valuesOf: valuesOf.vote,
    parse: ({ passages }) => voteAt({ ...sourced(passages), role: 'vote' }, undefined, facts),
    update(fact, changed) {
      const vote = markCorrected(fact, 'vote', changed);
      const { result = vote.result, mover = vote.mover, seconder = vote.seconder, ballots: named, ...tally } = changed;
      const counts = Object.assign({ ...vote.counts }, tally);
      const ballots =
        named?.map(({ name, option }): Ballot => {
          const { party = null, evidence = [] } = vote.ballots.find((ballot) => ballot.name === name) ?? {};
          return { name, person: facts.context.personId(name), party, option, basis: 'explicit', evidence };
        }) ?? vote.ballots;
      const resultVerbatim = result === vote.result ? vote.resultVerbatim : null;
      return {
        ...vote,
        counts,
        result,
        resultVerbatim,
        mover,
        seconder,
        ballots,
        reconciliation: reconciled(counts, ballots, result),
      };
    },
  };
}

export function attachmentEditor(facts: MinutesFacts): FactEditor<Attachment> {
  return {
    role: 'attachment',
    valuesOf: valuesOf.attachment,
    parse: ({ passages }) => attachmentAt({ ...sourced(passages.slice(0, 1)), role: 'attachment' }, undefined, facts),
    update: (fact, changed) => Object.assign(markCorrected(fact, 'attachment', changed), changed),
  };
}

export function attendeeEditor({ segmented }: MinutesFacts): FactEditor<Attendance> {
  return {
    role: 'attendee',
    valuesOf: valuesOf.attendee,
    parse({ passages, before }, replaced) {
      const { status = 'present', role = 'member' } = replaced ?? before ?? {};
      const person = personAt({ ...sourced(passages.slice(0, 1)), role: 'attendee', status, office: role }, segmented);
      return { ...person, id: replaced?.id ?? '', status, role, confidence: 1 };
    },
    update: (fact, changed) => Object.assign(markCorrected(fact, 'attendee', changed), changed),
  };
}
