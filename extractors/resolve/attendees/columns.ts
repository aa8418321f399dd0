// Separates the people of a list that gives only surnames or initials, where the edges of names are hard to see.
import type { AttendeeAnnotation } from '#extractors/annotations/annotation.ts';
import { hull, indexAfter, overlapIndex, spansIn } from '#extractors/annotations/spans.ts';
import { isFormOfAddress } from '#extractors/languages/attendance/roles.ts';
import { listParts, type NameSpan } from '#extractors/languages/names/names.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { nameOf } from '#extractors/parse/people/entries.ts';
import type { Mention } from '#extractors/parse/people/mentions.ts';
import type { Tagging } from '#extractors/tagger/decode/choice.ts';
import { fold } from '#extractors/text/folding.ts';
import { overlaps, type Span, sliceOf } from '#extractors/text/span.ts';
import type { Reading } from '../constraints.ts';
import { nameLength } from './names.ts';

type Attendee = Reading<AttendeeAnnotation>;

/** Rows that show a column to hold bare surnames. Fewer may be the halves of a wrapped name, or a heading. */
const minSurnames = 4;
/** Characters of a row with one person and an office. */
const maxRowLength = 50;
/** The rules that read who attended, rather than who did something. */
const listingRules = ['attendance-list', 'attendance-sentence', 'office-label'];

/** "Mrs Holm⏎Ek⏎Lund⏎Mrs Dahl": in a column of surnames, each row is one person. */
export function columnHoldsSurnames(readings: readonly Attendee[], { rules, candidates }: Tagging): Attendee[] {
  const { segmented } = rules;
  const { blocks, text } = segmented.layout;
  const scoredAt = overlapIndex(candidates.filter(({ role }) => role === 'attendee'));
  const runs: NameSpan[][] = [[]];
  for (const block of spansIn(blocks, hull(readings))) {
    const person = block.end - block.start <= maxRowLength && scoredAt(block).length > 0 && soleName(block, segmented);
    if (person && nameLength(person.name) === 1 && text[block.end] === '\n') runs.at(-1)?.push(person);
    else if (runs.at(-1)?.length) runs.push([]);
  }
  let all = [...readings];
  for (const run of runs) {
    const isTitled = run.some(({ titles }) => titles.length > 0);
    const isFound = ({ nameSpan }: NameSpan): boolean => readings.some((each) => overlaps(each, nameSpan));
    if (run.length < minSurnames || !isTitled || run.filter(isFound).length < run.length / 2) continue;
    for (const person of run) {
      const own = readings.find((each) => overlaps(each.entry?.nameSpan ?? each, person.nameSpan));
      if (own && nameLength(nameOf(own, segmented)) === 1) continue;
      const model = own ?? readings[Math.max(0, indexAfter(readings, person.span.start) - 1)];
      if (!model) continue;
      const status = model.status === 'partial' ? 'present' : model.status;
      const office = own?.office ?? 'member';
      all = [
        ...all.filter((each) => each !== own),
        { ...model, ...person.span, status, office, entry: person, substituteFor: undefined },
      ];
    }
  }
  return all;
}

function soleName(block: Span, { layout, lexicon }: Segmented): NameSpan | null {
  const [part, second] = listParts(layout.text, block, lexicon);
  return part?.kind === 'person' && !second ? part.person : null;
}

const initialled = String.raw`(?:\p{Lu}\. ?){1,3}(?:\p{Ll}{1,3}\.? )?\p{Lu}[\p{L}'’-]{2,30}`;
const initialledName = new RegExp(initialled, 'gu');
const initialledRun = new RegExp(`^${initialled}(?: ${initialled}){1,9}$`, 'u');

/** "A. Holm B. Ek, I. Lund": an initial after a surname begins the next person, where the comma was forgotten. */
export function initialBeginsName(readings: readonly Attendee[], { rules: { segmented } }: Tagging): Attendee[] {
  if (segmented.lexicon.language.attendance.twoSurnames) return [...readings];
  return readings.flatMap((each) => {
    const { start, end } = each.entry?.nameSpan ?? each;
    const printed = segmented.layout.text.slice(start, end);
    if (!initialledRun.test(printed)) return each;
    return [...printed.matchAll(initialledName)].map(({ index, 0: { length } }) => ({
      ...each,
      start: start + index,
      end: start + index + length,
      entry: undefined,
    }));
  });
}

/** "Mrs Ek" and "Ek" in the attendance are two people, although the rules have made them one. */
export function namesakesStayApart(readings: readonly Attendee[], { rules }: Tagging): Attendee[] {
  const { layout, lexicon } = rules.segmented;
  const addressOf = ({ titles }: NameSpan): string =>
    titles
      .flatMap((title) => fold(sliceOf(layout.text, title)).split(' '))
      .filter((word) => isFormOfAddress(word, lexicon))
      .join()
      .replaceAll('.', '');
  const bare = rules.reading.mentions.filter(({ person }) => nameLength(person.name) === 1);
  const byName = Map.groupBy(bare, ({ person }) => person.name);
  return readings.flatMap((each) => {
    const mentions = byName.get(each.entry?.name ?? '') ?? [];
    const listed = mentions.filter(({ rule }) => listingRules.includes(rule));
    const people = [...Map.groupBy(listed, ({ person }) => addressOf(person)).values()].flatMap((all) => all[0] ?? []);
    const [first, second] = people;
    if (!first || !second || people.length > 2) return each;
    if (readings.some((other) => other !== each && other.entry?.name === each.entry?.name)) return each;
    // A missing title tells them apart only in a list that gives that title to others.
    const differs = ({ person, list }: Mention, other: Mention): boolean =>
      addressOf(person) !== '' ||
      bare.some((mention) => mention.list === list && addressOf(mention.person) === addressOf(other.person));
    if (!differs(first, second) || !differs(second, first)) return each;
    return people.map(({ person, status, roleInfo }) => ({
      ...each,
      ...person.span,
      status,
      office: roleInfo.role,
      entry: person,
    }));
  });
}
