// Shows the exact text that a run would send of one of its meetings.
import { useQuery } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { api } from '#apps/review/frame/api.ts';
import { useCatalogue } from '#apps/review/frame/catalogue.ts';
import { useFormat } from '#apps/review/frame/format.ts';
import { useMessages } from '#apps/review/frame/language.tsx';
import { QueryState } from '#apps/review/ui/states.tsx';
import type { OutgoingText, RunDocuments, RunStatus } from '#operations/services/model/schemas.ts';
import { messages } from './messages.ts';

export function Outgoing({ run }: { readonly run: RunStatus }): ReactNode {
  const t = useMessages(messages);
  const format = useFormat();
  const [id, setId] = useState('');
  const documents = useCatalogue<RunDocuments>(`/v1/model/runs/${run.id}`).data?.documents ?? [];
  return (
    <>
      <select aria-label={t.preview} value={id} onChange={({ target }) => setId(target.value)}>
        <option value="">{t.preview}…</option>
        {documents.map((row) => (
          <option key={row.id} value={row.id}>
            {row.date ? `${format.date(row.date)} · ${row.body ?? row.name}` : row.name}
          </option>
        ))}
      </select>
      {documents.length > 0 && documents.length < run.estimate.documents && (
        <p className="muted">{t.firstOnly(documents.length)}</p>
      )}
      {id && <OutgoingTexts id={id} />}
    </>
  );
}

/** Folded away until it is asked for. */
export function OutgoingDocument({ id }: { readonly id: string }): ReactNode {
  const t = useMessages(messages);
  const [isOpen, setOpen] = useState(false);
  return (
    <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{t.preview}</summary>
      {isOpen && <OutgoingTexts id={id} />}
    </details>
  );
}

function OutgoingTexts({ id }: { readonly id: string }): ReactNode {
  const t = useMessages(messages);
  const text = useQuery({
    queryKey: ['catalogue', 'outgoing', id],
    queryFn: () => api<OutgoingText>(`/v1/documents/${id}/assist`),
    gcTime: 0,
  });
  return (
    <QueryState query={text}>
      {({ texts }) => (
        <textarea className="model-text" aria-label={t.text} readOnly rows={9} value={texts.join('\n\n') || t.stored} />
      )}
    </QueryState>
  );
}
