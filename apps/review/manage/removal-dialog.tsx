// Shows what removing a document erases, and erases it after a confirmation.
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { useLocation } from 'wouter';
import type { Removal } from '#apps/server/routes/removal.ts';
import type { MeetingDates } from '#catalogue/browse/documents.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { api } from '../frame/api.ts';
import { useCatalogue } from '../frame/catalogue.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { Button } from '../ui/button.tsx';
import { Dialog } from '../ui/dialog.tsx';
import { Failure } from '../ui/failure.tsx';
import { QueryState } from '../ui/states.tsx';
import { messages } from './messages.ts';
import { OtherVersions } from './notices.tsx';

interface RemovalProps {
  readonly record: MinutesRecord;
  onClose(): void;
}

export function RemovalDialog({ record, onClose }: RemovalProps): ReactNode {
  const t = useMessages(messages).removal;
  const query = useQuery({
    queryKey: ['removal', record.id],
    queryFn: () => api<Removal>(`/v1/documents/${record.id}?dryRun=true`, { method: 'DELETE' }),
    // The confirmation must be about the plan that the user has read.
    staleTime: Infinity,
    gcTime: 0,
  });
  return (
    <Dialog title={t.title(record.file.path ?? record.file.name)} onClose={onClose}>
      <QueryState query={query}>{(plan) => <Confirmation plan={plan} record={record} onClose={onClose} />}</QueryState>
    </Dialog>
  );
}

/** A volume may have hundreds. */
const maxDates = 24;

function Dates({ file }: { readonly file: string }): ReactNode {
  const format = useFormat();
  const dates = Object.values(useCatalogue<MeetingDates>('/v1/meeting-dates', { file }).data?.dates ?? {});
  const known = dates.filter((date) => date !== null).sort();
  const shown = known.length > maxDates ? [...known.slice(0, maxDates - 1), '…', ...known.slice(-1)] : known;
  return <div className="muted">{shown.map(format.date).join(', ')}</div>;
}

function Confirmation({ plan, record, onClose }: RemovalProps & { readonly plan: Removal }): ReactNode {
  const { removal: t, cancel } = useMessages(messages);
  const client = useQueryClient();
  const [, navigate] = useLocation();
  const [wholeFile, setWholeFile] = useState(false);
  const [keepProfiles, setKeepProfiles] = useState(false);
  const { mutate, error, isPending } = useMutation({
    mutationFn: () =>
      api(`/v1/documents/${record.id}?wholeFile=${wholeFile}&keepProfiles=${keepProfiles}`, { method: 'DELETE' }),
    onSuccess() {
      // Cached lists would show the erased text until they are fetched again.
      client.removeQueries({ type: 'inactive' });
      navigate('/', { replace: true });
    },
  });
  const meetings = plan.documents.length;
  const profiles = [...new Set(plan.profiles.map(({ name }) => name))];
  return (
    <div className="manage stack">
      <p>{t.intro}</p>
      <ul>
        <li>{t.file(record.file.pageCount)}</li>
        <li>
          {t.meetings(meetings)}
          {meetings > 1 && <Dates file={plan.file} />}
        </li>
        <li>{t.inputs}</li>
        {!keepProfiles && profiles.map((name) => <li key={name}>{t.profile(name)}</li>)}
      </ul>
      <OtherVersions file={plan.file} change="removal" />
      {plan.catalogueCopies && <p className="notice warning">{t.copies(plan.catalogueCopies.join(', '))}</p>}
      {profiles.length > 0 && (
        <label className="check">
          <input type="checkbox" checked={keepProfiles} onChange={() => setKeepProfiles(!keepProfiles)} />
          {t.keepProfiles}
        </label>
      )}
      {meetings > 1 && (
        <label className="check">
          <input type="checkbox" checked={wholeFile} onChange={() => setWholeFile(!wholeFile)} />
          <strong>{t.wholeFile(meetings)}</strong>
        </label>
      )}
      <Failure error={error} />
      <div className="row">
        <Button autoFocus onClick={onClose}>
          {cancel}
        </Button>
        <Button variant="danger" disabled={isPending || (meetings > 1 && !wholeFile)} onClick={() => mutate()}>
          {isPending ? t.erasing : t.erase}
        </Button>
      </div>
    </div>
  );
}
