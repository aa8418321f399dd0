// Divides an entry in which a missing comma has joined two people, where a vote or the text names them apart.
//
//   Present: ~Ann Holm Bo Ek~, Ida Lund        For: Holm, Ek and Lund
import type { AttendeeAnnotation } from '#extractors/annotations/annotation.ts';
import { spansIn } from '#extractors/annotations/spans.ts';
import { nameWordsOf } from '#extractors/languages/names/name-words.ts';
import { entryOf, nameOf } from '#extractors/parse/people/entries.ts';
import { accepted, type Tagging } from '#extractors/tagger/decode/choice.ts';
import { fold } from '#extractors/text/folding.ts';
import { hasPhrase, type PhraseMatcher, wholeIn } from '#extractors/text/phrases/matcher.ts';
import { overlaps, sliceOf } from '#extractors/text/span.ts';
import type { Reading } from '../constraints.ts';
import { nameLength } from './names.ts';

type Attendee = Reading<AttendeeAnnotation>;

export function twoVotersAreTwoPeople(readings: readonly Attendee[], tagging: Tagging): readonly Attendee[] {
  const { segmented } = tagging.rules;
  const { blocks, text } = segmented.layout;
  const minWords = segmented.lexicon.language.attendance.twoSurnames ? 3 : 2;
  const { prefixes, stops, titles: offices } = nameWordsOf(segmented.lexicon);
  const isTitle = (words: string): boolean => [stops, offices].some((each) => hasPhrase(each, fold(words)));
  return readings.flatMap((each) => {
    // Only members vote, and a visitor's title looks like a name: "Harbour Master Bo Ek".
    if (each.office === 'guest' || each.office === 'staff') return each;
    if (nameLength(sliceOf(text, each)) < 2 * minWords) return each;
    const others = readings.filter((other) => other !== each);
    const entry = entryOf(each, others, segmented);
    const { nameSpan, span } = entry;
    const words = sliceOf(text, nameSpan).split(' ');
    const taken = others.flatMap((other) => nameOf(other, segmented).split(' '));
    const votes = accepted(tagging, 'vote')
      .flatMap((vote) => spansIn(blocks, vote))
      .flatMap((block) => (overlaps(block, each) ? [] : sliceOf(text, block)));
    const endsName = (word = '', vote = ''): boolean =>
      !taken.includes(word) &&
      new RegExp(String.raw`(?<!\p{L})${RegExp.escape(word)}(?!\p{L}| \p{Lu})`, 'u').test(vote);
    const standsAlone = (name: string): boolean =>
      text
        .matchAll(
          new RegExp(String.raw`(?<!\p{L})(?:(\p{Lu}\p{L}{0,30}) )?${RegExp.escape(name)}(?!\p{L}| \p{Lu})`, 'gu'),
        )
        .some(([, before]) => !before || wholeIn(prefixes, fold(before)) !== null);
    const halves = words.map((_, at) => [words.slice(0, at).join(' '), words.slice(at).join(' ')]);
    // "Holm Ek, Ida Mie" is one person, and so is "Bo T. Ek, Jr."
    const [first, last] =
      aroundAddress(words, minWords, prefixes) ??
      halves.find(
        (names, at) =>
          names.every((name) => nameLength(name) >= minWords && !isTitle(name) && !/,|\.$/u.test(name)) &&
          !text.includes(names.toReversed().join(', ')) &&
          (votes.some((vote) => endsName(words[at - 1], vote) && endsName(words.at(-1), vote)) ||
            names.every(standsAlone)),
      ) ??
      [];
    if (!first || !last) return each;
    const cut = nameSpan.start + first.length;
    const [left, right] = [
      { start: span.start, end: cut },
      { start: cut + 1, end: span.end },
    ];
    const part = (name: string, own: typeof span, start: number, office: Attendee['office']): Attendee => {
      const [titles = [], remarks = []] = [entry.titles, entry.remarks].map((all) =>
        all.filter((x) => overlaps(x, own)),
      );
      const names = { name, nameSpan: { start, end: start + name.length }, span: own, titles, remarks };
      return { ...each, ...own, office, entry: { ...entry, ...names, ...(own === left && { party: null }) } };
    };
    // An office stays with the name beside it.
    const isLast = span.start === nameSpan.start && span.end > nameSpan.end;
    return [
      part(first, left, nameSpan.start, isLast ? 'member' : each.office),
      part(last, right, nameSpan.end - last.length, isLast ? each.office : 'member'),
    ];
  });
}

/** "Ann Holm ~Madame~ Ida Lund": a form of address in full, between two whole names. */
function aroundAddress(
  words: readonly string[],
  minWords: number,
  prefixes: PhraseMatcher<unknown>,
): string[] | undefined {
  const at = words.findIndex((word, i) => i > 0 && /^\p{Lu}\p{Ll}{4,20}$/u.test(word) && wholeIn(prefixes, fold(word)));
  const names = [words.slice(0, at).join(' '), words.slice(at + 1).join(' ')];
  return at > 0 && names.every((name) => nameLength(name) >= minWords) ? names : undefined;
}
