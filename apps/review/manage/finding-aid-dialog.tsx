// Shows what a dropped finding aid would change, and applies it.
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useId, useState } from 'react';
import type { MetadataUpdate } from '#pipeline/jobs/review/metadata.ts';
import { isFinished, useUploads } from '../archive/upload/upload-queue.ts';
import { api } from '../frame/api.ts';
import { useMessages } from '../frame/language.tsx';
import { Button } from '../ui/button.tsx';
import { Dialog } from '../ui/dialog.tsx';
import { Failure } from '../ui/failure.tsx';
import { useTerm } from '../ui/term.tsx';
import { messages } from './messages.ts';

export function FindingAidDialog({ sheet, onClose }: { readonly sheet: File; onClose(): void }): ReactNode {
  const { findingAid: t, cancel } = useMessages(messages);
  const client = useQueryClient();
  const [dateOrder, setDateOrder] = useState('');
  const send = (dryRun: boolean): Promise<MetadataUpdate> => {
    const body = new FormData();
    if (dateOrder) body.append('dateOrder', dateOrder);
    body.append('metadata', sheet);
    return api(`/v1/metadata?dryRun=${dryRun}`, { body });
  };
  const applied = useMutation({ mutationFn: () => send(false), onSettled: () => void client.invalidateQueries() });
  // Its rows may describe files that were dropped with it.
  const waiting = useUploads().filter((upload) => !isFinished(upload)).length;
  const preview = useQuery({
    queryKey: ['finding-aid', useId(), dateOrder, waiting],
    queryFn: () => send(true),
    enabled: waiting === 0 && applied.isIdle,
    gcTime: 0,
  });
  const update = applied.data ?? preview.data;
  const summary = update && (applied.data ? t.applied : t.preview)(update.changed.length, update.matched);
  return (
    <Dialog wide title={t.title(sheet.name)} onClose={onClose}>
      <div className="manage stack">
        <p role="status">{waiting > 0 ? t.waiting : applied.isPending || preview.isPending ? t.working : summary}</p>
        {update && <Changes update={update} />}
        {applied.isIdle && (dateOrder || !!update?.warnings.length) && (
          <label className="field">
            {t.dateOrder}
            <select value={dateOrder} onChange={({ target }) => setDateOrder(target.value)}>
              {Object.entries(t.dateOrders).map(([order, label]) => (
                <option key={order} value={order}>
                  {label}
                </option>
              ))}
            </select>
          </label>
        )}
        <Failure error={applied.error ?? preview.error} />
        <div className="row">
          {!applied.data && (
            <Button variant="primary" disabled={!update?.matched || applied.isPending} onClick={() => applied.mutate()}>
              {t.apply}
            </Button>
          )}
          <Button onClick={onClose}>{applied.isIdle ? cancel : t.done}</Button>
        </div>
      </div>
    </Dialog>
  );
}

function Changes({ update }: { readonly update: MetadataUpdate }): ReactNode {
  const t = useMessages(messages).findingAid;
  const term = useTerm();
  const { changed, restricted, freeColumns, failed, warnings } = update;
  const problems = [...failed.map(({ path, message }) => `${path}: ${message}`), ...warnings];
  const lifted = changed.filter(({ liftsRestriction }) => liftsRestriction).map(({ path }) => path);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls
    <div className="finding-aid stack" tabIndex={0}>
      {lifted.length > 0 && <p className="notice danger">{t.lifted(lifted.join(', '))}</p>}
      {restricted > 0 && <p>{t.restricted(restricted)}</p>}
      {freeColumns.length > 0 && <p>{t.freeColumns(freeColumns.join(', '))}</p>}
      {problems.map((problem) => (
        <p key={problem} className="notice warning" lang="en">
          {problem}
        </p>
      ))}
      <ul className="plain-list">
        {changed.map(({ id, path, supplied: { organization, body, date, documentKind: kind, shelfMark, access } }) => (
          <li key={id}>
            <strong>{path}</strong>{' '}
            {[organization, body, date, kind && term('kind', kind), shelfMark, access].filter(Boolean).join(' · ')}
          </li>
        ))}
      </ul>
    </div>
  );
}
