// Turns the annotations of one example into training samples for each model.
import {
  type Annotation,
  type FactAnnotation,
  meetingFields,
  voteParts,
} from '../../extractors/annotations/annotation.ts';
import { textKey, tokensOf } from '../../extractors/annotations/quotes.ts';
import { byStart, hull, indexAfter, spanSimilarity, spansIn } from '../../extractors/annotations/spans.ts';
import type { Draft } from '../../extractors/assemble/draft.ts';
import { buildMeeting } from '../../extractors/assemble/meeting.ts';
import { parseVote } from '../../extractors/assemble/votes.ts';
import type { MinutesFacts } from '../../extractors/facts/facts.ts';
import type { Segmented } from '../../extractors/segment/model.ts';
import { attachmentCandidates } from '../../extractors/sources/profile/annotators/attachments.ts';
import { personCandidates, personRow } from '../../extractors/sources/profile/annotators/attendees.ts';
import { decisionSequence, outcomeRow } from '../../extractors/sources/profile/annotators/decisions.ts';
import { fieldOptions } from '../../extractors/sources/profile/annotators/fields.ts';
import { headingSequence, levelRow } from '../../extractors/sources/profile/annotators/headings.ts';
import { edgeOptions, rangeOf, type Sequence } from '../../extractors/sources/profile/annotators/ranges.ts';
import { partOf, partOptions, resultRow, voteSequence } from '../../extractors/sources/profile/annotators/votes.ts';
import type { Span } from '../../extractors/text/span.ts';
import type { Profile } from '../../schemas/profile.ts';
import type { Alignment } from '../alignment/align.ts';
import { pairUp } from '../pairing.ts';
import { binarySample, chainSample, choiceSamples, labelSample, type Sample } from './losses.ts';

/** By model name. */
export type Samples = Record<string, Sample[]>;

type Of<Role extends FactAnnotation['role']> = readonly (FactAnnotation & { role: Role })[];

/** Span similarity from which a candidate stands for an annotation. */
const minSimilarity = 0.6;

/** The same for a count or a mover, where a surname alone would be another value. */
const samePart = 0.9;

/** Only roles whose annotations are complete give samples. `segmented` has the rules' outline. */
export function samplesOf(segmented: Segmented, { annotations, facts }: Alignment, known: Partial<Profile>): Samples {
  const isComplete = (role: FactAnnotation['role']): boolean => rejects(annotations, role);
  const decisions = withRole(annotations, 'decision').toSorted(byStart);
  return {
    ...(isComplete('heading') && headingSamples(withRole(annotations, 'heading'), segmented)),
    ...(isComplete('decision') && decisionSamples(decisions, facts)),
    ...(isComplete('vote') && voteSamples(withRole(annotations, 'vote'), decisions, facts)),
    ...(isComplete('attendee') && attendeeSamples(withRole(annotations, 'attendee'), facts, known.roster)),
    ...(isComplete('attachment') &&
      attachmentSamples(withRole(annotations, 'attachment'), facts, known.attachmentNames)),
    ...fieldSamples(annotations, facts, known),
  };
}

export function withRole<Role extends FactAnnotation['role']>(all: readonly Annotation[], role: Role): Of<Role> {
  return all.filter((annotation): annotation is Of<Role>[number] => annotation.role === role);
}

function rejects(annotations: readonly Annotation[], role: FactAnnotation['role']): boolean {
  return annotations.some((each) => each.role === 'not-fact' && each.rejects === role);
}

function chainSamples({ units, rows }: Sequence, spans: readonly Span[]): Sample[] {
  const ranges = spans.map((span) => rangeOf(units, span));
  return [chainSample(rows, ranges)];
}

/** Edges that differ only in punctuation are equally correct. */
function edgeSamples(sequence: Sequence, spans: readonly Span[], side: keyof Span): Sample[] {
  const wordAt = (offset: number): number => indexAfter(tokensOf(sequence.layout), offset);
  return spans.flatMap((span) => {
    const options = edgeOptions(sequence, rangeOf(sequence.units, span)[side === 'start' ? 'first' : 'last'], side);
    return choiceSamples(options, ({ value }) => wordAt(value) === wordAt(span[side]));
  });
}

