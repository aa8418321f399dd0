// Offers the OCR models while uploaded scans wait to be read.
import { useMutation } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { api } from '#apps/review/frame/api.ts';
import { useMessages } from '#apps/review/frame/language.tsx';
import { useCan } from '#apps/review/frame/session.ts';
import { messages } from '#apps/review/settings/messages.ts';
import { OcrModelsDownload, useOcrModels } from '#apps/review/settings/ocr-models.tsx';
import { Button } from '#apps/review/ui/button.tsx';
import { isFinished, useUploads } from './upload-queue.ts';

export function ModelsOffer(): ReactNode {
  return useCan('admin') && <Offer />;
}

function Offer(): ReactNode {
  const t = useMessages(messages);
  const { data, refetch } = useOcrModels(!useUploads().every(isFinished));
  const decline = useMutation({
    mutationFn: () => api('/v1/ocr-models/offer', { method: 'DELETE' }),
    onSettled: () => refetch(),
  });
  if (!data?.scansAreWaiting) return null;
  return (
    <section className="card stack" aria-label={t.ocr}>
      <p role="alert">
        <strong>{t.scansWait}</strong> {t.ocrHelp}
      </p>
      <OcrModelsDownload />
      <div>
        <Button disabled={decline.isPending} onClick={() => decline.mutate()}>
          {t.decline}
        </Button>
      </div>
    </section>
  );
}
