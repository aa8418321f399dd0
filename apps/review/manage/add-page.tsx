// The first step of Manage: adding files, and saying whether they are already public.
import '../archive/archive.css';
import './manage.css';
import type { ReactNode } from 'react';
import type { Overview } from '#catalogue/browse/overview.ts';
import { FailuresButton } from '../archive/failures-dialog.tsx';
import { messages as archiveMessages } from '../archive/messages.ts';
import { ModelTools } from '../archive/model/tools.tsx';
import { ModelsOffer } from '../archive/upload/models-offer.tsx';
import { UploadForm } from '../archive/upload/upload-form.tsx';
import { UploadList } from '../archive/upload/upload-list.tsx';
import { useCatalogue } from '../frame/catalogue.ts';
import { useMessages } from '../frame/language.tsx';
import { useCan } from '../frame/session.ts';
import { useTitle } from '../frame/title.ts';
import { ArchiveAnswers } from '../publication/archive-answers.tsx';
import { UploadQuestion } from '../publication/upload-question.tsx';
import { Sources } from '../sources/sources.tsx';
import { Badge } from '../ui/badge.tsx';
import { messages } from './messages.ts';

export function AddPage(): ReactNode {
  const { add } = useMessages(messages);
  const t = useMessages(archiveMessages);
  const [canUpload, canReview, isAdmin] = [useCan('write'), useCan('review'), useCan('admin')];
  const { data: overview } = useCatalogue<Overview>('/v1/overview');
  const { documents = 0, waiting = 0, failed = 0 } = overview ?? {};
  useTitle(add);
  return (
    <div className="page stack">
      <div className="row archive-title">
        <h1>{add}</h1>
        {overview && <span className="muted">{documents > 0 ? t.documentCount(documents) : t.empty}</span>}
        {waiting > 0 && <Badge tone="info">{t.waitingCount(waiting)}</Badge>}
        <FailuresButton failed={failed} />
      </div>
      {canUpload && <UploadForm />}
      <ModelsOffer />
      <UploadList />
      {canReview && <UploadQuestion />}
      {isAdmin && <Sources />}
      <ArchiveAnswers />
      <ModelTools overview={overview} />
    </div>
  );
}
