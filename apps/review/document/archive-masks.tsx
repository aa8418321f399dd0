// Masks a name in the whole archive, and lists the names that are.
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Link } from 'wouter';
import type { ArchiveMask, ArchiveMaskUpdate } from '../../../schemas/edits/masks.ts';
import { api } from '../frame/api.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { Failure } from '../manage/notices.tsx';
import { Button } from '../ui/button.tsx';
import { Dialog } from '../ui/dialog.tsx';
import { archiveMaskMessages } from './messages/masks.ts';

export function ArchiveMasks({ name, onClose }: { readonly name: string; onClose(): void }): ReactNode {
  const t = useMessages(archiveMaskMessages);
  const client = useQueryClient();
  const format = useFormat();
  const [quote, setQuote] = useState(name);
  const list = useQuery({ queryKey: ['archive-masks'], queryFn: () => api<{ masks: ArchiveMask[] }>('/v1/masks') });
  const { mutate, data, variables, error, isPending } = useMutation({
    mutationFn: (change: { quote: string } | { id: string }) =>
      'id' in change
        ? api<ArchiveMaskUpdate>(`/v1/masks/${change.id}`, { method: 'DELETE' })
        : api<ArchiveMaskUpdate>('/v1/masks', { body: change }),
    onSettled: () =>
      Promise.all(
        ['archive-masks', 'document', 'catalogue', 'prompts'].map((key) =>
          client.invalidateQueries({ queryKey: [key] }),
        ),
      ),
  });
  return (
    <Dialog title={t.title} onClose={onClose}>
      <div className="manage stack">
        <p>{t.intro}</p>
        <form
          className="row"
          onSubmit={(event) => {
            event.preventDefault();
            mutate({ quote });
          }}
        >
          <input aria-label={t.name} required value={quote} onChange={({ target }) => setQuote(target.value)} />
          <Button type="submit" variant="primary" disabled={isPending}>
            {t.add}
          </Button>
        </form>
        <Failure error={error ?? list.error} />
        <div role="status">
          {isPending && t.working}
          {data?.failed.map(({ id, message }) => (
            <p key={id} className="notice danger">
              {t.failed(id.slice(0, 12))} {message}
            </p>
          ))}
          {data && 'quote' in variables && <p>{t.added(data.documents.length)}</p>}
          {data?.documents.map(({ id, name: file, date, places, doubts }) => (
            <div key={id}>
              <Link href={`/documents/${id}`} onClick={onClose}>
                {format.meeting(file, date)}
              </Link>{' '}
              <small className="muted">{t.found(places, doubts)}</small>
            </div>
          ))}
        </div>
        {list.data?.masks.map(({ id, quote: masked, applied }) => (
          <div key={id} className="row">
            <span>
              {masked} {!applied && <small className="muted">{t.unfinished}</small>}
            </span>
            <Button small disabled={isPending} aria-label={`${t.remove}: ${masked}`} onClick={() => mutate({ id })}>
              {t.remove}
            </Button>
          </div>
        ))}
      </div>
    </Dialog>
  );
}
