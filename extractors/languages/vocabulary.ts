// Collects the words, prefixes and suffixes that a language's phrases are made of.
import { fold } from '../text/folding.ts';
import { type Lexicon, perLexicon } from './lexicon.ts';

export interface Vocabulary {
  readonly whole: ReadonlySet<string>;
  /** `godkend*`: the beginning of a word. */
  readonly open: ReadonlySet<string>;
  /** `*udvalg`: the last part of a compound. */
  readonly endings: readonly string[];
}

/** Letters of the shortest words that are kept. */
const shortestWord = 3;

/** These only place a closure. Their short stems would make misread words count as known, and change the tagger's features. */
const closureContext: readonly string[] = [
  'everyday',
  'classified',
  'statusLabels',
  'intended',
  'later',
  'immediate',
  'onwards',
  'resumptions',
  'expected',
  'closedWords',
  'publicWords',
  'negatives',
  'publicVersions',
  'removals',
  'legends',
  'marked',
  'beforehand',
  'ownMeeting',
  'minutesApproved',
  'minutesImplied',
  'resultEndings',
];

/** Every word of every list of phrases of a language, and its months, folded. */
export const vocabularyOf: (lexicon: Lexicon) => Vocabulary = perLexicon(({ language, calendar }) => {
  const access = Object.entries({ ...language.access, codeLabels: null }).filter(
    ([name]) => !closureContext.includes(name),
  );
  const unused = {
    historical: null,
    details: null,
    effects: null,
    payees: null,
    presence: null,
    privacy: null,
    regions: null,
    web: null,
  };
  const general = { ...language.general, leadingWords: null };
  // The tagger was trained without these.
  const sums = { ...language.sums, cuts: null, contingencies: null, costs: null, shares: null };
  const printed = [
    ...phrasesIn({ ...language, general, sums, access: Object.fromEntries(access), ...unused }),
    ...calendar.months.keys(),
    ...Object.keys(language.general.numberWords),
  ];
  const words = printed.flatMap((phrase) => fold(phrase).match(phraseWord) ?? []);
  const long = words.filter((word) => word.replaceAll('*', '').length >= shortestWord && !word.startsWith('*'));
  return {
    whole: new Set(long.filter((word) => !word.endsWith('*'))),
    open: new Set(long.filter((word) => word.endsWith('*')).map((word) => word.slice(0, -1))),
    endings: [
      ...new Set(
        words
          .filter((word) => word.startsWith('*') && word.length > shortestWord)
          .map((word) => word.replaceAll('*', '')),
      ),
    ],
  };
});

/** A word of a phrase with its stars; slot names in braces are skipped. */
const phraseWord = /(?<![{\p{L}*])\*?\p{L}{1,40}\*?(?![\p{L}}\d])/gu;

/** The strings of all lists that hold strings only: the first of a row such as `['approved', ['godkend*']]` is a meaning. */
export function phrasesIn(data: unknown): string[] {
  if (Array.isArray(data)) {
    return data.every((entry) => typeof entry === 'string') ? data : data.flatMap(phrasesIn);
  }
  return typeof data === 'object' && data !== null ? Object.values(data).flatMap(phrasesIn) : [];
}
