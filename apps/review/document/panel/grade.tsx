// Explains the grade of a document, above the list of what to check.
import type { ReactNode } from 'react';
import { useFormat } from '#apps/review/frame/format.ts';
import { useMessages } from '#apps/review/frame/language.tsx';
import { KindSwitch, useKind } from '#apps/review/manage/kind-switch.tsx';
import { messages } from '#apps/review/manage/messages.ts';
import { TermBadge } from '#apps/review/ui/term.tsx';
import { cappedExtraction, contradictoryVotes } from '#schemas/contradictory-votes.ts';
import { isPaperKind } from '#schemas/papers.ts';
import { gradeMessages } from '../messages/panels.ts';
import { useWorkspace } from '../workspace.ts';

export function GradeSummary(): ReactNode {
  const t = useMessages(gradeMessages);
  const format = useFormat();
  const { record, state } = useWorkspace();
  const { meeting, attendance, items, issues } = record;
  const { paper } = useMessages(messages).kind;
  if (isPaperKind(useKind(record)))
    return (
      <div className="grade-summary stack">
        <p className="muted">{paper}</p>
        <div className="row">
          <KindSwitch record={record} />
        </div>
      </div>
    );
  if (state.status === 'reviewed') return null;
  const extraction = cappedExtraction(record);
  const missing = [
    meeting.date === null && t.date,
    attendance.length === 0 && t.attendees,
    items.length === 0 && t.items,
    items.every(({ decisions }) => decisions.length === 0) && t.decisions,
  ].filter(Boolean);
  const errors = issues.filter(({ severity }) => severity === 'error').length;
  const reasons = [
    missing.length > 0 && t.missing(missing.join(', ')),
    errors > 0 && t.errors(errors),
    contradictoryVotes(record).length > 0 && t.contradictory,
  ];
  return (
    <p className="grade-summary">
      <TermBadge kind="grade" value={extraction.grade} />{' '}
      {extraction.quality !== undefined && t.quality(format.percent(extraction.quality))}{' '}
      <span className="muted">{reasons.filter(Boolean).join(' ')}</span>
    </p>
  );
}
