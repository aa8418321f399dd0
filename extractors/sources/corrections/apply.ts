// Applies a meeting's corrections to its facts. See docs/corrections.md.
import type { Issue } from '../../../schemas/codes.ts';
import type { DocumentInput } from '../../../schemas/input.ts';
import { withPeople } from '../../annotations/attendees.ts';
import type { MinutesFacts } from '../../facts/facts.ts';
import { isInRange, positionAt } from '../../split/position.ts';
import { issueOf } from '../../validation/issues.ts';
import { type Batch, editList } from './edit-list.ts';
import { attachmentEditor, attendeeEditor, decisionEditor, voteEditor } from './editors.ts';
import { correctFields } from './fields.ts';
import { itemFactsOf, placeItemFacts } from './item-facts.ts';
import { type Located, locate } from './locate.ts';
import { correctionLog, type LoggedCorrection } from './log.ts';
import { correctOutline } from './outline.ts';

/** Closing and opening take effect later, in `withReview`, because closures are found in the finished record. */
export function applyCorrections(before: MinutesFacts, inputs: readonly DocumentInput[]): MinutesFacts {
  const inForce = correctionLog(inputs).filter(
    ({ undone, changes }) => !undone && changes.some(({ op }) => op !== 'undo'),
  );
  if (inForce.length === 0) return before;
  const { layout } = before.segmented;
  const { batches, access, reviews, lost } = locate(layout, inForce);
  const facts = batches.reduce(applyBatch, before);
  if (facts.items.length === 0) lost.push(...needingAnItem(inForce));
  const isReviewed =
    reviews.length > 0 &&
    layout.blocks.every(({ start }) => reviews.some((range) => isInRange(positionAt(layout, start), range)));
  const issues = [...(before.issues ?? []), ...lostIssues(lost)];
  if (reviews.length > 0 && !isReviewed)
    issues.push(
      issueOf(
        'REVIEW_OUTDATED',
        'warning',
        '/review',
        'The meeting has gained text since its review. Review it again.',
      ),
    );
  const unanchored = [...new Set(lost.map(({ number }) => number))];
  return {
    ...facts,
    issues,
    corrections: { before, access, unanchored, status: isReviewed ? 'reviewed' : 'corrected' },
  };
}

/** Headings come first, so that the facts under them are extracted once per batch. */
function applyBatch(before: MinutesFacts, batch: Batch): MinutesFacts {
  if (batch.changes.length === 0 && !batch.covers) return before;
  const outlined = correctFields(correctOutline(before, batch), batch);
  const people = editList(
    outlined.attendance.map((fact) => ({ fact })),
    batch,
    attendeeEditor(outlined),
  );
  const facts = withPeople(
    outlined,
    people.map(({ fact }) => fact),
  );
  const { decisions, votes, attachments } = itemFactsOf(facts);
  const decides = batch.changes.some(({ op, role }) => op === 'add' && role === 'decision');
  return placeItemFacts(decides && facts.kind !== 'decision-list' ? { ...facts, kind: 'minutes' } : facts, {
    decisions: editList(decisions, batch, decisionEditor(facts)),
    votes: editList(votes, batch, voteEditor(facts)),
    attachments: editList(attachments, batch, attachmentEditor(facts)),
  });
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
