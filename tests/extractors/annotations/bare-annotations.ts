// Gives the facts of a draft back as a tagger would: bare spans that know nothing of the rules' details.
import { type Annotation, meetingFields, rejectOthers } from '#extractors/annotations/annotation.ts';
import { factSpan, headingSpan } from '#extractors/annotations/spans.ts';
import type { MinutesFacts } from '#extractors/assemble/facts.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import type { Span } from '#extractors/text/span.ts';

export const rejectAll = (['heading', 'attendee', 'decision', 'vote', 'attachment', ...meetingFields] as const).map(
  (role) => rejectOthers(role, 'tagger'),
);

/** A person is only the name, and a vote only its last sentence. Other spans lose their closing punctuation. */
export function bareAnnotations(facts: MinutesFacts): Annotation[] {
  const { segmented, meeting, attendance, items } = facts;
  const { layout, lexicon } = segmented;
  const trimmed = <A extends Span>(span: A): A => ({
    ...span,
    end: span.end - Number(/[.:)]/u.test(layout.text.charAt(span.end - 1))),
  });
  return [
    ...rejectAll,
    ...meetingFields.flatMap((role): Annotation[] => {
      const evidence = meeting.evidence[role] ?? [];
      const span = factSpan({ evidence: role.endsWith('Time') ? evidence.slice(0, 1) : evidence });
      return evidence.length > 0 ? [{ ...span, role, source: 'tagger', confidence: 1 }] : [];
    }),
    ...segmented.items.map((item): Annotation => {
      const { heading, numberSpan: number, level, confidence } = item;
      const { start, end } = trimmed(headingSpan(item));
      return { start, end, role: 'heading', from: heading.start, number, level, source: 'tagger', confidence };
    }),
    ...attendance.map((person): Annotation => {
      const whole = { ...at(person), role: 'attendee', status: person.status, office: person.role } as const;
      const index = layout.text.slice(whole.start, whole.end).indexOf(person.name);
      return index < 0
        ? whole
        : { ...whole, start: whole.start + index, end: whole.start + index + person.name.length };
    }),
    ...items.flatMap(({ decisions, votes }): Annotation[] => [
      ...decisions.map((each) => ({ ...trimmed(at(each)), role: 'decision', outcome: each.outcome }) as const),
      ...votes.map((vote) => {
        const { start } = sentencesIn(layout.text, at(vote), lexicon).at(-1) ?? at(vote);
        return { ...at(vote), start, role: 'vote', result: vote.result } as const;
      }),
    ]),
    ...[...items, facts].flatMap(({ attachments }) =>
      attachments.map((each) => ({ ...trimmed(at(each)), role: 'attachment' }) as const),
    ),
  ];
}

function at(fact: { evidence: Span[]; confidence: number }) {
  return { ...factSpan(fact), source: 'tagger', confidence: fact.confidence } as const;
}
