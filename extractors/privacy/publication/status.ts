// Writes the masks, released pages and clearance into the finished record.

import { byStart, overlap } from '#extractors/annotations/spans.ts';
import type { MinutesFacts, Publication } from '#extractors/assemble/facts.ts';
import { issueOf } from '#extractors/assemble/issues.ts';
import { evidenceOf } from '#extractors/layout/evidence.ts';
import { comparePositions } from '#extractors/meetings/position.ts';
import type { Issue } from '#schemas/codes.ts';
import type { MinutesRecord, Review } from '#schemas/record.ts';
import { releasablePages, uncheckedPages } from '../closures/unchecked.ts';
import { markerIssues, markerMasks } from '../masks/marked-words.ts';
import { clearancesInForce, staysUnpublished } from './clearance.ts';
import { hasAllWords, newlyPublic } from './seen-words.ts';

const unreviewed: Review = { status: 'unreviewed', unanchored: [], openedItems: [], closedText: [], closedNames: [] };

const unedited: Publication = {
  masks: [],
  areas: [],
  quotes: [],
  doubts: [],
  lost: [],
  dismissed: [],
  clearances: [],
  plainReviews: [],
  released: [],
  range: null,
};

/** `record` is finished, with its closures and its review status. */
export function withPublicationStatus(record: MinutesRecord, facts: MinutesFacts): MinutesRecord {
  const { publication = unedited, segmented } = facts;
  const { areas, quotes, doubts, lost, dismissed, released } = publication;
  // A doubtful match is hidden only for now, so it decides nothing.
  const certain = publication.masks.filter((mask) => !doubts.some((doubt) => overlap(mask, doubt) > 0));
  const marked = markerMasks(segmented.layout, [...certain, ...dismissed]);
  if (!facts.publication && marked.length === 0) return record;
  const masks = [...publication.masks, ...marked];
  const before = record.review ?? unreviewed;
  const dismissals = dismissed.map(({ start, end }) => ({ role: 'mask', start, end }));
  const { pages } = record.extraction;
  const releasedPages = releasablePages(record).filter((number) => released.includes(number));
  const review: Review = {
    ...before,
    unanchored: [...before.unanchored, ...lost],
    ...(dismissals.length > 0 && { dismissedSuggestions: [...(before.dismissedSuggestions ?? []), ...dismissals] }),
    ...(masks.length + quotes.length + areas.length > 0 && { masks: masks.toSorted(byStart), maskedQuotes: quotes }),
    ...(areas.length > 0 && { maskedAreas: areas }),
    ...(doubts.length > 0 && { doubtfulMatches: doubts }),
    ...(lost.length > 0 && { lostMasks: lost }),
    ...(releasedPages.length > 0 && { releasedPages }),
  };
  const issues = lost.map((number) =>
    issueOf(
      'CORRECTION_UNANCHORED',
      'warning',
      '/review',
      `The text that correction ${number} masks is no longer found, so the document is withheld from the public. Mask the text again, then undo correction ${number}.`,
    ),
  );
  // A text has one warning for all its pages.
  const isPending = facts.segmented.layout.info.typeset?.doubt && uncheckedPages({ ...record, review }).length > 0;
  const paths = pages.flatMap(({ number }, i) =>
    released.includes(number) && !isPending ? `/extraction/pages/${i}/unchecked` : [],
  );
  const own = record.issues.map(
    (issue): Issue => (paths.includes(issue.path) ? { ...issue, severity: 'info', dismissed: true } : issue),
  );
  const clearance = clearanceOf({ ...record, review }, facts, publication);
  const isUncleared = !clearance.clearance && publication.plainReviews.length > 0;
  return {
    ...record,
    review: { ...review, ...clearance, ...(isUncleared && { uncleared: true }) },
    issues: [...own, ...issues, ...markerIssues(segmented.layout, marked)],
  };
}

/** A review that still holds needs no entry, and an outdated one has its own issue. */
function clearanceOf(
  record: MinutesRecord,
  { segmented: { layout }, corrections }: MinutesFacts,
  { clearances, plainReviews, range }: Publication,
): Pick<Review, 'clearance' | 'newText'> {
  if (clearances.length === 0) return {};
  // A review that began in an earlier meeting still clears this one. Beside a plain review, the status tells nothing.
  const wasCleared = clearances.some(
    ({ op, from }) => op === 'clear' || plainReviews.length > 0 || (range && comparePositions(from, range.from) < 0),
  );
  const { inForce, isComplete } = clearancesInForce(layout, clearances);
  if (!isComplete && !wasCleared) return {};
  const opened = corrections?.access.filter(({ op }) => op === 'open') ?? [];
  const seen = inForce.flatMap((each) => each.seen ?? []);
  const added = inForce.every((each) => each.seen) ? newlyPublic(seen, record, layout, opened) : [];
  if (added.length > 0)
    return { clearance: 'lapsed', newText: added.flatMap((span) => evidenceOf(layout, span, 'new-text')) };
  const holds = inForce.every(
    ({ unpublished }) => !unpublished || staysUnpublished(unpublished, record, layout, opened, range),
  );
  const losesWords = inForce.some((each) => each.isCarried && !hasAllWords(each.seen ?? [], layout));
  if (!isComplete || !holds || losesWords) return { clearance: 'lapsed' };
  return wasCleared ? { clearance: 'cleared' } : {};
}
