// Builds the attendance from annotations.

import type { Attendance } from '#schemas/record.ts';
import type { Annotation, AttendeeAnnotation } from '../annotations/annotation.ts';
import { originalOf, ruleOf } from '../annotations/annotation.ts';
import { merge } from '../annotations/merge.ts';
import { byStart, overlap } from '../annotations/spans.ts';
import { evidenceOf } from '../layout/evidence.ts';
import type { Segmented } from '../outline/model.ts';
import { entryOf, titleOf } from '../parse/people/entries.ts';
import { personFinder } from '../parse/people/person-finder.ts';
import { remarksIn } from '../parse/people/remarks.ts';
import { withoutFollowingWords, withoutTitles } from '../parse/people/titles.ts';
import type { Span } from '../text/span.ts';
import { sliceOf } from '../text/span.ts';
import { buildFacts } from './build.ts';
import { valuesOf } from './typed-values.ts';

interface People {
  readonly attendance: Attendance[];
  /** One for each person. */
  readonly origins: readonly AttendeeAnnotation[];
  readonly personId: (name: string) => string | null;
}

export function buildAttendance(annotations: readonly Annotation[], segmented: Segmented): People {
  const names = merge(annotations, 'attendee').sort(byStart);
  const built = buildFacts<'attendee', Attendance>(annotations, {
    role: 'attendee',
    parse: (annotation) => personAt(annotation, names, segmented),
    valuesOf: valuesOf.attendee,
    retype: Object.assign,
  });
  const people = built.map(({ fact }, i) => ({ ...fact, id: `p${i + 1}` }));
  const personId = personFinder(people);
  const attendance = people.map((person, i) => {
    const id = person.substituteFor && personId(person.substituteFor);
    const named = built[i] && originalOf(built[i].annotation).proxyHolder;
    const proxyHolder = named && personId(sliceOf(segmented.layout.text, named));
    return {
      ...person,
      substituteFor: id === person.id ? null : id,
      ...(proxyHolder && proxyHolder !== person.id && { proxyHolder }),
    };
  });
  return { attendance, origins: built.map(({ annotation }) => annotation), personId };
}

/** `substituteFor` is still a name. `names` are all attendees, in printed order. */
function personAt(annotation: AttendeeAnnotation, names: readonly Span[], segmented: Segmented): Attendance {
  const { layout, lexicon } = segmented;
  const { status, office, confidence, substituteFor } = annotation;
  const others = names.filter((other) => overlap(other, annotation) === 0);
  const entry = entryOf(annotation, others, segmented);
  const remarks =
    entry === annotation.entry ? [] : entry.remarks.flatMap((span) => remarksIn(layout.text, span, lexicon));
  const absent = remarks.find(({ named }) => named)?.named?.name ?? null;
  return {
    id: '',
    name: withoutTitles(withoutFollowingWords(entry, segmented), lexicon),
    verbatim: sliceOf(layout.text, entry.span),
    party: entry.party,
    organization: entry.organization,
    role: office,
    title: titleOf(entry, segmented),
    status,
    substituteFor: substituteFor ? sliceOf(layout.text, substituteFor) : absent,
    confidence,
    evidence: evidenceOf(layout, entry.span, ruleOf(annotation)),
  };
}
