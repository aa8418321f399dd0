// Resolves masks in the current text.

import { afterReflow, resolveAnchor, wordsAt } from '#extractors/annotations/anchor.ts';
import { textKey } from '#extractors/annotations/quotes.ts';
import { isReadFromInk, keepsPlace } from '#extractors/annotations/scan-places.ts';
import { byStart, disjoint, hull, overlap } from '#extractors/annotations/spans.ts';
import type { Publication } from '#extractors/assemble/facts.ts';
import { centreIn } from '#extractors/judgement/pictures.ts';
import { evidenceOf } from '#extractors/layout/evidence.ts';
import { enclosing, type Layout } from '#extractors/layout/model.ts';
import { isInRange, positionOfPlace } from '#extractors/meetings/position.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { covers, givenNamesIn, searchable } from '#extractors/privacy/masks/matches.ts';
import { merged, wholeWords } from '#extractors/privacy/masks/occurrences.ts';
import { matchesOnPages } from '#extractors/privacy/masks/page-matches.ts';
import type { Match } from '#extractors/privacy/masks/person-names.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { Anchor } from '#schemas/edits/anchor.ts';
import type { Mask } from '#schemas/edits/correction.ts';
import type { MeetingRange } from '#schemas/edits/input.ts';
import type { MaskedArea } from '#schemas/record.ts';
import type { LoggedCorrection } from './log.ts';
import { maskedInk, pageOf } from './masked-ink.ts';
import { isRemoved } from './removed-words.ts';

/** Characters between two lines of a mask that it covers too, since new OCR may find another word at a line's end. */
const maxGap = 40;

type Masks = Pick<Publication, 'masks' | 'areas' | 'quotes' | 'doubts' | 'lost' | 'dismissed'>;

/** `log` has the corrections that are in force. */
export function masksOf(segmented: Segmented, log: readonly LoggedCorrection[], range: MeetingRange | null): Masks {
  const { layout } = segmented;
  const changes = log.flatMap((entry) => entry.changes.map((change) => ({ ...entry, change })));
  const dismissed = changes.flatMap(({ change, number }) => {
    const anchors = change.op === 'dismiss-mask' ? change.anchors : [];
    return anchors.flatMap((anchor) => resolveAnchor(layout, anchor) ?? []).map((span) => ({ ...span, number }));
  });
  const carried = changes.flatMap(({ change }) => (change.op === 'line' ? change.masks : []));
  const kept = changes.flatMap(({ change, number: since }) =>
    change.op === 'keep-masks' ? change.masks.map((each) => ({ ...each, since })) : [],
  );
  const located = changes.flatMap(({ change, number, formatVersion }) => {
    if (change.op !== 'mask') return [];
    const later = dismissed.filter((each) => each.number > number);
    const corrected = carried.flatMap((each) => (each.number === number ? each.anchors : []));
    const others = [
      { anchors: change.everywhere ?? [], since: number },
      ...kept.filter((each) => each.number === number),
    ].flatMap(({ anchors, since }) => anchors.filter((anchor) => !isReleased(layout, anchor, dismissed, since)));
    return {
      ...change,
      ...locateMask(segmented, { ...change, corrected, others }, range, later, formatVersion),
      number,
    };
  });
  const settled = located.flatMap(({ certain }) => certain);
  const doubts = located
    .flatMap(({ doubts, quote }) => doubts.map((match) => ({ ...match, quote })))
    .filter((match) => !settled.some((span) => covers(span, match)))
    .sort((a, b) => Number(b.isHidden) - Number(a.isHidden) || b.end - b.start - (a.end - a.start));
  return {
    masks: located.flatMap(({ spans, number }) =>
      spans.map((span) => ({ ...span, correction: number, evidence: evidenceOf(layout, span, 'mask') })),
    ),
    areas: [...new Map(located.flatMap(({ areas }) => areas.map((area) => [JSON.stringify(area), area]))).values()],
    quotes: [...new Set(located.flatMap(({ everywhere, quote }) => (everywhere ? quote : [])))],
    doubts: disjoint(doubts)
      .sort(byStart)
      .map(({ start, end, quote, reason = 'other-form', isHidden: hidden }) => {
        const [text, evidence] = [sliceOf(layout.text, { start, end }), evidenceOf(layout, { start, end }, 'mask')];
        return { start, end, text, quote, reason, hidden, evidence };
      }),
    lost: [...new Set(located.flatMap(({ isLost, number }) => (isLost ? number : [])))],
    dismissed,
  };
}

/** After new OCR, a doubtful match that was dismissed after correction `since` may be no match at all. */
function isReleased(
  layout: Layout,
  anchor: Anchor,
  dismissed: readonly (Span & { number: number })[],
  since: number,
): boolean {
  const later = dismissed.filter(({ number }) => number > since);
  const span = later.length > 0 && maskedInk(layout, anchor) && resolveAnchor(layout, anchor);
  return !!span && later.some((each) => covers(each, span));
}

interface KnownMask extends Mask {
  /** Its words in the lines that were corrected since. */
  readonly corrected: readonly Anchor[];
  /** The lines of the other occurrences that it has covered. */
  readonly others: readonly Anchor[];
}

