// The step of Manage that asks whose minutes the archive holds. Afterwards it shows the answer, which can be changed.
import './organization.css';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import type { LinkState } from '#apps/server/catalogue/link-routes.ts';
import type { ProposalList } from '#apps/server/catalogue/organization-routes.ts';
import { api } from '../frame/api.ts';
import { useCatalogue } from '../frame/catalogue.ts';
import { useMessages } from '../frame/language.tsx';
import { useTitle } from '../frame/title.ts';
import { messages as manageMessages } from '../manage/messages.ts';
import { Button } from '../ui/button.tsx';
import { Failure } from '../ui/failure.tsx';
import { QueryState } from '../ui/states.tsx';
import { AnswerForm } from './answer-form.tsx';
import { organizationMessages } from './messages.ts';
import { useOrganizationEdit } from './requests.ts';

export function NamePage(): ReactNode {
  const t = useMessages(organizationMessages);
  useTitle(t.question);
  return (
    <div className="page stack organization">
      <h1>{t.question}</h1>
      <p className="muted">{t.help}</p>
      <QueryState query={useCatalogue<ProposalList>('/v1/organizations')}>
        {(list) => <Proposals list={list} />}
      </QueryState>
      <UndoBodyEdit />
    </div>
  );
}

function Proposals({ list }: { readonly list: ProposalList }): ReactNode {
  const t = useMessages(organizationMessages);
  const edit = useOrganizationEdit();
  const [chosenId, setChosenId] = useState<string>();
  const { proposals } = list;
  const main = proposals.find(({ id }) => id === chosenId) ?? proposals[0];
  if (main === undefined) return <p className="state">{t.nothing}</p>;
  const next = main.confirmed && proposals.find(({ confirmed }) => !confirmed);
  const bodies = new Set([...main.bodies.map(({ name }) => name), main.body].filter(Boolean));
  const summary = [main.organization ?? t.unnamed, [...bodies].join(', '), main.currency].filter(Boolean).join(' · ');
  // The form starts again when an answer or an import has changed what it shows.
  const key = [
    list.latest?.number,
    summary,
    main.id,
    ...proposals.flatMap((each) => [each, ...each.bodies].map(({ id }) => id)),
  ];
  return (
    <div className="card stack">
      {proposals.filter((each) => each.named || each === main).length > 1 && (
        <label className="field">
          {t.choose}
          <select value={main.id} onChange={({ target }) => setChosenId(target.value)}>
            {proposals.map(({ id, organization, examples, confirmed }) => (
              <option key={id} value={id}>
                {organization ?? `${t.unnamed} (${examples[0]})`} {confirmed && '✓'}
              </option>
            ))}
          </select>
        </label>
      )}
      <p role="status" className={main.confirmed ? 'notice success' : 'notice'}>
        <strong>{main.confirmed ? t.confirmed : t.proposed}</strong> {summary}
      </p>
      {next && (
        <div>
          <Button small onClick={() => setChosenId(next.id)}>
            {t.next(next.organization ?? `${t.unnamed} (${next.examples[0]})`)}
          </Button>
        </div>
      )}
      <AnswerForm key={key.join()} main={main} list={list} edit={edit} />
    </div>
  );
}

/** The check-up and the command line also merge and rename bodies. */
function UndoBodyEdit(): ReactNode {
  const { undo } = useMessages(manageMessages).merge;
  const client = useQueryClient();
  const url = '/v1/links/body';
  const latest = useCatalogue<LinkState>(url).data?.latest;
  const { mutate, error, isPending } = useMutation({
    mutationFn: (number: number) => api(url, { body: { action: 'undo', number } }),
    onSettled: () => client.invalidateQueries({ queryKey: ['catalogue'] }),
  });
  if (!latest || latest.action === 'undo') return null;
  return (
    <div className="row">
      <Button disabled={isPending} onClick={() => mutate(latest.number)}>
        {undo[latest.action]}
      </Button>
      <Failure error={error} />
    </div>
  );
}
