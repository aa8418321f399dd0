// Says how many pages are poorly read, and offers the next step: the second OCR engine, and then a language model.

import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useEffect, useRef } from 'react';
import { api } from '#apps/review/frame/api.ts';
import { useMessages } from '#apps/review/frame/language.tsx';
import { OcrModelsDownload, useOcrModels } from '#apps/review/settings/ocr-models.tsx';
import { ProgressBar, pollInterval } from '#apps/review/teach/progress.tsx';
import { Button } from '#apps/review/ui/button.tsx';
import { Failure } from '#apps/review/ui/failure.tsx';
import type { PoorPages, Rereading } from '#apps/server/routes/poor-pages.ts';
import { poorPageMessages } from './messages.ts';

const [url, runKey] = ['/v1/poor-pages/rereading', ['rereading']];

interface NoticeProps extends PoorPages {
  /** The meeting whose pages are counted. Omitted for the whole archive. */
  readonly document?: string;
  /** Omitted if no model may be used. */
  readonly onModel?: (() => void) | undefined;
  /** Called when a run has ended. */
  readonly onRead?: () => void;
}

/** The pages are counted again when `documents` changes. */
export function ArchivePoorPages({
  documents,
  onModel,
}: { readonly documents: number } & Pick<NoticeProps, 'onModel'>): ReactNode {
  const { data } = useQuery({
    queryKey: ['poor-pages', documents],
    queryFn: ({ signal }) => api<PoorPages>('/v1/poor-pages', { signal }),
  });
  return data && data.poorPages > 0 && <PoorPagesNotice {...data} onModel={onModel} />;
}

/** Needs the scope `review`. */
export function PoorPagesNotice({ poorPages, stillPoorPages, document, onModel, onRead }: NoticeProps): ReactNode {
  const t = useMessages(poorPageMessages);
  const client = useQueryClient();
  const models = useOcrModels().data;
  const run = useQuery({
    queryKey: runKey,
    queryFn: ({ signal }) => api<Rereading>(url, { signal }),
    refetchInterval: ({ state }) => !!state.data?.isRunning && pollInterval,
  }).data;
  const { mutate, error, isPending } = useMutation({
    mutationFn: (method: 'POST' | 'DELETE') =>
      api<Rereading>(url, { method, ...(method === 'POST' && { body: { document } }) }),
    onSuccess: (status) => client.setQueryData(runKey, status),
  });
  const wasRunning = useRef(false);
  useEffect(() => {
    if (wasRunning.current && !run?.isRunning) {
      for (const key of ['poor-pages', 'catalogue']) void client.invalidateQueries({ queryKey: [key] });
      onRead?.();
    }
    wasRunning.current = run?.isRunning ?? false;
  });
  if (run?.isRunning)
    return (
      <div className="stack">
        <ProgressBar label={t.reading} progress={run} />
        <div className="row">
          <Button small onClick={() => mutate('DELETE')}>
            {t.stop}
          </Button>
        </div>
      </div>
    );
  const fresh = poorPages - stillPoorPages;
  const isInstalled = models?.status === 'installed';
  const problems = run?.problems?.slice(0, 3).join(' ');
  return (
    <>
      {fresh > 0 && models && (
        <div className="notice warning row spread">
          <p>
            {t.poor(fresh)} {isInstalled ? t.keeps : t.needsModels}
          </p>
          {isInstalled ? (
            <Button small variant="primary" disabled={isPending} onClick={() => mutate('POST')}>
              {t.reread}
            </Button>
          ) : (
            <OcrModelsDownload />
          )}
        </div>
      )}
      {fresh > 0 && <Failure error={error ?? (problems ? new Error(problems) : null)} title={t.failed} />}
      {stillPoorPages > 0 && (
        <div className="notice info row spread">
          <p>{t.stillPoor(stillPoorPages)}</p>
          {onModel && (
            <Button small onClick={onModel}>
              {t.useModel}
            </Button>
          )}
        </div>
      )}
    </>
  );
}