interface LocatedMask {
  /** All that is hidden. */
  readonly spans: Span[];
  /** The part of it that needs no decision. */
  readonly certain: Span[];
  readonly doubts: Match[];
  readonly areas: MaskedArea[];
  /** A selected line of this meeting is not found. */
  readonly isLost: boolean;
}

/** `dismissed` are the spans that were dismissed after the mask was made, and `formatVersion` is its correction's. */
function locateMask(
  { layout, language }: Segmented,
  { quote, lines, everywhere, corrected, others, unplaced, archive }: KnownMask,
  range: MeetingRange | null,
  dismissed: readonly Span[],
  formatVersion: string,
): LocatedMask {
  const locate = (anchor: Anchor): Span | null => {
    const span = resolveAnchor(layout, anchor);
    if (!span || layout.text.slice(span.start, span.end) === anchor.quote) return span;
    // An approximate match may leave out the words that were misread.
    const near = [...wordsAt(layout, anchor), ...wordsAt(layout, anchor.last)].filter(
      (word) => Math.max(word.start - span.end, span.start - word.end) <= maxGap,
    );
    return hull([span, ...near]);
  };
  // A correction may have replaced garbled words, whose place the new ones have.
  const replacing = ({ page, box, last }: Anchor): Span | null =>
    corrected
      .filter((each) => each.page === page && centreIn(each.box, enclosing([box, last.box])))
      .map(locate)
      .find(Boolean) ?? null;
  const found = lines.map(({ anchor }) => locate(anchor) ?? replacing(anchor));
  const selected = found.flatMap((span, i) => {
    const next = found[i + 1];
    if (!span) return [];
    return next && next.start >= span.end && next.start - span.end <= maxGap ? hull([span, next]) : span;
  });
  // In a text that was typeset afresh, another occurrence of the words may have moved into their place.
  selected.push(...lines.flatMap(({ anchor }) => afterReflow(layout, anchor) ?? []));
  const [ownInk = [], otherInk = []] = [lines.map(({ anchor }) => anchor), others].map((anchors) =>
    anchors.flatMap((anchor) => maskedInk(layout, anchor) ?? []),
  );
  selected.push(...ownInk.flatMap(({ words }) => words));
  const seen = [
    ...[...others, ...corrected].flatMap((anchor) => locate(anchor) ?? []),
    ...otherInk.flatMap(({ words }) => words),
  ];
  const matches = everywhere ? matchesOnPages(layout, quote, language, selected.length + seen.length > 0) : [];
  // The archive knows the person, even if this meeting does not give the full name.
  if (everywhere && archive !== undefined)
    matches.push(
      ...givenNamesIn(searchable(layout.text), quote, language).filter(
        (one) => !matches.some((other) => covers(other, one)),
      ),
    );
  const widened = (spans: readonly Span[]): Span[] => merged(spans.map((span) => wholeWords(layout.text, span)));
  const certain = widened([...selected, ...matches.filter(({ reason }) => !reason)]);
  const doubtful = matches
    .filter((match) => match.reason && !certain.some((span) => covers(span, match)))
    .map((match) => {
      // Masks of the first format hid every similar spelling, and no part of a name.
      const isHidden = formatVersion === '1.1.0' ? match.reason !== 'partial-name' : match.isHidden;
      return { ...match, isHidden: isHidden || seen.some((span) => overlap(span, match) > 0) };
    });
  const keyOf = ({ start, end }: Span): string => textKey(layout.text.slice(start, end));
  // Hidden text is released place by place. Dismissing what is readable anyway settles all places with those words.
  const isDismissed = (match: Match): boolean =>
    dismissed.some((span) => covers(span, match) || (!match.isHidden && keyOf(span) === keyOf(match)));
  const [released, doubts] = [doubtful.filter(isDismissed), doubtful.filter((match) => !isDismissed(match))];
  const kept = seen.filter((span) => !released.some((match) => overlap(span, match) > 0));
  const isMissing = ({ at, anchor }: Mask['lines'][number], i: number): boolean =>
    !found[i] &&
    !keepsPlace(pageOf(layout, anchor), anchor.box) &&
    !isRemoved(anchor.quote, layout) &&
    (!range || isInRange(at, range));
  // Where the words have moved, a place says nothing. Fewer matches than before may mean a misread name.
  const hasVanished = (anchor: Anchor): boolean => {
    const page = pageOf(layout, anchor);
    if (!page || !isReadFromInk(page) || page.hasCorrectedLines || keepsPlace(page, anchor.box) || locate(anchor))
      return false;
    if (range && !isInRange(positionOfPlace(layout.origins, anchor), range)) return false;
    const places = (everywhere?.length ? [...everywhere, ...lines.map((line) => line.anchor)] : others).filter(
      ({ page }) => page === anchor.page,
    );
    const hidden = matches.filter(({ isHidden }) => isHidden).flatMap((match) => evidenceOf(layout, match, 'mask'));
    return hidden.filter(({ page }) => page === anchor.page).length < Math.max(1, places.length);
  };
  return {
    spans: widened([...certain, ...kept, ...doubts.filter(({ isHidden }) => isHidden)]),
    certain,
    doubts,
    areas: [...ownInk, ...otherInk].map(({ area }) => area),
    isLost: !!unplaced || lines.some(isMissing) || others.some(hasVanished),
  };
}
