// The title and status of a document, and the actions on the whole of it.

import type { ReactNode } from 'react';
import { Link } from 'wouter';
import { transcribedBy } from '#pipeline/readers/formats/transcriptions/machine-label.ts';
import { cappedExtraction } from '#schemas/contradictory-votes.ts';
import { isPaperKind } from '#schemas/papers.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { links } from '../frame/links.ts';
import { useCan } from '../frame/session.ts';
import { useTitle } from '../frame/title.ts';
import { useKind } from '../manage/kind-switch.tsx';
import { messages as answerMessages } from '../publication/messages.ts';
import { Badge } from '../ui/badge.tsx';
import { TermBadge } from '../ui/term.tsx';
import { AskModel } from './ask-model.tsx';
import { CommandButton } from './commands/command-button.tsx';
import { ExtractNavigation } from './extracts/extracts.tsx';
import { useMeetingOutline } from './extracts/requests.ts';
import { factMessages } from './messages/facts.ts';
import { messages } from './messages/page.ts';
import { publishingMessages } from './messages/publishing.ts';
import { useWorkspace } from './workspace.ts';

export function Toolbar(): ReactNode {
  const t = useMessages(messages);
  const { closed } = useMessages(factMessages);
  const format = useFormat();
  const { record, effective, answer, standing, state, meetings } = useWorkspace();
  const { meeting, file, supplied } = record;
  const { closures, review } = effective;
  const { badges } = useMessages(answerMessages);
  const { reason } = standing;
  const publishing = useMessages(publishingMessages);
  const canReview = useCan('review');
  const outline = useMeetingOutline();
  // The catalogue takes a moment to follow a correction, which must show at once.
  const body = (outline?.printedBody === meeting.body ? outline.body : null) ?? meeting.body;
  const date = (outline?.printedDate === meeting.date ? outline.date : null) ?? meeting.date;
  const title = joined(body ?? meeting.title ?? file.name, date && format.date(date));
  useTitle(title);
  const organization =
    (outline?.printedOrganization === meeting.organization ? outline.organization : null) ?? meeting.organization;
  const models = transcribedBy(record);
  const kind = useKind(record);
  return (
    <div className="document-toolbar">
      <div className="document-title">
        <h1 className="truncate">{title}</h1>
        <p className="truncate muted">{joined(organization, supplied?.shelfMark, file.name)}</p>
      </div>
      {!isPaperKind(kind) && <Link href={links.meeting(record.id)}>{t.summary}</Link>}
      {isPaperKind(kind) && <TermBadge kind="kind" value={kind} />}
      {!isPaperKind(kind) && state.status !== 'reviewed' && (
        <TermBadge kind="grade" value={cappedExtraction(record).grade} />
      )}
      {state.status !== 'unreviewed' && (
        <Badge tone={state.status === 'reviewed' ? 'success' : 'info'}>{t[state.status]}</Badge>
      )}
      {(supplied?.restricted || closures?.some(({ scope }) => scope === 'document')) && (
        <Badge tone="danger">{closed}</Badge>
      )}
      {models && (
        <span className="badge warning truncate" title={t.transcribedBy(models)}>
          {t.transcribedBy(models)}
        </span>
      )}
      {review?.lostMasks && <Badge tone="danger">{publishing.withheld}</Badge>}
      {reason === 'taken-down' && <Badge tone="warning">{publishing.takenDown}</Badge>}
      {answer && reason === answer && <Badge tone="info">{badges[answer]}</Badge>}
      {reason === 'approved' && <Badge tone="success">{publishing.cleared}</Badge>}
      {reason !== 'already-public' && review?.clearance === 'lapsed' && (
        <Badge tone="warning">{publishing.lapsed}</Badge>
      )}
      {meetings.length > 1 && (
        <span>
          <CommandButton name="previousMeeting" symbol="←" />
          {t.meetingOf(meetings.findIndex(({ id }) => id === record.id) + 1, meetings.length)}
          <CommandButton name="nextMeeting" symbol="→" />
        </span>
      )}
      <ExtractNavigation />
      <div className="document-actions row">
        {canReview && <ReviewActions />}
        <CommandButton name="help" symbol="?" variant="default" />
      </div>
    </div>
  );
}

function ReviewActions(): ReactNode {
  const t = useMessages(messages);
  const { state, editor } = useWorkspace();
  return (
    <>
      <small className="save-status muted" role="status">
        {editor.isSaving && t.saving}
        {editor.isSaved && t.saved}
      </small>
      {state.status !== 'reviewed' && <AskModel key={state.id} />}
      <CommandButton name="undo" />
      {state.status === 'reviewed' && (
        <Link className="button" href={`/teach?document=${state.id}`}>
          {t.learn}
        </Link>
      )}
      <CommandButton name="finish" variant="primary" />
    </>
  );
}

function joined(...parts: readonly (string | null | undefined)[]): string {
  return parts.filter(Boolean).join(' · ');
}
