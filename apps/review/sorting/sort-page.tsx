// The step of Manage that shows minutes and papers side by side, and moves the selected files.
import './sorting.css';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useRef, useState } from 'react';
import type { Side } from '#catalogue/browse/kinds.ts';
import type { SortingReport } from '#operations/tasks/documents/catalogued.ts';
import { api, inChunks, inTurn } from '../frame/api.ts';
import { useFilters } from '../frame/filters.ts';
import { useMessages } from '../frame/language.tsx';
import { useTitle } from '../frame/title.ts';
import { Button } from '../ui/button.tsx';
import { Failure } from '../ui/failure.tsx';
import { FilterField } from '../ui/filter-field.tsx';
import { FileGroupList, type Selected } from './file-groups.tsx';
import { messages } from './messages.ts';

const sides = ['minutes', 'papers'] as const;
const opposite = { minutes: 'papers', papers: 'minutes' } as const;

/** Each file is read again, so a request takes only a few and the user sees the progress. */
const filesPerRequest = 10;

export function SortPage(): ReactNode {
  const t = useMessages(messages);
  const client = useQueryClient();
  const { values, set } = useFilters(['q']);
  const heading = useRef<HTMLHeadingElement>(null);
  const [selected, setSelected] = useState<Selected>(new Map());
  const [done, setDone] = useState(0);
  const selectedOn = (side: Side): string[] => [...selected].flatMap(([id, file]) => (file.side === side ? id : []));
  const { mutate, error, isPending, isSuccess, variables } = useMutation({
    async mutationFn(moves: readonly { readonly ids: readonly string[]; readonly side: Side }[]) {
      const failures: string[] = [];
      setDone(0);
      const bodies = moves.flatMap(({ ids, side }) =>
        inChunks(ids, filesPerRequest).map((documents) => ({ documents, side })),
      );
      await inTurn(bodies, async (body) => {
        const { failed } = await api<SortingReport>('/v1/sorting', { body });
        failures.push(...failed.map(({ id, message }) => `${selected.get(id)?.name}: ${message}`));
        setDone((count) => count + body.documents.length);
        setSelected((all) => new Map([...all].filter(([id]) => !body.documents.includes(id))));
      });
      if (failures.length > 0) throw new Error(failures.join(' '));
    },
    // The button that has the focus disappears with the selection.
    onMutate: () => heading.current?.focus({ preventScroll: true }),
    onSettled: () => client.invalidateQueries({ queryKey: ['catalogue'] }),
  });
  useTitle(t.title);
  return (
    <div className="page stack">
      <h1 ref={heading} tabIndex={-1}>
        {t.title}
      </h1>
      <p className="muted">{t.help}</p>
      <div className="row">
        <FilterField label={t.filter} value={values.q} onChange={(q) => set({ q }, { replace: true })} />
        <span role="status">{isSuccess && t.saved}</span>
      </div>
      <Failure error={error} />
      <div className="sorting-sides">
        {sides.map((side) => (
          <FileGroupList key={side} side={side} q={values.q} selected={selected} onSelect={setSelected} />
        ))}
      </div>
      {isPending && (
        <p role="status" className="card sorting-actions">
          {t.progress(done, variables.flatMap(({ ids }) => ids).length)}
        </p>
      )}
      {selected.size > 0 && !isPending && (
        <div className="card row sorting-actions">
          {sides.map((from) => {
            const [ids, side] = [selectedOn(from), opposite[from]];
            return (
              ids.length > 0 && (
                <Button key={side} variant="primary" onClick={() => mutate([{ ids, side }])}>
                  {t.move[side](ids.length)}
                </Button>
              )
            );
          })}
          <Button onClick={() => mutate(sides.map((side) => ({ ids: selectedOn(side), side })))}>{t.keep}</Button>
          <Button variant="quiet" onClick={() => setSelected(new Map())}>
            {t.clear}
          </Button>
        </div>
      )}
    </div>
  );
}
