// The offers to read the archive better: with a language model, and poor pages with the OCR models.
import { type ReactNode, useState } from 'react';
import { useCan } from '#apps/review/frame/session.ts';
import type { Overview } from '#catalogue/browse/overview.ts';
import { ArchivePoorPages } from '../poor-pages/notice.tsx';
import { ModelNotice } from './notice.tsx';
import { ModelRunButton } from './run-dialog.tsx';

interface Props {
  readonly overview: Overview | undefined;
  /** Of the document list. */
  readonly filters?: Readonly<Record<string, string>>;
}

export function ModelTools({ overview, filters = {} }: Props): ReactNode {
  const [isOpen, setOpen] = useState(false);
  if (!useCan('review') || overview === undefined) return null;
  const { documents, failed, waiting } = overview;
  const hasFiles = documents + failed > 0;
  return (
    <>
      <ModelNotice hasFiles={hasFiles} onOpen={() => setOpen(true)} />
      {documents > 0 && waiting === 0 && <ArchivePoorPages documents={documents} onModel={() => setOpen(true)} />}
      {hasFiles && (
        <div>
          <ModelRunButton filters={filters} isOpen={isOpen} setOpen={setOpen} />
        </div>
      )}
    </>
  );
}
