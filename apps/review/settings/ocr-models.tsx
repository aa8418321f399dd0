// Shows whether the OCR models are installed, with a button that downloads them.

import { type UseQueryResult, useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import type { OcrModels } from '#apps/server/routes/ocr-models.ts';
import { api } from '../frame/api.ts';
import { useMessages } from '../frame/language.tsx';
import { useCan } from '../frame/session.ts';
import { Button } from '../ui/button.tsx';
import { Failure } from '../ui/failure.tsx';
import { QueryState } from '../ui/states.tsx';
import { messages } from './messages.ts';

const [url, queryKey] = ['/v1/ocr-models', ['ocr-models']];
const pollMilliseconds = { download: 500, offer: 1500 };
const megabytes = (bytes: number): number => Math.round(bytes / 1e6);

/** Needs the scope `review`. While files are being read, one of them may turn out to be a scan. */
export function useOcrModels(isImporting = false): UseQueryResult<OcrModels> {
  return useQuery({
    queryKey,
    queryFn: ({ signal }) => api<OcrModels>(url, { signal }),
    refetchInterval: ({ state: { data } }) => {
      if (data?.status === 'downloading') return pollMilliseconds.download;
      return data?.status === 'missing' && (isImporting || data.scansAreWaiting === true) && pollMilliseconds.offer;
    },
  });
}

export function OcrModelsDownload(): ReactNode {
  return <QueryState query={useOcrModels()}>{(models) => <Download models={models} />}</QueryState>;
}

function Download({ models: { status, bytes, totalBytes, problem } }: { readonly models: OcrModels }): ReactNode {
  const t = useMessages(messages);
  const canDownload = useCan('admin');
  const client = useQueryClient();
  const start = useMutation({
    mutationFn: () => api<OcrModels>(url, { method: 'POST' }),
    onSuccess: (models) => client.setQueryData(queryKey, models),
  });
  const failure = start.error ?? (problem ? new Error(problem) : null);
  const progress = t.downloading(megabytes(bytes), megabytes(totalBytes));
  return (
    <div>
      <p role="status">
        {status === 'installed' ? t.installed : status === 'missing' && !canDownload && t.askOperator}
      </p>
      {status === 'downloading' && (
        <label>
          {progress} <progress value={bytes} max={totalBytes} />
        </label>
      )}
      {status === 'missing' && canDownload && (
        <Button variant="primary" disabled={start.isPending} onClick={() => start.mutate()}>
          {t.download(megabytes(totalBytes))}
        </Button>
      )}
      {status === 'missing' && <Failure error={failure} title={t.failed} />}
    </div>
  );
}
