// Masks the words of an original at the places where its PDF blacks something out, or leaves it out.
import { hull } from '#extractors/annotations/spans.ts';
import { layOut } from '#extractors/layout/lay-out.ts';
import { type NameWord, nameWordsIn } from '#extractors/privacy/masks/spellings.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { readMeeting } from '#pipeline/public/meeting-pages.ts';
import { align } from '#pipeline/readers/formats/sandboxed/revision/alignment.ts';
import { redactionKey } from '#pipeline/stages/edits/added-corrections.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { isMasked, keyOf, type Meeting, type Protection } from '../meeting.ts';
import { type Blackout, blackoutsIn } from './places.ts';
import { type Relation, relationOf } from './relation.ts';

export interface RedactedCopy {
  readonly id: string;
  readonly text: string;
  readonly blackouts: readonly Blackout[];
  /** Its black marks are only pixels, so any word that it lacks may be under one. */
  readonly isScan: boolean;
  readonly relation: Relation;
}

/** Words of the original that the copy lacks, with the place in the copy's text where they would stand. */
interface Omission {
  readonly words: readonly NameWord[];
  readonly place: Span;
  /** What the copy has in their stead. */
  readonly replacements: readonly NameWord[];
}

/** The share of a copy's word pairs that its original has. */
const minShared = 0.5;
/** A mask of up to so many words is taken for a name or a number. */
const maxNameWords = 5;
/** OCR may overlook a shorter word. */
const minLostLetters = 2;

const lettersIn = (words: readonly NameWord[]): number => words.reduce((sum, { key }) => sum + key.length, 0);

/** The same for words that are hyphenated or spaced out differently. */
const joined = (words: readonly NameWord[]): string => words.map(({ key }) => key).join('');

const pairsOf = (words: readonly NameWord[]): Set<string> =>
  new Set(words.slice(1).map(({ key }, at) => `${words[at]?.key} ${key}`));

/** Without the page headers and footers, which follow a form feed. */
function bodyOf({ words, text }: Meeting): NameWord[] {
  const end = text.indexOf('\f');
  return words.filter(({ start }) => end < 0 || start < end);
}

/**
 * The pages are loaded only if the original has the copy's text and more. Null if they cannot be read. `copies` are all
 * that the original may have.
 */
export async function readRedacted(
  store: Store,
  copy: Meeting,
  original: Meeting,
  copies: readonly Meeting[],
): Promise<RedactedCopy[] | null> {
  const own = pairsOf(bodyOf(copy));
  if (own.size === 0 || own.intersection(pairsOf(original.words)).size < minShared * own.size) return [];
  const counts = Map.groupBy(copy.words, ({ key }) => key);
  if (original.words.every(({ key }) => counts.get(key)?.pop())) return [];
  const { id } = copy.record;
  try {
    const layout = layOut((await readMeeting(store, id)).pages);
    const isScan = layout.lines.some(({ scanned }) => scanned);
    const relation = relationOf(copy, original, copies);
    return [{ id, text: layout.text, blackouts: blackoutsIn(layout), isScan, relation }];
  } catch (error) {
    if (error instanceof MinutebookError && error.row.retry !== 'backoff') return null;
    throw error;
  }
}

