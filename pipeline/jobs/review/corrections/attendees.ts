// Finds the people in a selection, and those whom adding it must not remove.
import { factSpan, overlap } from '#extractors/annotations/spans.ts';
import { mayBeName } from '#extractors/languages/names/name-gaps.ts';
import { namesIn, partsAt } from '#extractors/languages/names/names.ts';
import { isInRunningText, unwrapped } from '#extractors/languages/names/wrapped-names.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { FactValues } from '#schemas/edits/correction.ts';
import type { Attendance } from '#schemas/record.ts';
import { signersIn } from './signatures.ts';

/** The user says that these are people, so an entry that only resembles a name counts too. */
export function peopleIn(segmented: Segmented, selection: Span): Span[] {
  const {
    layout: { text },
    lexicon,
  } = segmented;
  const signers = isInRunningText(text, selection.start) ? [] : signersIn(segmented, selection);
  if (signers.length > 0) return signers;
  const people = partsAt(unwrapped(text, selection), selection.start, lexicon).flatMap((part) => {
    if (part.kind === 'person') return [part.person.span];
    const printed = sliceOf(text, part.span);
    return part.kind === 'other' && !part.glued && /^\p{Lu}.{0,60} \p{Lu}/u.test(printed) && mayBeName(printed)
      ? [part.span]
      : [];
  });
  return people.length > 1 ? people : [selection];
}

/**
 * An addition replaces the entries that it overlaps, but one entry may hold another person's name too:
 *
 *   Ann Holm, Bo Ek          Ann Holm (substitute for Bo Ek)
 *             ^^^^^                                   ^^^^^
 */
export function displacedBy(
  { layout: { text }, lexicon }: Segmented,
  attendance: readonly Attendance[],
  selection: Span,
): { span: Span; values: FactValues }[] {
  return attendance.flatMap(({ name, status, role, evidence }) => {
    if (!evidence.some((entry) => overlap(entry, selection) > 0)) return [];
    const entry = factSpan({ evidence });
    const start = entry.start + text.slice(entry.start, entry.end).replaceAll('\n', ' ').indexOf(name);
    if (start < entry.start) return [];
    const whole = { start, end: start + name.length };
    const values = { status, role };
    if (overlap(whole, selection) === 0) return [{ span: whole, values }];
    const sides = [
      { start, end: selection.start },
      { start: selection.end, end: whole.end },
    ];
    return sides
      .filter((side) => side.start < side.end)
      .flatMap((side) =>
        // A single word beside the selection is more often the rest of the same name.
        namesIn(text, side, lexicon).filter((other) => other.name.includes(' ') || /[,;&]/u.test(sliceOf(text, side))),
      )
      .map(({ nameSpan }) => ({ span: nameSpan, values }));
  });
}
