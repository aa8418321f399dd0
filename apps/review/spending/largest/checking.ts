// The state of a check of the largest sums: which one is shown, and what was skipped or can be undone.

import { type UseQueryResult, useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useEffect, useEffectEvent, useState } from 'react';
import { api } from '#apps/review/frame/api.ts';
import { useCatalogue } from '#apps/review/frame/catalogue.ts';
import { useFilters } from '#apps/review/frame/filters.ts';
import { withQuery } from '#apps/review/frame/links.ts';
import { useOrganization } from '#apps/review/frame/organization.ts';
import { type BatchState, correcting, newBatchId, useBatch } from '#apps/review/look-alikes/batch.ts';
import type { LargestSums, SumToCheck } from '#catalogue/browse/largest-sums.ts';
import type { RecurringSums } from '#catalogue/browse/recurring-sums.ts';
import type { Batch, LookAlike } from '#schemas/edits/look-alikes.ts';
import { type Saved, saveSum, saveValue, undoSum } from '../save-verdict.ts';

export const actionKeys = { count: 'Y', leaveOut: 'X', skip: 'N', undo: 'U', showRecurring: 'A' } as const;
export type Action = keyof typeof actionKeys;

/** The counted and unknown sums until nine tenths are confirmed, then the rest of them, or those that are in no figure. */
export type Stage = 'nine-tenths' | 'possible' | 'outside' | 'left-out';

/** A sum that was saved, alone or with its look-alikes, or else skipped. */
interface Step {
  readonly id: string;
  readonly saved?: Saved;
  readonly batch?: Pick<Batch, 'id' | 'documents'>;
}

type Task =
  | Exclude<Action, 'showRecurring'>
  | { readonly value: number }
  | { readonly ticked: readonly LookAlike[]; readonly counts: boolean };

export interface Checking {
  readonly query: UseQueryResult<LargestSums>;
  readonly stage: Stage;
  /** Undefined at the end. */
  readonly sum: SumToCheck | undefined;
  /** Undefined unless other sums stand among the same words as this one. */
  readonly recurring: RecurringSums | undefined;
  readonly showsRecurring: boolean;
  readonly batch: BatchState;
  readonly skipped: number;
  readonly error: Error | null;
  can(action: Action): boolean;
  run(action: Action): void;
  /** Counts the sum with this value. */
  correct(value: number): Promise<unknown>;
  settle(ticked: readonly LookAlike[], counts: boolean): void;
  hideRecurring(): void;
  /** The skipped sums are shown again. */
  goOn(stage: Stage): void;
}

const isSkip = ({ saved, batch }: Step): boolean => !saved && !batch;

export function useChecking(): Checking {
  const client = useQueryClient();
  const values = { ...useFilters(['body', 'year', 'from', 'until', 'currency']).values, ...useOrganization() };
  const [stage, setStage] = useState<Stage>('nine-tenths');
  const status = stage === 'nine-tenths' ? 'possible' : stage;
  const query = useCatalogue<LargestSums>('/v1/spending/largest', { ...values, status, limit: '50' });
  const [steps, setSteps] = useState<readonly Step[]>([]);
  const [showsRecurring, setShowsRecurring] = useState(false);
  const batch = useBatch();
  const { sums = [], remaining = 0 } = (!query.isPlaceholderData && query.data) || {};
  const skipped = steps.filter(isSkip).map(({ id }) => id);
  // A sum stays until it is answered, even if an import brings a larger one just before the user presses a key.
  const [shownId, setShownId] = useState<string>();
  const sum =
    sums.find(({ id }) => id === shownId) ??
    sums.slice(0, stage === 'nine-tenths' ? remaining : undefined).find(({ id }) => !skipped.includes(id));
  if (sum && sum.id !== shownId && !query.isFetching) setShownId(sum.id);
  const { data: alike } = useQuery({
    queryKey: ['recurring-sums', values, sum?.id],
    queryFn: ({ signal }) =>
      api<RecurringSums>(withQuery('/v1/spending/recurring', { ...values, id: sum?.id }), { signal }),
    enabled: sum !== undefined,
    gcTime: 0,
  });
  const recurring = alike && alike.lookAlikes.length > 1 ? alike : undefined;
  const { mutate, mutateAsync, isPending, error, variables } = useMutation({
    async mutationFn(task: Task): Promise<readonly Step[]> {
      const last = steps.at(-1);
      batch.reset();
      if (task === 'undo' && last?.saved) await undoSum(last.saved);
      if (task === 'undo' && last?.batch && !(await batch.undo([last.batch]))) return steps;
      if (task === 'undo' || !sum) return steps.slice(0, -1);
      if (typeof task === 'string')
        return [...steps, { id: sum.id, ...(task !== 'skip' && { saved: await saveSum(sum, task === 'count') }) }];
      if ('value' in task) return [...steps, { id: sum.id, saved: await saveValue(sum, task.value) }];
      const id = newBatchId();
      const values = { kind: task.counts ? 'expenditure' : 'other' } as const;
      const ticked = task.ticked.map((each) => ({ ...each, values }));
      await batch.run(correcting({ id }, ticked));
      return [...steps, { id: sum.id, batch: { id, documents: [...new Set(ticked.map(({ document }) => document))] } }];
    },
    // An answer can change the order, so the next sum is shown only when the list is up to date.
    async onSettled(next, _error, task) {
      if (task !== 'skip') await client.invalidateQueries({ queryKey: ['catalogue'] });
      if (!next) return;
      setSteps(next);
      setShownId(undefined);
      if (typeof task !== 'string') void client.invalidateQueries({ queryKey: ['recurring-sums'] });
    },
  });
  const can = (action: Action): boolean =>
    !isPending && (action === 'undo' ? steps.length > 0 : (action === 'showRecurring' ? recurring : sum) !== undefined);
  const run = (action: Action): void => {
    if (!can(action) || showsRecurring) return;
    if (action === 'showRecurring') setShowsRecurring(true);
    else mutate(action);
  };
  useActionKeys(run);
  return {
    ...{ query, stage, sum, recurring, showsRecurring, batch, can, run },
    // The dialog of a value shows its own failure.
    error: typeof variables === 'object' && 'value' in variables ? null : error,
    skipped: skipped.length,
    correct: (value) => mutateAsync({ value }),
    settle(ticked, counts) {
      setShowsRecurring(false);
      mutate({ ticked, counts });
    },
    hideRecurring: () => setShowsRecurring(false),
    goOn(next) {
      setStage(next);
      setShownId(undefined);
      setSteps(steps.filter((step) => !isSkip(step)));
    },
  };
}

/** A key that is held down must not answer for sums that the user has not seen. */
function useActionKeys(run: (action: Action) => void): void {
  const onKeyDown = useEffectEvent(({ key, target, repeat, ctrlKey, metaKey, altKey }: KeyboardEvent) => {
    if (
      repeat ||
      ctrlKey ||
      metaKey ||
      altKey ||
      (target instanceof Element && target.closest('input, select, dialog'))
    )
      return;
    const action = (Object.keys(actionKeys) as Action[]).find((each) => actionKeys[each] === key.toUpperCase());
    if (action) run(action);
  });
  useEffect(() => {
    addEventListener('keydown', onKeyDown);
    return () => removeEventListener('keydown', onKeyDown);
  }, []);
}
