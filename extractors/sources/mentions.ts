// Reduces a source's attendee annotations to one for each person.
//
//   Present: Ann Holm (Green), Bo Ek … Holm left at 8.      ← the same person, with the party of the first entry
import type { Annotation, AttendeeAnnotation } from '../annotations/annotation.ts';
import { textKey } from '../annotations/quotes.ts';
import { factSpan, indexAfter, overlapIndex } from '../annotations/spans.ts';
import { nameAt } from '../assemble/attendance.ts';
import type { Draft } from '../assemble/draft.ts';
import type { Span } from '../text/span.ts';

/** Moves another mention of a known person to their entry, or drops it if the entry is annotated too. */
export function withoutRepeats(draft: Draft, annotations: readonly Annotation[]): Annotation[] {
  const { segmented, attendance, context } = draft;
  const entriesAt = overlapIndex(attendance.map((person) => ({ ...factSpan(person), id: person.id })));
  const people = annotations.filter((each) => each.role === 'attendee');
  const annotated = new Map(people.flatMap((each) => entriesAt(each).map(({ id }) => [id, each as Span] as const)));
  const added = new Set<string>();
  const blockOf = ({ start }: Span): number => indexAfter(segmented.layout.blocks, start);
  const resolved = (mention: AttendeeAnnotation): AttendeeAnnotation[] => {
    const name = nameAt(mention, segmented);
    const key = textKey(name);
    const person = attendance.find(({ id }) => id === context.personId(name));
    // A fuller name than the known one is worth more than that entry.
    if (!person || key.length > textKey(person.name).length) {
      const isRepeat = added.has(key);
      added.add(key);
      return isRepeat ? [] : [mention];
    }
    const other = annotated.get(person.id);
    // Similar names in one list are different people.
    if (other) return key !== textKey(person.name) && blockOf(other) === blockOf(mention) ? [mention] : [];
    annotated.set(person.id, mention);
    return [{ ...mention, ...factSpan(person) }];
  };
  return annotations.flatMap((each): Annotation[] =>
    each.role === 'attendee' && entriesAt(each).length === 0 ? resolved(each) : [each],
  );
}
