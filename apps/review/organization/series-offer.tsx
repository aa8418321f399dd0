import { type ReactNode, useState } from 'react';
import type { MinutesRecord } from '#schemas/record.ts';
import { useMessages } from '../frame/language.tsx';
import { Button } from '../ui/button.tsx';
import { Failure } from '../ui/failure.tsx';
import { organizationMessages } from './messages.ts';
import { useOrganizationEdit, useSeries } from './requests.ts';

export function SeriesOffer({ record: { id, meeting } }: { readonly record: MinutesRecord }): ReactNode {
  const [before] = useState(meeting.body);
  const data = useSeries(id);
  const { body } = meeting;
  return (
    <div className="look-alike-notices" aria-live="polite">
      {body !== null && body !== before && !!data?.documents.length && (
        <Offer key={body} body={body} documents={[id, ...data.documents]} />
      )}
    </div>
  );
}

function Offer({ body, documents }: { readonly body: string; readonly documents: string[] }): ReactNode {
  const t = useMessages(organizationMessages);
  const { mutate, data, variables, error, isPending } = useOrganizationEdit();
  const [isDeclined, setDeclined] = useState(false);
  if (isDeclined) return null;
  const filed = variables?.action === 'file' && data?.latest;
  const toggle = (): void => {
    if (!isPending) mutate(filed ? { action: 'undo', number: filed.number } : { action: 'file', documents, body });
  };
  return (
    <>
      <div className={`notice series-offer ${filed ? 'success' : 'offer'}`}>
        <p>{filed ? t.filed(body) : t.series(documents.length - 1, body)}</p>
        <Button small variant={filed ? 'default' : 'primary'} aria-disabled={isPending} onClick={toggle}>
          {filed ? t.undo : t.wholeSeries}
        </Button>
        {!filed && (
          <Button small onClick={() => setDeclined(true)}>
            {t.onlyThis}
          </Button>
        )}
      </div>
      <Failure error={error} />
    </>
  );
}
