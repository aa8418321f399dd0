// The button and dialog that send a document to the language model. Shown only if the server has one.
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import type { AssistResult, ConfiguredModel } from '../../../schemas/model.ts';
import { api } from '../frame/api.ts';
import { useMessages } from '../frame/language.tsx';
import { Button } from '../ui/button.tsx';
import { Dialog } from '../ui/dialog.tsx';
import { modelMessages } from './messages/model.ts';
import { documentKey } from './queries.ts';
import { useWorkspace } from './workspace.ts';

export function AskModel(): ReactNode {
  const t = useMessages(modelMessages);
  const client = useQueryClient();
  const { id, extraction } = useWorkspace().record;
  const [isOpen, setOpen] = useState(false);
  const model = useQuery({ queryKey: ['model'], queryFn: () => api<ConfiguredModel>('/v1/model') }).data?.model;
  const { mutate, reset, isPending, data, error } = useMutation({
    mutationFn: (method: 'POST' | 'DELETE') => api<AssistResult>(`/v1/documents/${id}/assist`, { method }),
    // A failure changes the record too: it adds an issue.
    async onSettled() {
      void client.invalidateQueries({ queryKey: ['catalogue'] });
      await client.refetchQueries({ queryKey: documentKey(id) });
    },
  });
  if (!model) return null;
  const close = (): void => {
    setOpen(false);
    if (!isPending) reset();
  };
  const status = error ? 'failed' : isPending ? 'waiting' : data?.status;
  const isUnused = status === 'failed' || status === 'rejected' || status === 'withheld';
  return (
    <>
      <Button onClick={() => setOpen(true)}>{isPending ? t.busy : t.ask}</Button>
      {isOpen && (
        <Dialog title={t.ask} onClose={close}>
          <div className="stack">
            <p>{t.destination(model.name, model.host)}</p>
            <p className={model.sendConfidential ? 'notice warning' : 'muted'}>
              {model.sendConfidential ? t.sendsAll : t.withholds}
            </p>
            <div role="status">
              {status && (
                <p className={isUnused ? 'notice warning' : 'notice success'}>
                  {t.statuses[status]} <span lang="en">{error?.message ?? data?.message}</span>
                </p>
              )}
            </div>
            <div className="row">
              <Button variant="primary" aria-disabled={isPending} onClick={() => isPending || mutate('POST')}>
                {t.send}
              </Button>
              {extraction.model && (
                <Button aria-disabled={isPending} onClick={() => isPending || mutate('DELETE')}>
                  {t.revert}
                </Button>
              )}
            </div>
          </div>
        </Dialog>
      )}
    </>
  );
}
