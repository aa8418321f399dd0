// Finds the masks of one version of a meeting in the text of another.
import { overlap, spansIn } from '#extractors/annotations/spans.ts';
import { matchesIn } from '#extractors/privacy/masks/matches.ts';
import { merged } from '#extractors/privacy/masks/occurrences.ts';
import type { Span } from '#extractors/text/span.ts';
import { addedWords, type TextWord, wordsIn } from '#extractors/text/word-changes.ts';
import {
  isAttachmentHold,
  isEntryClosure,
  isRedactionMask,
  isReturnHold,
} from '#pipeline/stages/edits/added-corrections.ts';
import { hiddenAt, isMasked, isPassedOn, keyOf, type Meeting, type Protection } from './meeting.ts';
import type { Relation } from './relation.ts';

/** Characters on each side of a place by which it is told from other places with the same words. */
const contextLength = 60;

/** What the source has inherited from one of the `versions` is taken from there. */
export function inheritedMasks(
  source: Meeting,
  target: Meeting,
  versions: readonly Meeting[],
  relation: Relation,
): Protection[] {
  const { id, review } = source.record;
  const numbers = review?.masks?.map(({ correction }) => correction) ?? [];
  return [...new Set([...numbers, ...(review?.lostMasks ?? [])])].flatMap((number) => {
    const entry = source.log.find((each) => each.number === number);
    if (
      entry === undefined ||
      isReturnHold(entry) ||
      isAttachmentHold(entry) ||
      isEntryClosure(entry) ||
      isPassedOn(source, entry, versions)
    )
      return [];
    const masks = entry.changes.filter((change) => change.op === 'mask');
    const since = hiddenAt(source, entry);
    // Every file gets its own copy of an archive mask.
    return masks.flatMap(({ quote, everywhere, archive, unplaced }): Protection[] => {
      if (archive) return [];
      const key = keyOf(id, number, quote);
      const inherited = { document: id, key: `${key}@${since}` };
      // A PDF may lack any small word of its Word file.
      const mayBeCommon = isRedactionMask(entry) && !/[\p{Lu}\d]/u.test(quote);
      const { places = [], isComplete = false } = unplaced
        ? {}
        : placesOf(quote, source, target, mayBeCommon, relation);
      const open = places.filter((span) => !isMasked(target, span));
      const hold = { inherited: { ...inherited, key: `${key}-unplaced@${since}` }, quote, isUnplaced: true };
      return [
        // Another redacted copy lacks the words too.
        ...(isComplete || isRedactionMask(entry) ? [] : [hold]),
        ...(open.length > 0 ? [{ inherited, quote, places: open, everywhere: !!everywhere }] : []),
      ];
    });
  });
}

/**
 * A place stays public only if its context is more like that of a public place than that of a masked one. With
 * `mayBeCommon`, it is enough that it is as much like one.
 */
function placesOf(
  quote: string,
  source: Meeting,
  target: Meeting,
  mayBeCommon: boolean,
  { expects }: Relation,
): { places: Span[]; isComplete: boolean } {
  const { masked = [], open = [] } = Object.groupBy(occurrences(source, quote), (span) =>
    isMasked(source, span) ? 'masked' : 'open',
  );
  const places = occurrences(target, quote).filter((span) => {
    const context = contextOf(target, span);
    const similarity = (others: readonly Span[]): number =>
      Math.max(0, ...others.map((other) => contextOf(source, other).intersection(context).size));
    return mayBeCommon && open.length > 0
      ? similarity(masked) > similarity(open)
      : similarity(masked) >= similarity(open);
  });
  // A mask that has lost its place may be anywhere.
  if (masked.length === 0) return { places, isComplete: places.length > 0 };
  // Words that were only taken out cannot have been said in other words.
  const hasNoNewWord = (): boolean =>
    addedWords(
      wordsOutside(source, masked).map(({ key }) => key),
      wordsOutside(target, places),
    ).length === 0;
  return { places, isComplete: places.length >= masked.filter(expects).length || hasNoNewWord() };
}

const wordsOutside = ({ text }: Meeting, spans: readonly Span[]): TextWord[] =>
  wordsIn(text).filter((word) => !spans.some((span) => overlap(span, word) > 0));

function occurrences(meeting: Meeting, quote: string): Span[] {
  const matches = matchesIn(meeting, quote, meeting.record.language);
  return merged(matches.filter(({ isHidden, reason }) => isHidden || reason === 'similar-spelling'));
}

/** Each word with its side, because two places that are close together share most of their words. */
function contextOf({ words }: Meeting, { start, end }: Span): Set<string> {
  const before = spansIn(words, { start: start - contextLength, end: start }).map(({ key }) => `<${key}`);
  return new Set([...before, ...spansIn(words, { start: end, end: end + contextLength }).map(({ key }) => `>${key}`)]);
}
