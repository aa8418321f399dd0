// The dialog that finishes a document: it marks the facts as reviewed, and asks whether they may be published.

import { type ReactNode, useState } from 'react';
import { unpublishedItems } from '#extractors/privacy/closures/unchecked.ts';
import { reasonToWithhold } from '#pipeline/public/withheld.ts';
import { useMessages } from '../frame/language.tsx';
import { messages as answerMessages } from '../publication/messages.ts';
import { Remark } from '../publish/remark.tsx';
import { Button } from '../ui/button.tsx';
import { Dialog } from '../ui/dialog.tsx';
import { finishDocument, type Step } from './commands/finishing.ts';
import { doubtCount } from './facts/doubts.ts';
import { needsCheck } from './facts/facts.ts';
import { finishMessages } from './messages/finishing.ts';
import { publishingMessages } from './messages/publishing.ts';
import { changesIn, Paragraphs, usePreview } from './public-preview.tsx';
import { useWorkspace } from './workspace.ts';

export function FinishDialog({ onClose }: { onClose(): void }): ReactNode {
  const t = useMessages(finishMessages);
  const workspace = useWorkspace();
  const { state, answer, standing, doubts, optional } = workspace;
  const { counts } = useMessages(answerMessages);
  const isApproved = standing.state === 'public';
  // The website tells its readers that a person has checked a reviewed document, so open doubts need a deliberate tick.
  const [reviews, setReviews] = useState(doubts.size + optional === 0);
  const [opensNext, setOpensNext] = useState(true);
  const finish = (...publication: Step[]): void => {
    onClose();
    finishDocument(workspace, reviews ? ['review', ...publication] : publication, { opensNext });
  };
  return (
    <Dialog title={t.title} onClose={onClose}>
      <div className="stack finish">
        {state.status !== 'reviewed' && (
          <label>
            <input type="checkbox" checked={reviews} onChange={() => setReviews(!reviews)} /> {t.review}
            <small className="muted">
              {t.reviewHint} {doubts.size > 0 && t.doubts(doubtCount(doubts))}
            </small>
          </label>
        )}
        <label>
          <input type="checkbox" checked={opensNext} onChange={() => setOpensNext(!opensNext)} /> {t.next}
        </label>
        {isApproved ? (
          <p>{answer === 'already-public' ? counts : t.cleared}</p>
        ) : (
          <PublicationQuestion onClose={onClose} />
        )}
        <div className="row">
          {!isApproved && (
            <Button variant="primary" onClick={() => finish('clear')}>
              {t.yes}
            </Button>
          )}
          <Button variant={isApproved ? 'primary' : 'default'} onClick={() => finish()}>
            {isApproved ? t.finish : t.no}
          </Button>
        </div>
      </div>
    </Dialog>
  );
}

function PublicationQuestion({ onClose }: { onClose(): void }): ReactNode {
  const t = useMessages(finishMessages);
  const { effective: record, facts, cursor, setTab, setPreviewOpen } = useWorkspace();
  const { closures = [] } = record;
  const isWithheld = reasonToWithhold(record, closures) !== null;
  const withheld = unpublishedItems(record, closures).size;
  const personal = facts.filter((fact) => fact.kind === 'mask' && needsCheck(fact));
  const { data } = usePreview();
  const changes = changesIn(data);
  const publishing = useMessages(publishingMessages);
  const showPersonal = (): void => {
    onClose();
    setTab('check');
    cursor.selectFact(personal[0]);
  };
  return (
    <>
      <h3>{t.question}</h3>
      <p>
        {isWithheld ? t.withheldDocument : t.explanation} {!isWithheld && withheld > 0 && t.withheldItems(withheld)}
      </p>
      {changes.length > 0 && (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls
        <div className="public-preview changes" tabIndex={0}>
          <strong>{publishing.changes}</strong>
          <Paragraphs list={changes} />
        </div>
      )}
      {data?.remark && <Remark words={data.remark} />}
      {personal.length > 0 && (
        <p className="notice warning row spread">
          <span>
            {t.personalData(personal.length)} {personal.flatMap(({ text }) => text || []).join(' · ')}
          </span>
          <Button small onClick={showPersonal}>
            {t.show}
          </Button>
        </p>
      )}
      <p>
        <Button small onClick={() => setPreviewOpen(true)}>
          {t.preview}
        </Button>
      </p>
    </>
  );
}
