// Sets or ends an office, removes a name that is not a person, and undoes the latest such edit.
import '../manage/manage.css';
import { type UseMutationResult, useMutation, useQueryClient } from '@tanstack/react-query';
import { type ComponentProps, type ReactNode, useState } from 'react';
import { useLocation } from 'wouter';
import type { RosterEditRequest, RosterState } from '#apps/server/catalogue/link-routes.ts';
import type { PersonDetails } from '#catalogue/browse/person.ts';
import { api } from '../frame/api.ts';
import { useCatalogue } from '../frame/catalogue.ts';
import { useMessages } from '../frame/language.tsx';
import { useCan } from '../frame/session.ts';
import { Button } from '../ui/button.tsx';
import { Dialog } from '../ui/dialog.tsx';
import { Failure } from '../ui/failure.tsx';
import { messages } from './messages.ts';

const url = '/v1/roster';

function useEdit(onSuccess?: () => void): UseMutationResult<RosterState, Error, RosterEditRequest> {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (body: RosterEditRequest) => api<RosterState>(url, { body }),
    onSuccess: () => onSuccess?.(),
    onSettled: () => client.invalidateQueries({ queryKey: ['catalogue'] }),
  });
}

export const UndoButton = (): ReactNode => useCan('review') && <LatestEdit />;

function LatestEdit(): ReactNode {
  const t = useMessages(messages);
  const latest = useCatalogue<RosterState>(url).data?.latest;
  const { mutate, error, isPending } = useEdit();
  if (!latest || latest.action === 'undo') return null;
  return (
    <>
      <Failure error={error} />
      <Button disabled={isPending} onClick={() => mutate({ action: 'undo', number: latest.number })}>
        {t.undo[latest.action]}
      </Button>
    </>
  );
}

export function PersonActions({ id: person, ambiguous }: PersonDetails): ReactNode {
  const t = useMessages(messages);
  const [, navigate] = useLocation();
  const { mutate, error, isPending } = useEdit(() => navigate('/people'));
  if (!useCan('review')) return null;
  return (
    <>
      <Failure error={error} />
      {!ambiguous && (
        <EditButton
          label={t.setOffice}
          title={t.setOffice}
          requestOf={({ office = '', ...days }) => ({ action: 'set-office', person, office, ...days })}
        >
          <Field label={t.office} name="office" required />
          <Field label={t.firstDay} name="from" type="date" />
          <Field label={t.lastDay} name="to" type="date" />
          <p className="muted">{t.setHelp}</p>
        </EditButton>
      )}
      <Button disabled={isPending} onClick={() => mutate({ action: 'remove', person })}>
        {t.notPerson}
      </Button>
    </>
  );
}

interface EndProps {
  readonly held: PersonDetails['offices'][number];
  readonly label: string;
}

export function EndButton({ held: { person, key, lastDate }, label }: EndProps): ReactNode {
  const t = useMessages(messages);
  const requestOf = ({ to }: Values): RosterEditRequest => ({
    action: 'end-office',
    person,
    office: key,
    to: to ?? null,
  });
  return (
    useCan('review') && (
      <EditButton label={t.end} title={t.endOffice(label)} requestOf={requestOf} withoutValues={t.never}>
        <Field label={t.lastDay} name="to" type="date" defaultValue={lastDate ?? ''} required />
      </EditButton>
    )
  );
}

function Field({ label, ...input }: { readonly label: string } & ComponentProps<'input'>): ReactNode {
  return (
    <label className="field">
      {label}
      <input {...input} />
    </label>
  );
}

/** The fields of a form that are filled in. */
type Values = { readonly office?: string; readonly from?: string; readonly to?: string };

interface EditProps {
  readonly label: string;
  readonly title: string;
  /** The label of a second button, which ignores the fields. */
  readonly withoutValues?: string;
  readonly children: ReactNode;
  requestOf(values: Values): RosterEditRequest;
}

function EditButton({ label, title, withoutValues, children, requestOf }: EditProps): ReactNode {
  const t = useMessages(messages);
  const [isOpen, setOpen] = useState(false);
  const { mutate, error, isPending } = useEdit(() => setOpen(false));
  return (
    <>
      <Button onClick={() => setOpen(true)}>{label}…</Button>
      {isOpen && (
        <Dialog title={title} onClose={() => setOpen(false)}>
          <form
            className="manage stack"
            onSubmit={(event) => {
              event.preventDefault();
              mutate(
                requestOf(Object.fromEntries([...new FormData(event.currentTarget)].filter(([, value]) => value))),
              );
            }}
          >
            {children}
            <div className="row">
              <Button type="submit" variant="primary" disabled={isPending}>
                {t.save}
              </Button>
              {withoutValues && (
                <Button disabled={isPending} onClick={() => mutate(requestOf({}))}>
                  {withoutValues}
                </Button>
              )}
            </div>
            <Failure error={error} />
          </form>
        </Dialog>
      )}
    </>
  );
}
