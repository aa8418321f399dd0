// Polls the status of the catalogue, shows it in the header, and refreshes the lists when it changes.
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import type { CatalogueStatus } from '#operations/archive/catalogue-status.ts';
import { Badge } from '../ui/badge.tsx';
import { api } from './api.ts';
import { useFormat } from './format.ts';
import { useMessages } from './language.tsx';
import { messages } from './messages.ts';
import { queryClient } from './query-client.ts';

const pollMilliseconds = { usual: 1_000, behind: 300 };
/** The revision that the lists show. */
let shownRevision: string | null = null;

/** `isBehind` lasts from a change until the lists that show it are requested. */
async function poll(): Promise<CatalogueStatus & { readonly isBehind: boolean }> {
  const status = await api<CatalogueStatus>('/v1/catalogue');
  const lists = { queryKey: ['catalogue'] };
  // A request in flight may predate the change. Cancelling it could starve a slow list, so the next poll tries again.
  if (status.revision !== shownRevision && queryClient.isFetching(lists) === 0) {
    shownRevision = status.revision;
    void queryClient.invalidateQueries(lists);
  }
  return { ...status, isBehind: status.updating || (shownRevision !== null && status.revision !== shownRevision) };
}

export function CatalogueMonitor(): ReactNode {
  const t = useMessages(messages);
  const format = useFormat();
  const { data, error } = useQuery({
    queryKey: ['catalogue-status'],
    queryFn: poll,
    refetchInterval: ({ state }) => (state.data?.isBehind ? pollMilliseconds.behind : pollMilliseconds.usual),
  });
  if (error)
    return (
      <Badge tone="danger" role="alert">
        {t.offline}
      </Badge>
    );
  if (data?.error)
    return (
      <Badge tone="warning" role="alert" title={data.error}>
        {t.stale}
      </Badge>
    );
  if (data?.upgradeDue && !data.progress && !data.isBehind)
    return (
      <Badge tone="warning" title={t.upgradeReason}>
        {t.upgradeDue}
      </Badge>
    );
  if (!data?.progress)
    return (
      data?.isBehind && (
        <Badge tone="info" role="status">
          {t.updating}
        </Badge>
      )
    );
  return (
    <Badge tone="info">
      {t.indexing} {format.percent(data.progress.done / data.progress.total)}
    </Badge>
  );
}