function headingSamples(headings: Of<'heading'>, segmented: Segmented): Samples {
  const sequence = headingSequence(segmented);
  return {
    heading: chainSamples(sequence, headings),
    'heading.start': edgeSamples(sequence, headings, 'start'),
    'heading.end': edgeSamples(sequence, headings, 'end'),
    'heading.level': headings.map((each) => labelSample(levelRow(segmented, each), `${Math.min(2, each.level)}`)),
  };
}

function decisionSamples(decisions: Of<'decision'>, facts: MinutesFacts): Samples {
  const sequence = decisionSequence(facts);
  return {
    decision: chainSamples(sequence, decisions),
    'decision.start': edgeSamples(sequence, decisions, 'start'),
    'decision.end': edgeSamples(sequence, decisions, 'end'),
    'decision.outcome': decisions.flatMap((each) =>
      each.outcome ? labelSample(outcomeRow(facts, each), each.outcome) : [],
    ),
  };
}

function voteSamples(votes: Of<'vote'>, decisions: Of<'decision'>, facts: MinutesFacts): Samples {
  const sequence = voteSequence(facts, decisions);
  const samples: Samples = {
    vote: chainSamples(sequence, votes),
    'vote.result': votes.flatMap((vote) =>
      vote.result ? labelSample(resultRow(vote, decisions, facts), vote.result) : [],
    ),
  };
  const readings = votes.map((vote) => {
    const span = sequence.ruled(vote)[0] ?? hull(spansIn(sequence.units, vote));
    return { vote, parsed: parseVote({ ...vote, ...span, parts: {} }, facts), labelled: parseVote(vote, facts) };
  });
  for (const part of voteParts)
    samples[`vote.${part}`] = readings.flatMap(({ vote, parsed, labelled }) => {
      const pointed = vote.parts?.[part];
      return choiceSamples(partOptions(part, vote, parsed, facts), ({ span, value }) =>
        span && pointed ? spanSimilarity(span, pointed) > samePart : value === partOf(labelled, part),
      ).map((sample) => ({ ...sample, redundant: partOf(parsed, part) === partOf(labelled, part) }));
    });
  return samples;
}

function similarity(a: Span, b: Span): number {
  return spanSimilarity(a, b) >= minSimilarity ? spanSimilarity(a, b) : 0;
}

function attendeeSamples(people: Of<'attendee'>, facts: MinutesFacts, roster: readonly string[] = []): Samples {
  const { pairs, extra } = pairUp(people, personCandidates(facts, roster), similarity);
  return {
    attendee: [
      ...pairs.map(({ got }) => binarySample(got.row, true)),
      ...extra.map(({ row }) => binarySample(row, false)),
    ],
    'attendee.status': pairs.map(({ gold, got }) => labelSample(personRow(got, 'status'), gold.status)),
    'attendee.role': pairs.map(({ gold, got }) => labelSample(personRow(got, 'role'), gold.office)),
  };
}

function attachmentSamples(labelled: Of<'attachment'>, facts: MinutesFacts, names: readonly string[] = []): Samples {
  const { pairs, extra } = pairUp(labelled, attachmentCandidates(facts, names), similarity);
  // Examples without attachments do not show that the template never has any.
  if (labelled.length === 0 && !extra.some(({ ruled }) => ruled)) return {};
  return {
    attachment: [
      ...pairs.map(({ got }) => binarySample(got.row, true)),
      ...extra.map(({ row }) => binarySample(row, false)),
    ],
    'attachment.scope': pairs.map(({ gold, got }) => labelSample(got.row, gold.under === null ? 'document' : 'item')),
  };
}

function fieldSamples(annotations: readonly Annotation[], facts: Draft, known: Partial<Profile>): Samples {
  const all = [...facts.input.annotations, ...annotations];
  const { meeting } = buildMeeting({ ...facts.input, annotations: all }, facts.segmented);
  const labelled = meetingFields.filter((field) => rejects(annotations, field) || withRole(annotations, field)[0]);
  return Object.fromEntries(
    labelled.map((field) => {
      const expected = meeting[field] && textKey(meeting[field]);
      return [`meeting.${field}`, choiceSamples(fieldOptions(field, facts, known), ({ value }) => value === expected)];
    }),
  );
}
