// Reads an enumeration of bare surnames as one person each, however the network has cut it.
//
//   Messrs Holm, Ek & Lund
import type { AttendeeAnnotation } from '../../annotations/annotation.ts';
import { hull, overlap, overlapIndex, sameSpan, spansIn } from '../../annotations/spans.ts';
import { perLexicon } from '../../languages/lexicon.ts';
import type { Segmented } from '../../segment/model.ts';
import type { Tagging } from '../../sources/tagger/decode/choice.ts';
import { type NameSpan, namesIn } from '../../text/names/names.ts';
import { type Span, sliceOf } from '../../text/span.ts';
import type { Reading } from '../constraints.ts';

type Attendee = Reading<AttendeeAnnotation>;

const word = String.raw`\p{Lu}[\p{L}'’-]{1,30}`;
const surname = String.raw`(?:\p{Lu}\. ){0,2}(?:v[ao]n |de[nr]? ){0,2}${word}`;
const patternOf = perLexicon(({ language }) => {
  const and = ['&', ...language.general.and.filter((each) => /^\p{L}{1,8}$/u.test(each))].join('|');
  return new RegExp(
    String.raw`(?:${word}\.? )?${surname}(?:(?:,|,? (?:${and})) ${surname}){1,40}(?![\p{L}'’-]| \p{Lu})`,
    'gu',
  );
});

/** A title in the plural shows that all are people. Otherwise the network must have considered each. */
export function surnamesAreSeparate(readings: readonly Attendee[], { rules, candidates }: Tagging): Attendee[] {
  const { segmented } = rules;
  const { blocks, text } = segmented.layout;
  const scoredAt = overlapIndex(candidates.filter(({ role }) => role === 'attendee'));
  const named = new Set(readings.flatMap((each) => (each.entry ? [] : spansIn(blocks, each))));
  let all = [...readings];
  for (const people of [...named].flatMap((block) => enumerationsIn(block, segmented))) {
    const names = people.map(({ nameSpan }) => nameSpan);
    const found = all.filter((each) => overlap(each, hull(names)) > 0);
    const isPlural = people[0]?.titles.some((title) =>
      /^(?:\p{L}{3,30}(?:[^s]s|en|ne)|Mmes|MM|Sres)\.?$/u.test(sliceOf(text, title)),
    );
    const hasAnd = / (?:&|\p{Ll}{1,8}) /u.test(sliceOf(text, hull(names)));
    const isScored = hasAnd && names.length > 2 && names.every((name) => scoredAt(name).length > 0);
    const [first] = found;
    if (!first || found.some(({ entry }) => entry) || !(isPlural || isScored)) continue;
    const separate = names.map(
      (name): Attendee => found.find((each) => sameSpan(each, name)) ?? { ...first, ...name, office: 'member' },
    );
    all = [...all.filter((each) => !found.includes(each)), ...separate];
  }
  return all;
}

function enumerationsIn({ start, end }: Span, { layout: { text }, lexicon }: Segmented): NameSpan[][] {
  return [...text.slice(start, end).matchAll(patternOf(lexicon))]
    .map(({ index, 0: { length } }) => namesIn(text, { start: start + index, end: start + index + length }, lexicon))
    .filter((people) => people.length > 1 && people.every(({ name }) => !/\p{Lu}\p{L}{1,30} /u.test(name)));
}
