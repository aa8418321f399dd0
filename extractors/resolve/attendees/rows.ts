// Lets the entries that the rules have read overrule the network's names.
import type { AttendeeAnnotation } from '#extractors/annotations/annotation.ts';
import { ruleAnnotations } from '#extractors/annotations/merge.ts';
import { overlapIndex, spansIn } from '#extractors/annotations/spans.ts';
import { eraOf } from '#extractors/assemble/era.ts';
import { isCallSign } from '#extractors/languages/names/name-shape.ts';
import { linesIn } from '#extractors/layout/evidence.ts';
import { isWrappedList } from '#extractors/layout/list-lines.ts';
import type { Layout } from '#extractors/layout/model.ts';
import type { Mention } from '#extractors/parse/people/mentions.ts';
import { bestValue, type Candidate } from '#extractors/tagger/decode/candidates.ts';
import type { Tagging } from '#extractors/tagger/decode/choice.ts';
import { attributes } from '#extractors/tagger/labels.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { Reading } from '../constraints.ts';
import { nameLength } from './names.ts';

type Attendee = Reading<AttendeeAnnotation>;

/** The probability from which the network may give an office where the entry prints none. */
const minOffice = 0.8;
/** The network's probability from which a rejected name counts among accepted ones. */
const minEnumerated = 0.1;

/**
 * An entry that has the form of the others in its list is a person, whatever the network says. Any entry gives the
 * network's name its extent and status, unless it is two names without a separator.
 *
 *   Holm, Ann      the network may read "Ann Ek"
 *   Ek, Bo
 */
export function listsHaveRows(readings: readonly Attendee[], { rules, candidates, isAdapted }: Tagging): Attendee[] {
  const { text } = rules.segmented.layout;
  const lists = Map.groupBy(rules.reading.mentions, ({ list }) => list);
  const listAt = new Map(
    rules.reading.mentions.toReversed().map(({ person, list }) => [person.nameSpan.start, lists.get(list)]),
  );
  const [namesAt, scoredAt] = [
    overlapIndex(readings),
    overlapIndex(candidates.filter(({ role }) => role === 'attendee')),
  ];
  const isOld = eraOf(rules) === 'old';
  // The enumeration in a sentence corrects a name that the network doubts or joins to the next, if it accepts half of them.
  const isConfirmed = (list: readonly Mention[], name: Span): boolean => {
    const [own] = namesAt(name);
    const found = list.flatMap(({ person }) => namesAt(person.nameSpan).slice(0, 1));
    if (list.length < 2 || 2 * found.length < list.length) return false;
    if (own) return list.length > 2 && found.filter((each) => each === own).length > 1;
    return scoredAt(name).some(({ network }) => network >= minEnumerated);
  };
  const replaced = new Set<Attendee>();
  const listed = ruleAnnotations(rules.annotations, 'attendee').flatMap((ruled): Attendee[] => {
    const { name = '', nameSpan = ruled } = ruled.entry ?? {};
    const list = listAt.get(nameSpan.start) ?? [];
    const names = namesAt(nameSpan);
    // Old minutes seldom print lists, so there the network must have found one of the names.
    const isList = !isOld || list.some(({ person }) => namesAt(person.nameSpan).length > 0);
    const isTrusted = ruled.rule !== 'attendance-sentence' || isConfirmed(list, nameSpan);
    const isRegular = !isAdapted && ((isList && hasFormOf(list, name) && isTrusted) || hasCallSigns(list));
    const lengths = names.map((each) => nameLength(sliceOf(text, each)));
    const mayBeTwo = !rules.segmented.lexicon.language.attendance.twoSurnames && !/ \p{Ll}/u.test(name);
    const isFused =
      mayBeTwo &&
      !wraps(nameSpan, rules.segmented.layout) &&
      lengths.filter((length) => length > 1).length > 1 &&
      nameLength(name) >= 2 * usualLength(list);
    const isCutShort = !isRegular && nameLength(name) === 1 && lengths.some((length) => length > 1);
    if (isFused || isCutShort)
      return names
        .filter((each) => !replaced.has(each) && replaced.add(each))
        .map((each) => ({ ...each, status: ruled.status }));
    if (!isRegular && names.length === 0) return [];
    for (const each of names) replaced.add(each);
    const [candidate] = [...names.flatMap((each) => each.candidate ?? []), ...scoredAt(nameSpan)].sort(
      (a, b) => b.probability - a.probability,
    );
    const probability = candidate?.probability ?? 0;
    const { start, end, status, entry, substituteFor } = ruled;
    const confidence = isRegular ? Math.max(probability, (probability + ruled.confidence) / 2) : probability;
    return [
      {
        start,
        end,
        role: 'attendee',
        source: 'tagger',
        confidence,
        candidate,
        status,
        office: officeOf(ruled, candidate, isAdapted),
        entry,
        substituteFor,
      },
    ];
  });
  return [...listed, ...readings.filter((each) => !replaced.has(each))];
}

/** The name has two lines, in a list that also breaks within others. No line break stands for a comma there. */
const wraps = (name: Span, layout: Layout): boolean =>
  linesIn(layout, name).length > 1 && spansIn(layout.blocks, name).some(({ lines }) => isWrappedList(lines));

/** The network does not know call signs. OCR may have turned the digit of some into a letter. */
function hasCallSigns(list: readonly Mention[]): boolean {
  const names = list.map(({ person }) => person.name);
  return names.some(isCallSign) && 2 * names.filter((name) => /^[A-Z\d]{4,7}$/u.test(name)).length > names.length;
}

/** The median number of words in the names of a list. */
function usualLength(list: readonly Mention[]): number {
  return list.map(({ person }) => nameLength(person.name)).sort((a, b) => a - b)[(list.length - 1) >> 1] ?? 2;
}

/** One word among full names is more often a place, a party or a heading. */
function hasFormOf(list: readonly Mention[], name: string): boolean {
  return (
    nameLength(name) > 1 ||
    (list.length > 0 && list.every(({ person }) => nameLength(person.name) === 1 || person.titles.length > 0))
  );
}

function officeOf(
  { office }: AttendeeAnnotation,
  candidate: Candidate | undefined,
  isAdapted = false,
): AttendeeAnnotation['office'] {
  const { value = office, probability } = bestValue(attributes.office.values, candidate?.values.office);
  const isOpen = office === 'unknown' || ((isAdapted || office === 'member') && probability >= minOffice);
  return isOpen ? value : office;
}
