// The state of a check of the largest sums: which one is shown, and what was skipped or can be undone.
import { type UseQueryResult, useMutation, useQueryClient } from '@tanstack/react-query';
import { useEffect, useEffectEvent, useState } from 'react';
import type { LargestSums, SumToCheck } from '../../../../catalogue/browse/largest-sums.ts';
import type { CorrectionState } from '../../../../schemas/edits/correction.ts';
import { useCatalogue } from '../../frame/catalogue.ts';
import { useFilters } from '../../frame/filters.ts';
import { saveSum, undoSum } from '../save-verdict.ts';

export const actionKeys = { count: 'Y', leaveOut: 'X', skip: 'N', undo: 'U' } as const;
export type Action = keyof typeof actionKeys;

/** A sum that was saved, or else skipped. */
interface Step {
  readonly id: string;
  readonly saved?: CorrectionState;
}

export interface Checking {
  readonly query: UseQueryResult<LargestSums>;
  /** Undefined at the end. */
  readonly sum: SumToCheck | undefined;
  readonly skipped: number;
  readonly error: Error | null;
  can(action: Action): boolean;
  run(action: Action): void;
  /** Goes on with the skipped sums, and beyond nine tenths. */
  goOn(): void;
}

export function useChecking(): Checking {
  const client = useQueryClient();
  const { values } = useFilters(['body', 'year', 'currency']);
  const query = useCatalogue<LargestSums>('/v1/spending/largest', { ...values, limit: '50' });
  const [steps, setSteps] = useState<readonly Step[]>([]);
  const [checksAll, setChecksAll] = useState(false);
  const { sums = [], remaining = 0 } = query.data ?? {};
  const skipped = steps.flatMap(({ id, saved }) => (saved ? [] : id));
  // A sum stays until it is answered, even if an import brings a larger one just before the user presses a key.
  const [shownId, setShownId] = useState<string>();
  const sum =
    sums.find(({ id }) => id === shownId) ??
    sums.slice(0, checksAll ? undefined : remaining).find(({ id }) => !skipped.includes(id));
  if (sum && sum.id !== shownId && !query.isFetching) setShownId(sum.id);
  const { mutate, isPending, error } = useMutation({
    async mutationFn(action: Action): Promise<readonly Step[]> {
      const last = steps.at(-1)?.saved;
      if (action === 'undo' && last) await undoSum(last);
      if (action === 'undo' || !sum) return steps.slice(0, -1);
      return [...steps, { id: sum.id, ...(action !== 'skip' && { saved: await saveSum(sum, action === 'count') }) }];
    },
    // An answer can change the order, so the next sum is shown only when the list is up to date.
    async onSettled(next) {
      await client.invalidateQueries({ queryKey: ['catalogue'] });
      if (!next) return;
      setSteps(next);
      setShownId(undefined);
    },
  });
  const can = (action: Action): boolean => !isPending && (action === 'undo' ? steps.length > 0 : sum !== undefined);
  const run = (action: Action): void => void (can(action) && mutate(action));
  useActionKeys(run);
  return {
    query,
    sum,
    skipped: skipped.length,
    error,
    can,
    run,
    goOn() {
      setChecksAll(true);
      setSteps(steps.filter(({ saved }) => saved));
    },
  };
}

/** A key that is held down must not answer for sums that the user has not seen. */
function useActionKeys(run: (action: Action) => void): void {
  const onKeyDown = useEffectEvent(({ key, target, repeat, ctrlKey, metaKey, altKey }: KeyboardEvent) => {
    if (repeat || ctrlKey || metaKey || altKey || (target instanceof Element && target.closest('input, select')))
      return;
    const action = (Object.keys(actionKeys) as Action[]).find((each) => actionKeys[each] === key.toUpperCase());
    if (action) run(action);
  });
  useEffect(() => {
    addEventListener('keydown', onKeyDown);
    return () => removeEventListener('keydown', onKeyDown);
  }, []);
}
