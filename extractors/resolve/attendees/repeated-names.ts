// Finds where a sentence names an attendee again.
//
//   Members: Ann Holm, Bo Ek, Ida Lund⏎All attended apart from ~Bo Ek~ and Cllr ~Lund~.
import type { AttendeeAnnotation } from '#extractors/annotations/annotation.ts';
import { disjoint, overlapIndex } from '#extractors/annotations/spans.ts';
import { isFormOfAddress } from '#extractors/languages/attendance/roles.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { nameOf } from '#extractors/parse/people/entries.ts';
import { followsTitle } from '#extractors/parse/votes/names.ts';
import { fold } from '#extractors/text/folding.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { Reading } from '../constraints.ts';

type Attendee = Reading<AttendeeAnnotation>;

/** Characters of a form of address. */
const titleLength = 12;

/** Each is a reading at the place of the repetition, with the attendee whom it names. A surname needs a title. */
export function repeatedNames(
  sentences: readonly Span[],
  readings: readonly Attendee[],
  segmented: Segmented,
): Map<Attendee, Attendee> {
  const { layout, lexicon } = segmented;
  const named = readings.map((owner) => ({ owner, name: nameOf(owner, segmented).replaceAll('\n', ' ') }));
  const bySurname = Map.groupBy(named, ({ name }) => name.split(' ').at(-1) ?? '');
  const forms = [
    ...named.filter(({ name }) => name.includes(' ')),
    ...[...bySurname].flatMap(([name, [only, second]]) => (only && !second ? { ...only, name } : [])),
  ];
  const takenAt = overlapIndex(readings);
  const found = sentences.flatMap((sentence) => {
    const printed = sliceOf(layout.text, sentence).replaceAll('\n', ' ');
    return forms.flatMap(({ owner, name }) => {
      const at = printed.lastIndexOf(name);
      if (at < 0 || name === '') return [];
      const span = { start: sentence.start + at, end: sentence.start + at + name.length };
      const isWhole = !/[\p{L}-]/u.test(printed.charAt(at - 1) + printed.charAt(at + name.length));
      // "Mrs Ek" is not Mr Bo Ek.
      const title =
        printed
          .slice(0, at - 1)
          .split(' ')
          .at(-1) ?? '';
      const isOther =
        isFormOfAddress(fold(title), lexicon) &&
        !layout.text.slice(Math.max(0, owner.start - titleLength), owner.end).includes(`${title} `);
      const isName = name.includes(' ') || (followsTitle(layout.text, span, lexicon) && !isOther);
      return isWhole && isName && takenAt(span).length === 0 ? { ...span, owner } : [];
    });
  });
  return new Map(disjoint(found).map(({ owner, ...span }) => [{ ...owner, ...span, entry: undefined }, owner]));
}
