// Reads an enumeration of bare surnames as one person each, however the network has cut it.
//
//   Messrs Holm, Ek & Lund
import type { AttendeeAnnotation } from '#extractors/annotations/annotation.ts';
import { hull, overlap, overlapIndex, sameSpan, spansIn, withinLine } from '#extractors/annotations/spans.ts';
import { labelOf } from '#extractors/languages/attendance/labels.ts';
import { perLexicon } from '#extractors/languages/lexicon.ts';
import { type NameSpan, namesIn } from '#extractors/languages/names/names.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { nameOf, titleOf } from '#extractors/parse/people/entries.ts';
import { accepted, type Tagging } from '#extractors/tagger/decode/choice.ts';
import { fold } from '#extractors/text/folding.ts';
import { pluralAddress, pluralTitle, surnameParticle } from '#extractors/text/international.ts';
import { overlaps, type Span, sliceOf } from '#extractors/text/span.ts';
import type { Reading } from '../constraints.ts';
import { openingIn } from './opening.ts';

type Attendee = Reading<AttendeeAnnotation>;

/** Characters before the names in which their label and title are sought. */
const labelReach = 60;

const word = String.raw`\p{Lu}[\p{L}'’-]{1,30}`;
const surname = String.raw`(?:\p{Lu}\. ){0,2}${surnameParticle}{0,2}${word}`;
const patternOf = perLexicon(({ language }) => {
  const and = ['&', ...language.general.and.filter((each) => /^\p{L}{1,8}$/u.test(each))].join('|');
  return new RegExp(
    String.raw`(?:${word}\.? )?${surname}(?:(?:,|,? (?:${and})) ${surname}){1,40}(?![\p{L}'’-]| (?!${word}:)\p{Lu})`,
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
    const before = text.slice(withinLine(text, hull(names), labelReach).start, hull(names).start);
    const isPlural =
      pluralAddress.test(before.split(' ').slice(-2).join(' ')) ||
      people[0]?.titles.some((title) => pluralTitle.test(sliceOf(text, title)));
    const hasAnd = / (?:&|\p{Ll}{1,8}) /u.test(sliceOf(text, hull(names)));
    const isScored = hasAnd && names.length > 2 && names.every((name) => scoredAt(name).length > 0);
    const [, printed = ''] = /(\p{L}{3,30}): [\p{L}. ]{0,20}$/u.exec(before) ?? [];
    const label = labelOf(fold(printed), segmented.lexicon, false);
    const away = label?.kind === 'list' && (label.status === 'absent' || label.status === 'excused') && label.status;
    const above = readings.findLast((each) => !each.entry && each.end < hull(names).start);
    const first = found[0] ?? (away && above && { ...above, candidate: undefined });
    if (!first || found.some(({ entry }) => entry) || !(isPlural || isScored)) continue;
    const separate = names.map(
      (name): Attendee => found.find((each) => sameSpan(each, name)) ?? { ...first, ...name, office: 'member' },
    );
    all = [
      ...all.filter((each) => !found.includes(each)),
      ...separate.map((each) => (away && each.status === 'present' ? { ...each, status: away } : each)),
    ];
  }
  return all;
}

function enumerationsIn({ start, end }: Span, { layout: { text }, lexicon }: Segmented): NameSpan[][] {
  return [...text.slice(start, end).matchAll(patternOf(lexicon))]
    .map(({ index, 0: run }) => ({
      start: start + index + (pluralAddress.exec(run)?.[0].length ?? 0),
      end: start + index + run.length,
    }))
    .map((run) => namesIn(text, run, lexicon))
    .filter((people) => people.length > 1 && people.every(({ name }) => !/\p{Lu}\p{L}{1,30} /u.test(name)));
}

/** "Holm" in a roll call is the only Ann Holm named above it. The roll call gives her status. */
export function surnameJoinsName(readings: readonly Attendee[], tagging: Tagging): Attendee[] {
  const { segmented } = tagging.rules;
  const named = readings.map((each) => ({ each, words: fold(nameOf(each, segmented)).split(' ') }));
  const joined = new Map<Attendee, Attendee[]>();
  for (const [full, bare, third] of Map.groupBy(named, ({ words }) => words.at(-1)).values()) {
    if (!full || !bare?.each.entry || third || full.each.entry || full.words.length < 2 || bare.words.length > 1)
      continue;
    const pair = [full.each, bare.each];
    const between = { start: full.each.end, end: bare.each.start };
    const hasHeading = spansIn(accepted(tagging, 'heading'), between).length > 0;
    // An absent "Mrs Holm" may be a relative, unlike "Member Holm".
    const areMembers = pair.every(
      ({ office, status, entry }) =>
        ['member', 'chair', 'vice-chair'].includes(office) &&
        (['present', 'partial'].includes(status) || (hasHeading && titleOf(entry, segmented) !== null)),
    );
    const isOneList = !hasHeading && !/[.:]\n/u.test(segmented.layout.text.slice(between.start, between.end));
    // Further down, apologies are those of an enclosed report.
    const isOwn =
      bare.each.status === 'partial' || openingIn(tagging).paragraphs.some((each) => overlaps(each, bare.each));
    const { status } = isOwn ? bare.each : full.each;
    const { office } =
      bare.each.office === 'member' || (!isOwn && bare.each.status !== 'present') ? full.each : bare.each;
    if (areMembers && !isOneList) joined.set(bare.each, []).set(full.each, [{ ...full.each, status, office }]);
  }
  return readings.flatMap((each) => joined.get(each) ?? each);
}
