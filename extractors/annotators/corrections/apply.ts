// Turns a meeting's corrections into annotations. See docs/review.md.

import { lastHeadingAt } from '#extractors/annotations/spans.ts';
import { assemble } from '#extractors/assemble/assemble.ts';
import { isAt } from '#extractors/assemble/details/amounts/places.ts';
import { latestVerdicts, type SumVerdict, sumsAt } from '#extractors/assemble/details/amounts/verdicts.ts';
import type { Annotated, Draft } from '#extractors/assemble/draft.ts';
import { issueOf } from '#extractors/assemble/issues.ts';
import { secondaryFactOf, withSecondaryChange } from '#extractors/assemble/secondary-facts.ts';
import { evidenceOf } from '#extractors/layout/evidence.ts';
import { isInRange, positionAt } from '#extractors/meetings/position.ts';
import type { Issue } from '#schemas/codes.ts';
import type { DocumentInput, MeetingRange } from '#schemas/edits/input.ts';
import { withSource } from '../contribution.ts';
import { withCorrectedEntries } from './consent.ts';
import { type Batch, editAnnotations } from './edits.ts';
import { fieldAnnotations } from './fields.ts';
import { type Located, locate } from './locate.ts';
import { correctionLog, isCarried, isPublicationOp, type LoggedCorrection } from './log.ts';
import { withCorrectedOutline } from './outline.ts';
import { withCorrectedVotes } from './votes.ts';

/** Closing and opening take effect later, in `withReview`, because closures are found in the finished record. */
export function withCorrections(
  before: Draft,
  inputs: readonly DocumentInput[],
  range: MeetingRange | null,
): Annotated {
  const inForce = correctionLog(inputs).filter(
    ({ undone, changes }) =>
      !undone && changes.some(({ op }) => op !== 'undo' && op !== 'reread' && !isPublicationOp(op)),
  );
  if (inForce.length === 0) return before.input;
  const { layout } = before.segmented;
  const { batches, secondary, access, dismissals, reviews, outdated, lost, ...located } = locate(
    layout,
    inForce,
    range,
  );
  const draft = batches.reduce(withBatch, before);
  if (draft.items.length === 0) lost.push(...needingAnItem(inForce));
  const facts = { ...draft, attendanceChanges: draft.changes };
  lost.push(
    ...secondary.filter((change) => change.values && !secondaryFactOf(withSecondaryChange(facts, change), change)),
  );
  const verdicts = latestVerdicts(located.verdicts);
  lost.push(...verdicts.filter((verdict) => hasLostSum(verdict, draft)));
  const own = reviews.filter(({ isOwn }) => isOwn);
  const isReviewed =
    own.length > 0 &&
    layout.blocks.every(({ start }) =>
      own.some((review) => !review.hasChanged && isInRange(positionAt(layout, start), review)),
    );
  const issues = [...(before.issues ?? []), ...lostIssues(lost)];
  if (reviews.length > 0 && !isReviewed)
    issues.push(
      issueOf(
        'REVIEW_OUTDATED',
        'warning',
        '/review',
        own.length > 0
          ? `${own.at(-1)?.hasChanged ? 'A line has been corrected since the' : 'The meeting has gained text since its'} review. Review it again.`
          : 'The meeting was reviewed as part of an earlier one. Check its header and attendance, and review it again.',
      ),
    );
  for (const { number, passages } of isReviewed ? [] : outdated) {
    const message = `This text has been corrected since correction ${number} gave it a value. Check that value.`;
    const evidence = passages.flatMap((span) => evidenceOf(layout, span, 'corrected-line'));
    issues.push(issueOf('REVIEW_OUTDATED', 'warning', '/review/status', message, evidence));
  }
  const unanchored = [...new Set(lost.map(({ number }) => number))];
  // A closure that is inherited from another version of the meeting does not say that a person has seen this one.
  const isByPerson = inForce.some((each) => !each.inherited || isCarried(each));
  const status = isReviewed ? 'reviewed' : isByPerson ? 'corrected' : 'unreviewed';
  const changes = batches.flatMap((batch) => batch.changes);
  return withSource(withCorrectedEntries(before, assemble(withCorrectedVotes(before, draft))), 'correction', [], {
    issues,
    corrections: { changes, secondary, verdicts, access, dismissals, unanchored, status, uncorrected: before },
  });
}

/** Headings come first, since the other changes may concern facts that are found only under them. */
function withBatch(before: Draft, batch: Batch): Draft {
  if (batch.changes.length === 0 && !batch.covers) return before;
  const draft = assemble(withCorrectedOutline(before, batch));
  const annotations = [
    ...fieldAnnotations(draft, batch),
    ...(['attendee', 'decision', 'vote', 'attachment'] as const).flatMap((role) => editAnnotations(draft, batch, role)),
  ];
  const decides = batch.changes.some(({ op, role }) => op === 'add' && role === 'decision');
  const notes = decides && draft.kind !== 'decision-list' ? ({ kind: 'minutes' } as const) : {};
  return assemble(withSource(draft.input, 'correction', annotations, notes));
}

/** Its place holds no sum any more, or belongs to no item. */
function hasLostSum({ passages: [first] }: SumVerdict, { segmented, items }: Draft): boolean {
  if (!first) return false;
  const listed = items.flatMap(({ decisions }) => decisions.flatMap(({ amounts }) => amounts));
  if (listed.some((amount) => isAt(amount, [first]))) return false;
  return sumsAt(first, segmented).length === 0 || lastHeadingAt(segmented, first.start) < 0;
}

function needingAnItem(corrections: readonly LoggedCorrection[]): Located['lost'] {
  return corrections.flatMap(({ number, changes }) =>
    changes.flatMap((target) =>
      target.op === 'add' && ['decision', 'vote'].includes(target.role) ? [{ number, target }] : [],
    ),
  );
}

/** The messages have no quotes, which may be closed text. */
function lostIssues(lost: Located['lost']): Issue[] {
  return Array.from(
    Map.groupBy(lost, ({ number }) => number),
    ([number, entries]) => {
      const places = new Set(entries.map(({ target }) => `${target.role} on page ${target.anchors[0]?.page}`));
      const message = `Correction ${number} no longer fits this meeting (${[...places].join(', ')}). Undo it, and make it again if it is still needed.`;
      return issueOf('CORRECTION_UNANCHORED', 'warning', '/review', message);
    },
  );
}
