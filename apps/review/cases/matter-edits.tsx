// Lets a reviewer link an item to another, divide a case, and undo the latest such edit.
import { type UseMutationResult, useMutation, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import type { MatterRequest, MatterState } from '#apps/server/catalogue/matter-routes.ts';
import type { CaseStep } from '#catalogue/browse/cases.ts';
import type { ResultPage } from '#catalogue/browse/results.ts';
import { isPassages } from '#catalogue/search/definitions.ts';
import { api } from '../frame/api.ts';
import { useCatalogue } from '../frame/catalogue.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { useCan } from '../frame/session.ts';
import { Button } from '../ui/button.tsx';
import { Dialog } from '../ui/dialog.tsx';
import { Failure } from '../ui/failure.tsx';
import { FilterField } from '../ui/filter-field.tsx';
import { QueryState } from '../ui/states.tsx';
import { messages } from './messages.ts';

const url = '/v1/links/matter';

export type MatterEditor = UseMutationResult<MatterState, Error, MatterRequest>;

export function useMatterEditor(): MatterEditor {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (body: MatterRequest) => api<MatterState>(url, { body }),
    onSettled: () => client.invalidateQueries({ queryKey: ['catalogue'] }),
  });
}

export function LatestEdit({ editor }: { readonly editor: MatterEditor }): ReactNode {
  const t = useMessages(messages);
  const latest = useCatalogue<MatterState>(url).data?.latest;
  return (
    <>
      <div className="row">
        <span role="status">{editor.isSuccess && t.done[editor.variables.action]}</span>
        {latest && latest.action !== 'undo' && (
          <Button
            small
            disabled={editor.isPending}
            onClick={() => editor.mutate({ action: 'undo', number: latest.number })}
          >
            {t.undo[latest.action]}
          </Button>
        )}
      </div>
      <Failure error={editor.error} />
    </>
  );
}

interface LinkDialogProps {
  readonly item: string;
  readonly title: string;
  onClose(): void;
}

export function LinkDialog({ item, title, onClose }: LinkDialogProps): ReactNode {
  const t = useMessages(messages);
  const format = useFormat();
  const editor = useMatterEditor();
  const [q, setQ] = useState('');
  const query = useCatalogue<ResultPage>('/v1/search', { q });
  const row = (other: ResultPage['results'][number]): ReactNode => (
    <tr key={other.item}>
      <td className="nowrap">{format.date(other.date)}</td>
      <th scope="row">{other.title.text}</th>
      <td className="muted">{other.body}</td>
      <td className="numeric">
        <Button
          small
          disabled={editor.isPending}
          onClick={() => editor.mutate({ action: 'link', items: [item, other.item] })}
        >
          {t.sameMatter}
        </Button>
      </td>
    </tr>
  );
  return (
    <Dialog wide title={`${t.link}: ${title}`} onClose={onClose}>
      <div className="stack">
        <FilterField label={t.findItem} value={q} onChange={setQ} />
        <LatestEdit editor={editor} />
        <QueryState query={query}>
          {({ results }) => (
            <table className="table">
              <tbody>{results.filter((other) => other.item !== item && !isPassages(other.item)).map(row)}</tbody>
            </table>
          )}
        </QueryState>
      </div>
    </Dialog>
  );
}

/** The dialog stays open if the case is gone after the edit, so that it can be undone. */
export function SeparateMatters({ steps }: Pick<SeparateDialogProps, 'steps'>): ReactNode {
  const t = useMessages(messages);
  const canReview = useCan('review');
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      {canReview && steps.length > 0 && (
        <div className="page case-page">
          <Button small onClick={() => setOpen(true)}>
            {t.divide}
          </Button>
        </div>
      )}
      {isOpen && <SeparateDialog steps={steps} onClose={() => setOpen(false)} />}
    </>
  );
}

interface SeparateDialogProps {
  readonly steps: readonly CaseStep[];
  onClose(): void;
}

function SeparateDialog({ steps, onClose }: SeparateDialogProps): ReactNode {
  const t = useMessages(messages);
  const format = useFormat();
  const editor = useMatterEditor();
  const [ticked, setTicked] = useState<readonly string[]>([]);
  const items = steps.flatMap(({ item }) => (ticked.includes(item) ? item : []));
  return (
    <Dialog wide title={t.divide} onClose={onClose}>
      <div className="stack">
        {steps.map(({ item, date, body, title }) => (
          <label key={item}>
            <input
              type="checkbox"
              checked={items.includes(item)}
              onChange={({ target }) =>
                setTicked(target.checked ? [...items, item] : items.filter((each) => each !== item))
              }
            />{' '}
            {title} <small className="muted">{[format.date(date), body].filter(Boolean).join(' · ')}</small>
          </label>
        ))}
        <div>
          <Button
            variant="primary"
            disabled={editor.isPending || items.length === 0 || items.length === steps.length}
            onClick={() => editor.mutate({ action: 'separate', items }, { onSuccess: () => setTicked([]) })}
          >
            {t.separate}
          </Button>
        </div>
        <LatestEdit editor={editor} />
      </div>
    </Dialog>
  );
}
