// Gives the facts of a draft back as a tagger would: bare spans that know nothing of the rules' details.
import { type Annotation, meetingFields, rejectOthers } from '../../../extractors/annotations/annotation.ts';
import { annotationOf } from '../../../extractors/annotations/from-facts.ts';
import { factSpan } from '../../../extractors/annotations/spans.ts';
import type { MinutesFacts } from '../../../extractors/assemble/facts.ts';
import { sentencesIn } from '../../../extractors/text/sentences.ts';
import type { Span } from '../../../extractors/text/span.ts';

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
    ...segmented.items.map((item) => trimmed(annotationOf.heading(item, 'tagger'))),
    ...attendance.map((person) => {
      const whole = annotationOf.attendee(person, 'tagger');
      const at = layout.text.slice(whole.start, whole.end).indexOf(person.name);
      return at < 0 ? whole : { ...whole, start: whole.start + at, end: whole.start + at + person.name.length };
    }),
    ...items.flatMap(({ decisions }) => decisions.map((each) => trimmed(annotationOf.decision(each, 'tagger')))),
    ...items.flatMap(({ votes }) =>
      votes.map((vote) => {
        const whole = annotationOf.vote(vote, 'tagger');
        return { ...whole, start: sentencesIn(layout.text, whole, lexicon).at(-1)?.start ?? whole.start };
      }),
    ),
    ...[...items, facts].flatMap(({ attachments }) =>
      attachments.map((each) => trimmed(annotationOf.attachment(each, 'tagger'))),
    ),
  ];
}
