// Decides whether a correction of an attendee holds for the same name in another meeting. The name alone does not say so.
import { overlaps } from '#extractors/text/span.ts';
import type { Example } from './examples.ts';
import type { Place } from './facts.ts';
import type { Places } from './places.ts';
import { wordsOf } from './wording.ts';

/** These can pass to another person at each meeting. */
const passingRoles: readonly unknown[] = [
  'chair',
  'vice-chair',
  'secretary',
  'keeper-of-minutes',
  'teller',
  'substitute',
];
/** Characters before a name in which the label of its list is looked for. */
const labelReach = 400;

const mentionsOf = (name: string, text: string): number[] =>
  Array.from(
    text.matchAll(new RegExp(String.raw`(?<!\p{L})${RegExp.escape(name)}(?!\p{L})`, 'gu')),
    ({ index }) => index,
  );

/** The words of the line around a name or vote, which a reviewer needs to judge it. */
export function lineAround({ document, start, end }: Place, places: Places): string {
  const text = places.textOf(document);
  const before = text.slice(0, start).split('\n').at(-1)?.split(' ').slice(-30).join(' ');
  const after = text.slice(end).split('\n')[0]?.split(' ', 12).join(' ');
  const heading = places.inDocument('heading', document).findLast((each) => each.start <= start);
  return `${before}${text.slice(start, end)}${after}`.trim() || (heading?.text ?? '');
}

/** Returns the test for the places that have the example's name. */
export function attendeeTest(example: Example, places: Places): (place: Place) => boolean {
  const { op, text: name, before, values } = example;
  const attendeesOf = (document: string): readonly Place[] => places.inDocument('attendee', document);
  const contextOf = (document: string, from: number): Record<'label' | 'beside' | 'next', string> => {
    const text = places.textOf(document);
    const [at = from, next] = mentionsOf(name, text).filter((offset) => offset >= from);
    const above = (offset: number): string => text.slice(Math.max(0, offset - labelReach), offset);
    const beside = (offset: number): string =>
      [
        wordsOf(above(offset)).slice(-2),
        wordsOf(text.slice(offset, offset + labelReach).slice(name.length)).slice(0, 2),
      ].join('|');
    // "Present: Ada Finch, Boris Plum" has the label "present".
    const label = above(at).split('\n').at(-1)?.split(':').at(-2) ?? '';
    // Words between the separator and the name may be a first name, or say "proxy to".
    const lead =
      above(at)
        .split(/[,;:–\n]|\s-/u)
        .at(-1) ?? '';
    return {
      label: label && `${wordsOf(label).slice(-3)}|${wordsOf(lead)}`,
      beside: beside(at),
      next: next === undefined ? '' : beside(next),
    };
  };
  const isListed = (start: number): boolean =>
    attendeesOf(example.document).some((each) => overlaps(each, { start, end: start + name.length }));
  const at = mentionsOf(name, places.textOf(example.document)).find((offset) => isListed(offset) !== (op === 'delete'));
  const own = at === undefined ? undefined : contextOf(example.document, at);
  return ({ document, start }) => {
    const context = contextOf(document, start);
    const shares = (part: keyof typeof context): boolean => context[part] !== '' && context[part] === own?.[part];
    if (op === 'delete') return shares('beside');
    // The next mention is often the one that gives the office: "The chair, Ada Finch, opened the meeting."
    const isVacant =
      !passingRoles.includes(values.role) || attendeesOf(document).every((each) => each.before.role !== values.role);
    const isPassing = values.role && (passingRoles.includes(values.role) || passingRoles.includes(before.role));
    if (isPassing && !(isVacant && shares('next'))) return false;
    // One person's late arrival or absence says nothing about another day.
    if (values.status)
      return values.status === 'present' && (op === 'add' || before.status === 'unknown') && shares('label');
    return op === 'set' || shares('label');
  };
}
