// Masks a name in the whole archive, and lists the names that are.
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Link } from 'wouter';
import type { ArchiveMask, ArchiveMaskUpdate, MaskRemoval } from '#schemas/edits/masks.ts';
import { api } from '../frame/api.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { Button } from '../ui/button.tsx';
import { Dialog } from '../ui/dialog.tsx';
import { Failure } from '../ui/failure.tsx';
import { archiveMaskMessages } from './messages/masks.ts';

export function ArchiveMasks({ name, onClose }: { readonly name: string; onClose(): void }): ReactNode {
  const t = useMessages(archiveMaskMessages);
  const client = useQueryClient();
  const format = useFormat();
  const [quote, setQuote] = useState(name);
  const [removing, setRemoving] = useState<string | null>(null);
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
  if (removing !== null)
    return (
      <RemovalDialog
        id={removing}
        onClose={() => setRemoving(null)}
        onConfirm={() => {
          setRemoving(null);
          mutate({ id: removing });
        }}
      />
    );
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
            <Button small disabled={isPending} aria-label={`${t.remove}: ${masked}`} onClick={() => setRemoving(id)}>
              {t.remove}
            </Button>
          </div>
        ))}
      </div>
    </Dialog>
  );
}

interface RemovalProps {
  readonly id: string;
  onConfirm(): void;
  onClose(): void;
}

function RemovalDialog({ id, onConfirm, onClose }: RemovalProps): ReactNode {
  const t = useMessages(archiveMaskMessages);
  const format = useFormat();
  const { data, error } = useQuery({
    queryKey: ['mask-removal', id],
    queryFn: () => api<MaskRemoval>(`/v1/masks/${id}`),
    gcTime: 0,
  });
  const lapsing = data?.meetings.filter(({ losesApproval }) => losesApproval) ?? [];
  return (
    <Dialog title={t.removalTitle} onClose={onClose}>
      <div className="manage stack">
        <Failure error={error} />
        {data && <p>{t.removal(data.mask.quote, data.meetings.length)}</p>}
        {lapsing.length > 0 && (
          <>
            <p>{t.lapsing}</p>
            <ul>
              {lapsing.map(({ id: meeting, name, date }) => (
                <li key={meeting}>{format.meeting(name, date)}</li>
              ))}
            </ul>
          </>
        )}
        <div className="row">
          <Button onClick={onClose}>{t.keep}</Button>
          <Button variant="primary" disabled={!data} onClick={onConfirm}>
            {t.confirmRemoval}
          </Button>
        </div>
      </div>
    </Dialog>
  );
}
