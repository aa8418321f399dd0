// Finds what was decided, where a decision only refers to it. One table says which words are preferred.
//
//   Recommendation: That the hall be sold.      Cllr Ek moved that the hall be sold.
//   Decision: Approved as recommended.          The motion was carried.

import { textKey } from '#extractors/annotations/quotes.ts';
import { hull, sharedLength } from '#extractors/annotations/spans.ts';
import type { Span } from '#extractors/text/span.ts';
import type { DecisionPart } from '#schemas/record.ts';
import type { Place } from '../place.ts';
import { isBeaten, isNoMatter, isOfLostMotion } from './exclusions.ts';
import {
  announcedText,
  earlierRecommendation,
  labelledSection,
  notedRecommendation,
  onlyProposal,
} from './labelled.ts';
import { markedText, motionBefore, refusalAdvised, settledMotion } from './moved.ts';
import {
  descriptionBelowNumber,
  lineAbove,
  numberedMotion,
  ownParagraph,
  proposalInTitle,
  refusedRequest,
} from './nearby.ts';
import { withWholeTable } from './payments.ts';
import { partAt, type Search, type Sources, searchFor } from './search.ts';

interface Preference {
  readonly find: (search: Search) => readonly (Span | DecisionPart)[];
  /** It is left out if the decision repeats this share of its words, and so states the substance itself. */
  readonly restatedShare?: number;
  /** Where the words are marked, it may narrow them to the points that were agreed, or leave out their lead-in. */
  readonly narrowsMarks?: boolean;
}

const referred = { restatedShare: 0.7, narrowsMarks: true } as const;

/** The first row that finds words gives the operative text. Any other sentence of the item would too often mislead. */
const preferences: Readonly<Record<string, Preference>> = {
  // What the decision refers to
  notedRecommendation: { find: notedRecommendation, narrowsMarks: true },
  announcedText: { find: announcedText, ...referred },
  earlierRecommendation: { find: earlierRecommendation, ...referred },
  labelledSection: { find: labelledSection, ...referred },
  motionBefore: { find: motionBefore, ...referred },
  refusalAdvised: { find: refusalAdvised, ...referred },
  // What its source or the tagger marks, with its lead-in
  markedText: { find: markedText, restatedShare: 0.6, narrowsMarks: true },
  // A motion or a labelled proposal anywhere in the item
  settledMotion: { find: settledMotion, restatedShare: 0.7 },
  onlyProposal: { find: onlyProposal, restatedShare: 0.7 },
  numberedMotion: { find: numberedMotion },
  // Words next to the verdict
  refusedRequest: { find: refusedRequest },
  descriptionBelowNumber: { find: descriptionBelowNumber },
  proposalInTitle: { find: proposalInTitle },
  ownParagraph: { find: ownParagraph },
  lineAbove: { find: lineAbove },
};

export function operativeOf(place: Place, sources: Sources): DecisionPart[] {
  const search = searchFor(place, sources);
  if (!search) return [];
  const { marked } = search;
  if (search.isAnswer) {
    const points = marked.map((each) => partAt(marked.length > 1 ? withNumber(each, place) : each, place));
    return points.every((each) => isRestated([each], place, referred.restatedShare)) ? [] : points;
  }
  for (const { find, restatedShare, narrowsMarks } of Object.values(preferences)) {
    if (marked.length > 0 && !narrowsMarks) break;
    const found = withWholeTable(find(search), search).map((each) => ('text' in each ? each : partAt(each, place)));
    const parts = find === markedText ? found : found.filter(({ evidence }) => isMatter(evidence, place));
    if (parts.length === 0 || (restatedShare && isRestated(parts, place, restatedShare))) continue;
    if (marked.length === 0 || parts.some(({ evidence }) => sharedLength(evidence, marked) > 0)) return parts;
  }
  return [];
}

/** Where a row joins several points, each keeps the number by which its verdict names it. */
function withNumber({ start, end }: Span, { segmented }: Place): Span {
  const before = segmented.layout.text.slice(Math.max(0, start - 7), start);
  const [number = ''] = /(?<=\s)\(?(?:\d{1,2}|[a-h])[.)][ \t]$/u.exec(before) ?? [];
  return { start: start - number.length, end };
}

function isMatter(evidence: readonly Span[], place: Place): boolean {
  const span = hull(evidence);
  return (
    sharedLength(evidence, place.passages) === 0 &&
    !isNoMatter(span, place) &&
    !isOfLostMotion(span, place) &&
    !isBeaten(span, place)
  );
}

function isRestated(parts: readonly DecisionPart[], { decision }: Place, share: number): boolean {
  const own = new Set(textKey(decision.text).split(' '));
  const words = parts.flatMap(({ text }) => textKey(text).split(' '));
  return words.filter((word) => own.has(word)).length >= share * words.length;
}
