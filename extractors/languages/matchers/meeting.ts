// Compiles the meeting header vocabulary of a language into phrase matchers.

import { fold } from '#extractors/text/folding.ts';
import { type PhraseMatcher, phraseMatcher } from '#extractors/text/phrases/matcher.ts';
import { perLexicon } from '../lexicon.ts';
import type { HeadLabel, MeetingWords, NameRole } from '../word-lists/meeting-words.ts';

/** What the words of a phrase do in the title block. */
export type TitleWord = 'title' | 'meeting';

export interface MeetingMatchers {
  readonly titleWords: PhraseMatcher<TitleWord>;
  readonly status: PhraseMatcher<MeetingWords['status'][number][0]>;
  readonly classification: PhraseMatcher<MeetingWords['classification'][number][0]>;
  readonly labels: PhraseMatcher<HeadLabel>;
  readonly headEnds: PhraseMatcher<'end'>;
  readonly otherDates: PhraseMatcher<'other'>;
  readonly next: PhraseMatcher<'next'>;
  readonly previous: PhraseMatcher<'previous'>;
  readonly clocks: PhraseMatcher<'clock'>;
  readonly opened: PhraseMatcher<'opened'>;
  readonly closed: PhraseMatcher<'closed'>;
  readonly pauses: PhraseMatcher<'pause'>;
  readonly held: PhraseMatcher<'held'>;
  readonly numbers: PhraseMatcher<'number'>;
  readonly names: PhraseMatcher<NameRole>;
  readonly attributes: PhraseMatcher<'attribute'>;
  readonly topics: ReadonlySet<string>;
  readonly complements: ReadonlySet<string>;
  readonly owners: ReadonlySet<string>;
  readonly links: ReadonlySet<string>;
  readonly joins: ReadonlySet<string>;
  readonly forms: ReadonlySet<string>;
  readonly placeLinks: ReadonlySet<string>;
  readonly articles: ReadonlySet<string>;
  /** Folded weekday names → 0 (Sunday) … 6. */
  readonly weekdays: ReadonlyMap<string, number>;
}

export const meetingMatchers = perLexicon((lexicon): MeetingMatchers => {
  const words: MeetingWords = lexicon.language.meeting;
  const matcher = <T>(meaning: T, phrases: readonly string[]) => phraseMatcher<T>([[meaning, phrases]]);
  return {
    titleWords: phraseMatcher<TitleWord>([
      ['title', words.titles],
      ['title', words.status.flatMap(([, phrases]) => phrases)],
      ['meeting', words.meetings],
    ]),
    status: phraseMatcher(words.status),
    classification: phraseMatcher(words.classification),
    labels: phraseMatcher(words.labels),
    headEnds: matcher('end', [...words.headEnds, ...lexicon.language.items.contents]),
    otherDates: matcher('other', words.otherDates),
    next: matcher('next', words.next),
    previous: matcher('previous', words.previous),
    clocks: matcher('clock', words.clocks),
    opened: matcher('opened', words.opened),
    closed: matcher('closed', words.closed),
    pauses: matcher('pause', words.pauses),
    held: matcher('held', words.held),
    numbers: matcher('number', words.numbers),
    names: phraseMatcher(words.names),
    attributes: matcher('attribute', words.attributes),
    topics: foldedSet(words.topics),
    complements: foldedSet(words.complements),
    owners: foldedSet(words.owners),
    links: foldedSet(words.links),
    joins: foldedSet(words.joins),
    forms: foldedSet(words.forms),
    placeLinks: foldedSet(words.placeLinks),
    articles: foldedSet(words.articles),
    weekdays: weekdaysOf(lexicon.language.code),
  };
});

function foldedSet(words: readonly string[]): ReadonlySet<string> {
  return new Set(words.map(fold));
}

/** From Sunday on. Clerks of many countries used them until the 19th century. */
const latinWeekdays = ['solis', 'lunae', 'martis', 'mercurii', 'jovis', 'veneris', 'saturni sabbathi sabbati'];

/** Names of the days of the week, long and short, from Intl. */
function weekdaysOf(code: string): ReadonlyMap<string, number> {
  const days = new Map(latinWeekdays.flatMap((names, day) => names.split(' ').map((name) => [name, day] as const)));
  for (const weekday of ['long', 'short'] as const) {
    const format = new Intl.DateTimeFormat(code, { weekday, timeZone: 'UTC' });
    for (let day = 0; day < 7; day++) {
      const name = fold(format.format(new Date(Date.UTC(2023, 0, 1 + day)))).replace(/\.$/u, '');
      if (!days.has(name)) days.set(name, day);
    }
  }
  return days;
}

/** The nouns that name a body that meets. */
export const bodyNames = perLexicon(({ language: { meeting } }) =>
  phraseMatcher(meeting.names.filter(([role]) => role === 'body' || role === 'organ' || role === 'both')),
);
