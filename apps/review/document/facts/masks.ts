// Adds the masks of a document, the suggested ones, the doubtful matches and the words under a marker to its list of facts.

import { markedPlaces } from '#pipeline/public/markers.ts';
import type { CorrectionState } from '#schemas/edits/correction.ts';
import type { MaskSuggestion, PersonToProtect } from '#schemas/edits/masks.ts';
import type { Review } from '#schemas/record.ts';
import { type Fact, startOf } from './facts.ts';

/** They follow the items. A correction is one row, with all the places that it masks. */
export function withMasks(
  facts: readonly Fact[],
  { record, corrections }: CorrectionState,
  suggestions: readonly (MaskSuggestion | PersonToProtect)[],
  { lostMasks = [] }: Pick<Review, 'lostMasks'> = record.review ?? {},
): readonly Fact[] {
  const { masks = [], dismissedSuggestions = [], doubtfulMatches = [] } = record.review ?? {};
  const row = (key: string) => ({ key, pointer: `/${key}`, kind: 'mask', group: 'masks' }) as const;
  const saved = corrections.flatMap(({ number, changes }): Fact[] => {
    const places = masks.filter(({ correction }) => correction === number);
    const isLost = lostMasks.includes(number);
    if (places.length === 0 && !isLost) return [];
    const text = changes.flatMap(({ op, quote }) => (op === 'mask' && quote) || []).join(' · ');
    const mask = {
      number,
      isLost,
      places: places.length,
      everywhere: changes.some(({ everywhere }) => everywhere),
      isArchive: changes.some(({ archive }) => archive),
    };
    return [{ ...row(`mask-${number}`), text, evidence: places.flatMap(({ evidence = [] }) => evidence), mask }];
  });
  // The list of suggestions is loaded again after each mask. Until then, leave out what is settled.
  const settled = [...masks, ...dismissedSuggestions.filter(({ role }) => role === 'mask')];
  const suggested = suggestions
    .filter(({ selection }) => !settled.some(({ start, end }) => start <= selection.start && selection.end <= end))
    .map(
      (contact): Fact => ({
        ...row(
          `suggested-mask-${'parts' in contact ? `${contact.evidence[0]?.start}-${contact.text}` : contact.selection.start}`,
        ),
        text: contact.text,
        evidence: contact.evidence,
        contact,
      }),
    );
  const doubtful = doubtfulMatches.map(
    (match): Fact => ({
      ...row(`doubtful-${match.start}`),
      text: match.text,
      evidence: match.evidence,
      doubtfulMatch: match,
    }),
  );
  const marked = markedPlaces(record).map(
    ({ start, end, evidence = [] }): Fact => ({
      ...row(`marker-${start}`),
      text: '',
      evidence,
      doubtfulMatch: { start, end, hidden: true },
    }),
  );
  const rows = [...saved, ...suggested, ...doubtful, ...marked].sort((a, b) => startOf(a) - startOf(b));
  // Those rows replace the warning about a marker.
  const others = facts.filter(({ issue }) => !issue?.path.endsWith('/marker'));
  const notes = others.findIndex(({ group }) => group === 'notes');
  return others.toSpliced(notes < 0 ? others.length : notes, 0, ...rows);
}
