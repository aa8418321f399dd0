// Finds the decisions that only lead to another: amendments to a motion, and readings before the final one.

import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { wordCount } from '#extractors/text/characters.ts';
import { findDates } from '#extractors/text/dates.ts';
import { memoised } from '#extractors/text/memoised.ts';
import { findPhrases, hasPhrase } from '#extractors/text/phrases/matcher.ts';
import { overlaps, type Span } from '#extractors/text/span.ts';
import type { Decision, Item, Outcome } from '#schemas/record.ts';
import { kindMatchers } from './matchers.ts';
import { isProcedure } from './procedure.ts';
import { openingOf, wordingsOf } from './wording.ts';

/** Characters of a sub-item's title before the word for an amendment. */
const maxTitleLead = 20;

/** Words between a reading and its date: "and public hearing for". */
const maxDateLead = 5;

const ofMatter: readonly Outcome[] = ['adopted-amended', 'postponed', 'referred', 'returned'];

/** Any other outcome of a reading ends the measure or puts it off, which is business. */
const passed: readonly Outcome[] = ['adopted', 'adopted-amended', 'noted', 'unknown'];

/** An amendment is a step only beside the decision on its matter. Alone, it is all that is known of that. */
export function isAmendment(decision: Decision, item: Item, items: readonly Item[], lexicon: Lexicon): boolean {
  const { amendments, amended, statutes } = kindMatchers(lexicon);
  const title = openingOf(item.title);
  if (hasPhrase(statutes, title)) return false;
  const amends = (each: Decision): boolean => {
    const wordings = wordingsOf(each);
    return (
      !ofMatter.includes(each.outcome) &&
      wordings.some((words) => hasPhrase(amendments, words)) &&
      !wordings.some((words) => hasPhrase(amended, words))
    );
  };
  const isMain = (each: Decision): boolean => !amends(each) && !isProcedure(each, item, items, lexicon);
  if (amends(decision) && item.decisions.some(isMain)) return true;
  return (
    items.some(({ id, decisions }) => id === item.parent && decisions.length > 0) &&
    findPhrases(amendments, title).some(({ start }) => start <= maxTitleLead) &&
    !hasPhrase(amended, title)
  );
}

export function isEarlyReading(decision: Decision, item: Item, items: readonly Item[], lexicon: Lexicon): boolean {
  const own = readingsIn(wordingsOf(decision), lexicon);
  if (!passed.includes(decision.outcome) && !(decision.outcome === 'referred' && own.includes('first'))) return false;
  const readings = own.length > 0 ? own : readingsIn([openingOf(item.title)], lexicon);
  if (readings.includes('final') || readings.includes('third')) return false;
  if (!readings.includes('second')) return readings.includes('first');
  // The second reading is the last, unless the body has three.
  return hasThirdReading(lexicon)(items);
}

/** A reading that is only arranged shows that the adoption is still to come, as a first one does. */
function readingsIn(texts: readonly string[], lexicon: Lexicon): string[] {
  return texts.flatMap((words) => {
    const all = findPhrases(kindMatchers(lexicon).readings, words);
    const isArranged = (reading: Span): boolean =>
      all.some((each) =>
        each.meaning === 'later'
          ? overlaps(each, reading)
          : each.meaning === 'first' && isDatedAfter(each, reading, words, lexicon),
      );
    return all.map((each) => (isArranged(each) ? 'first' : each.meaning));
  });
}

/** "Passed its first reading, with the ~second reading~ on 22 May.", in any language. */
function isDatedAfter(first: Span, later: Span, words: string, { calendar, language }: Lexicon): boolean {
  const between = words.slice(first.end, later.start);
  if (first.end >= later.start || language.general.and.includes(between.trim())) return false;
  // "Its first reading was on 8 May" tells of an earlier meeting.
  const [date] = findDates(words.slice(first.end), calendar);
  return (
    date !== undefined &&
    date.start > between.length &&
    wordCount(words.slice(later.end, first.end + date.start)) <= maxDateLead
  );
}

const hasThirdReading = perLexicon((lexicon) =>
  memoised((items: readonly Item[]): boolean => {
    const all = items.flatMap(({ title, decisions }) => [openingOf(title), ...decisions.flatMap(wordingsOf)]);
    return readingsIn(all, lexicon).includes('third');
  }),
);
