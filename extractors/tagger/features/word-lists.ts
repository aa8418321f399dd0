// Finds the phrases of the language's word lists. The names of the lists are the same in all languages.
import type { Language } from '#extractors/languages/language.ts';
import { perLexicon } from '#extractors/languages/lexicon.ts';
import type { PreparedText } from '#extractors/outline/prepared-text.ts';
import { findPhrases, phraseMatcher } from '#extractors/text/phrases/matcher.ts';
import type { Span } from '#extractors/text/span.ts';

type Row = readonly [string, readonly string[]];

/** A list of phrases, or rows that each end in one after what its phrases mean. */
type List = readonly string[] | readonly (readonly [...unknown[], readonly string[]])[];

function named<Key extends string>(group: string, lists: Readonly<Record<NoInfer<Key>, List>>, ...keys: Key[]): Row[] {
  return keys.flatMap((key) =>
    lists[key].map((entry): Row => {
      if (typeof entry === 'string') return [`${group}.${key}`, [entry]];
      return [`${group}.${key}=${entry.slice(0, -1).join()}`, entry.filter(Array.isArray).flat()];
    }),
  );
}

/** The start of the names of the lists that say what a sum of money is. */
export const moneyGroup = 'money';

const priceKeys = ['following', 'preceding', 'tax', 'rates', 'former', 'offers', 'contracts'] as const;
/** The other lists that bear on a sum. */
export const priceLists: ReadonlySet<string> = new Set(priceKeys.map((key) => `details.${key}`));

function rowsOf(language: Language): Row[] {
  const { general, meeting, attendance, items, sections, decisions, votes, results, attachments, access } = language;
  const { details } = language;
  return [
    ...named('general', general, 'and', 'that', 'none'),
    ...named(
      'meeting',
      meeting,
      'titles',
      'labels',
      'otherDates',
      'opened',
      'closed',
      'held',
      'places',
      'media',
      'names',
    ),
    ...named('attendance', attendance, 'labels', 'notAttendance', 'offices', 'electing', 'remarks', 'honorifics'),
    ...named('items', items, 'words', 'contents', 'agenda', 'ritual', 'closings', 'caseLabels'),
    ...named('sections', sections, 'labels'),
    ...named('decisions', decisions, 'outcomes', 'formal', 'soft', 'bare', 'resolutions', 'void', 'reported'),
    ...named('decisions', decisions, 'proposing', 'papers', 'otherTimes', 'dissent'),
    ...named('votes', votes, 'motions', 'moving', 'seconderBefore', 'seconderAfter', 'results', 'beside', 'held'),
    ...named('votes', votes, 'majorities', 'methods', 'options'),
    ...named('results', results, 'rulings', 'amendments', 'conditions', 'negations'),
    ...named('attachments', attachments, 'nouns', 'attached', 'bracketed', 'pointers'),
    ...named('access', access, 'ambiguous', 'itemMarkers', 'markers', 'closedParts', 'openParts', 'mentions'),
    ...named('access', access, 'closing', 'reopening', 'exceptions'),
    ...named('details', details, 'recommendations', 'undecided', 'withholding'),
    ...named('details', details, 'electing', 'nominating', 'notElected', 'defeated', 'offices'),
    ...named('details', details, ...priceKeys),
    ...named(moneyGroup, details.amounts, 'expenditure', 'income', 'fee', 'other'),
    ...named(moneyGroup, details, 'payments', 'transfers', 'unspent', 'budgets', 'accounts', 'cover'),
    ...named(moneyGroup, details, 'penalties', 'imposing', 'refusing', 'asked', 'totals', 'breakdown'),
  ];
}

/** Phrases with slots are left out, as they are slow to match. */
const matcher = perLexicon(({ language }) =>
  phraseMatcher(rowsOf(language).map(([name, phrases]) => [name, phrases.filter((phrase) => !phrase.includes('{'))])),
);

export interface Marked extends Span {
  readonly features: readonly string[];
}

export function listMatches({ folded, lexicon }: PreparedText, { start, end }: Span): Marked[] {
  return findPhrases(matcher(lexicon), folded.slice(start, end)).map((match) => ({
    start: start + match.start,
    end: start + match.end,
    features: [match.meaning],
  }));
}