export function inheritedRedactions(copy: RedactedCopy, original: Meeting): Protection[] {
  const words = nameWordsIn(copy.text);
  const shown = Map.groupBy(words, ({ key }) => key);
  const printed = Map.groupBy(original.words, ({ key }) => key);
  const omissions = omissionsOf(words, copy.text, original);
  const isAt = ({ place }: Omission, { offset }: Blackout): boolean => place.start <= offset && offset <= place.end;
  // The two may have their tables or columns in a different order.
  const isAstray = copy.blackouts.some((each) => each.isCertain && !omissions.some((one) => isAt(one, each)));
  const body = bodyOf(original);
  const inBody = Map.groupBy(body, ({ key }) => key);
  // A Word file has other pages than its PDF, and so another number of headers and footers.
  const isTakenOut = ({ key, start }: NameWord): boolean =>
    !shown.has(key) ||
    (start < (body.at(-1)?.end ?? 0) && (inBody.get(key)?.length ?? 0) > (shown.get(key)?.length ?? 0));
  const inMargins = new Set(nameWordsIn(copy.text.split('\f')[1] ?? '').map(({ key }) => key));
  const isRepeatedMargin = (omission: Omission): boolean =>
    omission.words.every(({ key, start }) => start >= (body.at(-1)?.end ?? 0) && inMargins.has(key));
  const isMissing = ({ words: own, replacements }: Omission): boolean => {
    if (!own.some(isTakenOut) || joined(own) === joined(replacements)) return false;
    if (copy.relation === 'print' && !copy.isScan) return true;
    if (copy.relation === 'draft' || replacements.length === 0) return false;
    // A label, such as "REDACTED" or "NN" in any language, has taken the place of ordinary words.
    const isLabel = replacements.every((word) => /^\p{Lu}{1,80}$/u.test(word.printed) && !printed.has(word.key));
    if (isLabel && own.some((word) => /\p{Ll}|\d{3}/u.test(word.printed))) return true;
    const hasName = own.some(({ key, isCapitalised }) => isCapitalised && !shown.has(key));
    return copy.relation === 'earlier-print' && !copy.isScan && hasName;
  };
  const isRedacted = (omission: Omission): boolean => {
    if (isRepeatedMargin(omission) && !copy.blackouts.some((each) => each.isCertain && isAt(omission, each)))
      return false;
    // OCR misreads words, and runs them together, but keeps about as many letters.
    const isLost = lettersIn(omission.words) > 2 * lettersIn(omission.replacements) + minLostLetters;
    // Otherwise the copy has the words in another place.
    const isSecret = omission.words.some(({ key }) => (printed.get(key)?.length ?? 0) > (shown.get(key)?.length ?? 0));
    if (isSecret && (isAstray || (copy.isScan && isLost))) return true;
    return isMissing(omission) || copy.blackouts.some((each) => isAt(omission, each) && (each.isCertain || isSecret));
  };
  const redacted = omissions.filter(isRedacted);
  const quoteOf = (omission: Omission): string => sliceOf(original.text, hull(omission.words));
  return [...Map.groupBy(redacted, quoteOf)].flatMap(([quote, same]): Protection[] => {
    const hidden = same[0]?.words ?? [];
    // The original may repeat a name where the copy has no such passage, as in a page header.
    const names = hidden.filter(({ key, isCapitalised }) => isCapitalised && !shown.has(key)).map(({ key }) => key);
    const passages = same.map((omission) => hull(omission.words));
    const repeats = original.words.filter(
      (word) => names.includes(word.key) && !redacted.some((omission) => omission.words.includes(word)),
    );
    const places = [...passages, ...repeats]
      .map(({ start, end }) => ({ start, end }))
      .filter((span) => !isMasked(original, span));
    const everywhere = hidden.length <= maxNameWords && names.length === hidden.length && repeats.length === 0;
    const inherited = { document: copy.id, key: redactionKey(keyOf(quote)) };
    return places.length > 0 ? [{ inherited, quote, places, everywhere }] : [];
  });
}

function omissionsOf(copy: readonly NameWord[], text: string, original: Meeting): Omission[] {
  const [before, after] = [linesOf(copy, text), linesOf(original.words, original.text)];
  const pairs = align(before, after);
  const omissions: Omission[] = [];
  let [last, missing]: [number, NameWord[]] = [-1, []];
  const close = (next: number): void => {
    // An omission that ends with the word before it could as well begin there: "the [tenant and the] rent".
    const slack = (step: 1 | -1, from: number): number => {
      let moved = 0;
      const wordAt = (count: number): string | undefined => missing.at(step > 0 ? count : -1 - count)?.key;
      while (wordAt(moved) !== undefined && wordAt(moved) === copy[from + step * moved]?.key) moved += 1;
      return moved;
    };
    const place = {
      start: copy[last - slack(-1, last)]?.end ?? 0,
      end: copy[next + slack(1, next)]?.start ?? text.length,
    };
    if (missing.length > 0) omissions.push({ words: missing, place, replacements: copy.slice(last + 1, next) });
    [last, missing] = [next, []];
  };
  for (const entry of after.flat()) {
    const paired = pairs.get(entry);
    if (paired) close(paired.index);
    else missing.push(entry.word);
  }
  close(copy.length);
  return omissions;
}

function linesOf(words: readonly NameWord[], text: string): { text: string; word: NameWord; index: number }[][] {
  let line = 0;
  const entries = words.map((word, index) => ({ text: word.key, word, index }));
  const lineOf = ({ word, index }: (typeof entries)[number]): number =>
    text.slice(words[index - 1]?.end ?? 0, word.start).includes('\n') ? ++line : line;
  return [...Map.groupBy(entries, lineOf).values()];
}
