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
      const isChecked = (): boolean =>
        versions.some(
          (other) =>
            other.ownLog.some(({ inherited, undone }) => undone && inherited?.key === hold.inherited.key) &&
            haveSamePassages(source, entry.number, other, target),
        );
      return [
        // Another redacted copy lacks the words too.
        ...(isComplete || isRedactionMask(entry) || isChecked() ? [] : [hold]),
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

/** Both have the same words where the source has its mask, so a check of one holds for the other. */
function haveSamePassages(source: Meeting, mask: number, one: Meeting, other: Meeting): boolean {
  const spans = source.record.review?.masks?.filter(({ correction }) => correction === mask) ?? [];
  const passageIn = (meeting: Meeting, span: Span): string => {
    const context = contextOf(source, span);
    const shares = meeting.words.map((word) => contextOf(meeting, word).intersection(context).size);
    const { start = 0, end = 0 } = meeting.words[shares.indexOf(shares.reduce((a, b) => Math.max(a, b), 0))] ?? {};
    const reach = contextLength + span.end - span.start;
    return spansIn(meeting.words, { start: start - reach, end: end + reach })
      .map(({ key }) => key)
      .join();
  };
  return spans.length > 0 && spans.every((span) => passageIn(one, span) === passageIn(other, span));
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
