// Describes a name for the ranker by its shape and the words beside it. No feature holds a word of the name.
import { withinLine } from '#extractors/annotations/spans.ts';
import { isOldText } from '#extractors/languages/old-spelling.ts';
import { vocabularyOf } from '#extractors/languages/vocabulary.ts';
import { memoised } from '#extractors/text/memoised.ts';
import { longestAt, type PhraseMatcher } from '#extractors/text/phrases/matcher.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { ItemScope } from '../place.ts';
import { cuesIn, detailWords, hasCue } from '../words.ts';
import { type Mention, wordsOfName } from './mentions.ts';
import type { Name } from './names.ts';
import { payeeWords } from './words.ts';

/** Characters on either side of a name in which its repetitions are counted. */
const repeatReach = 10_000;
const maxRepeats = 8;
/** Characters before a name that hold the words which lead to it, and after it those that say what it does. */
const leadReach = 30;

/** A feature for each limit that a count reaches, so that near counts share most of their weights. */
export function steps(name: string, count: number, limits: readonly number[]): string[] {
  return limits.filter((limit) => count >= limit).map((limit) => `${name} from ${limit}`);
}

/** The features whose value is truthy. */
export const flags = (all: Readonly<Record<string, unknown>>): string[] => Object.keys(all).filter((key) => all[key]);

const nounsHaveCapitals = memoised(
  ({ layout, lexicon }: ItemScope['segmented']) =>
    lexicon.language.payees.nounsHaveCapitals || (lexicon.language.code === 'da' && isOldText(layout.text, lexicon)),
);

export function ownTraits(name: Name, run: Span, { segmented }: ItemScope): string[] {
  const { folded, layout, lexicon } = segmented;
  const { organisations, notPayees, grants } = payeeWords(lexicon);
  const { amounts, payments, totals, tables } = detailWords(lexicon);
  const has = (...lists: PhraseMatcher<unknown>[]): boolean => lists.some((list) => hasCue(list, folded, name));
  const around = [Math.max(0, name.start - repeatReach), name.end + repeatReach];
  const [printed, nearby] = [sliceOf(layout.text, name), layout.text.slice(...around)];
  const words = wordsOfName(sliceOf(folded, name));
  const capitals = wordsOfName(printed).filter((word) => /^\p{Lu}\p{L}{2}/u.test(word));
  const known = capitals.filter((word) => vocabularyOf(lexicon).whole.has(word.toLowerCase()));
  const opensSentence = /(?:^|[\n\t]|[.:] )$/u.test(layout.text.slice(name.start - 2, name.start));
  const isCell = layout.text[name.end] === '\t';
  return [
    ...steps('words', words.length, [2, 3, 6]),
    ...steps(isCell ? 'cell repeats' : 'repeats', nearby.split(printed, maxRepeats + 2).length - 2, [2, 4, maxRepeats]),
    ...flags({
      part: name.end < run.end,
      longer: name.end > run.end,
      'joined by a long word': / \p{Ll}{4,20} .{0,20}\p{Lu}/u.test(layout.text.slice(run.end, name.end)),
      'all words are common': known.length > 0 && known.length === capitals.length,
      'first word is common': known.length > 0 && known[0] === capitals[0],
      'legal form': name.hasForm,
      organisation: has(organisations),
      'has a thing': has(notPayees),
      'has a word of money': !name.hasForm && has(grants, amounts, payments, totals, tables),
      'all words also in lowercase':
        capitals.length > 0 && capitals.every((word) => nearby.includes(` ${word.toLowerCase()}`)),
      capitals: !/\p{Ll}/u.test(printed),
      'inner capital': /\p{L}\.?\p{Lu}/u.test(printed),
      initial: /^\p{Lu}[. ]/u.test(printed),
      'initials and surname': /^(?:\p{Lu}\. ?){1,3}\p{Lu}\S{2,30}$/u.test(printed),
      'more than initials and surname': /^(?:\p{Lu}\. ?){1,3}\p{Lu}\S{2,30} /u.test(printed) && !name.hasForm,
      'one noun': words.length === 1 && nounsHaveCapitals(segmented),
      'one word that opens a sentence': capitals.length === 1 && opensSentence && /\p{Ll}/u.test(printed),
    }),
  ];
}

/** `mention` is what the rules find at its place. */
export function neighbourTraits(name: Name, mention: Mention | undefined, { segmented }: ItemScope): string[] {
  const { folded, layout, lexicon } = segmented;
  const { applying, linkWords, fillers, notPayees } = payeeWords(lexicon);
  const lead = { start: Math.max(0, name.start - leadReach), end: name.start };
  const follows = (list: PhraseMatcher<unknown>, at: number): Span | undefined =>
    cuesIn(list, folded, lead).find(({ end }) => end + 1 === at || end === at);
  const rest = withinLine(layout.text, { start: name.end, end: name.end }, leadReach / 2);
  const filler = follows(fillers, name.start);
  const before = /(\p{L}|[^ ]) ?$/u.exec(layout.text.slice(lead.start, filler?.start ?? name.start))?.[1];
  const isMention = mention !== undefined && mention.start === name.start;
  return [
    `after ${shapeOf(before)}`,
    `before ${shapeOf(/[^ ]/u.exec(layout.text.slice(name.end, name.end + 2))?.[0])}`,
    ...flags({
      linked: isMention && mention.link !== undefined,
      marked: isMention && mention.link === undefined && !name.hasForm,
      'after a link word': follows(linkWords, filler?.start ?? name.start),
      applicant:
        follows(applying, filler?.start ?? name.start) ??
        longestAt(applying, folded, name.end + 1, name.end + leadReach) > name.end + 1,
      'after a filler': filler,
      'before a word of spending': cuesIn(detailWords(lexicon).amounts, folded, { ...rest, start: name.end }).some(
        ({ meaning }) => meaning === 'expenditure',
      ),
      'field value': layout.text.endsWith(':\t', name.start),
      'after a thing': follows(notPayees, name.start),
    }),
  ];
}

const punctuation = ['.', ',', ':', '('] as const;
type Shape = 'figure' | 'word' | 'break' | 'sign' | (typeof punctuation)[number];

function shapeOf(character = '\n'): Shape {
  if (/[\d\p{Sc}]/u.test(character)) return 'figure';
  if (/\p{L}/u.test(character)) return 'word';
  if (/[\t\n]/u.test(character)) return 'break';
  return punctuation.find((mark) => mark === character) ?? 'sign';
}
