// Merges or renames people, or merges payees, and undoes the latest such edit.
import './manage.css';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useRef, useState } from 'react';
import type { LinkEditRequest, LinkState } from '#apps/server/catalogue/link-routes.ts';
import { api } from '../frame/api.ts';
import { useCatalogue } from '../frame/catalogue.ts';
import { useMessages } from '../frame/language.tsx';
import { useCan } from '../frame/session.ts';
import { Button } from '../ui/button.tsx';
import { Dialog } from '../ui/dialog.tsx';
import { Failure } from '../ui/failure.tsx';
import { FilterField } from '../ui/filter-field.tsx';
import { type Candidate, type CandidatesProps, PeopleCandidates } from './candidates.tsx';
import { messages } from './messages.ts';

interface MergeProps {
  /** What is merged instead of people. It cannot be renamed. */
  readonly other?:
    | (Readonly<Record<'url' | 'title' | 'help', string>> & { Candidates(props: CandidatesProps): ReactNode })
    | undefined;
}

export function MergeButton({ other }: MergeProps): ReactNode {
  const t = { ...useMessages(messages).merge, ...other };
  const [isOpen, setOpen] = useState(false);
  if (!useCan('review')) return null;
  return (
    <>
      <Button onClick={() => setOpen(true)}>{t.title}…</Button>
      {isOpen && (
        <Dialog wide title={t.title} onClose={() => setOpen(false)}>
          <MergeForm other={other} />
        </Dialog>
      )}
    </>
  );
}

function MergeForm({ other }: MergeProps): ReactNode {
  const t = { ...useMessages(messages).merge, ...other };
  const client = useQueryClient();
  const form = useRef<HTMLFormElement>(null);
  const [filter, setFilter] = useState('');
  const [chosen, setChosen] = useState<readonly Candidate[]>([]);
  const [name, setName] = useState('');
  const { url, Candidates } = other ?? { url: '/v1/links/person', Candidates: PeopleCandidates };
  const latest = useCatalogue<LinkState>(url).data?.latest;
  const { mutate, error, isPending, isSuccess, variables, reset } = useMutation({
    mutationFn: (body: LinkEditRequest) => api<LinkState>(url, { body }),
    onSuccess() {
      setChosen([]);
      setName('');
      // The button that had the focus is disabled now.
      form.current?.querySelector('input')?.focus();
    },
    onSettled: () => client.invalidateQueries({ queryKey: ['catalogue'] }),
  });
  const request = requestFor(chosen, name.trim());
  const choice = (candidate: Candidate): ReactNode => {
    const others = chosen.filter(({ id }) => id !== candidate.id);
    const isChosen = others.length < chosen.length;
    const toggle = (): void => {
      reset();
      setChosen(isChosen ? others : [...chosen, candidate]);
    };
    return (
      <label key={candidate.id} className="check">
        <input type="checkbox" checked={isChosen} onChange={toggle} />
        <span>
          {candidate.name} <small className="muted">{candidate.detail}</small>
        </span>
      </label>
    );
  };
  return (
    <div className="manage stack">
      <p className="muted">{t.help}</p>
      <div className="manage-columns">
        {/* A form of its own, so that Enter in the filter merges nothing. */}
        <form ref={form} className="stack" onSubmit={(event) => event.preventDefault()}>
          <FilterField label={t.filter} value={filter} onChange={setFilter} />
          <div className="merge-candidates">
            <Candidates filter={filter}>
              {(found) => (found.length > 0 ? found.map(choice) : <p className="muted">{t.nothing}</p>)}
            </Candidates>
          </div>
        </form>
        <form
          className="stack"
          onSubmit={(event) => {
            event.preventDefault();
            if (request) mutate(request);
          }}
        >
          <fieldset>
            <legend>{t.chosen(chosen.length)}</legend>
            {chosen.map(choice)}
          </fieldset>
          {!other && (
            <label className="field">
              {t.name}
              <input value={name} placeholder={chosen[0]?.name} onChange={({ target }) => setName(target.value)} />
            </label>
          )}
          <div className="row">
            <Button type="submit" variant="primary" disabled={!request || isPending}>
              {request?.action === 'rename' ? t.rename : t.merge}
            </Button>
            {latest && latest.action !== 'undo' && (
              <Button disabled={isPending} onClick={() => mutate({ action: 'undo', number: latest.number })}>
                {t.undo[latest.action]}
              </Button>
            )}
          </div>
          <div role="status">{isSuccess && <p className="notice success">{t.done[variables.action]}</p>}</div>
          <Failure error={error} />
        </form>
      </div>
    </div>
  );
}

/** Null until there is something to do. */
function requestFor(chosen: readonly Candidate[], name: string): LinkEditRequest | null {
  const targets = chosen.map(({ id }) => id);
  if (targets.length > 1) return { action: 'merge', targets, ...(name && { name }) };
  return targets.length === 1 && name ? { action: 'rename', targets, name } : null;
}
