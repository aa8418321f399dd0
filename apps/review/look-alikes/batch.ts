// Saves or undoes a batch of corrections, one meeting at a time.
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { useRef, useState } from 'react';
import type { BatchRequest } from '#apps/server/routes/look-alikes.ts';
import type { PromptRequest } from '#apps/server/routes/prompts.ts';
import type { Batch, BatchMark, BatchResult, LookAlike } from '#schemas/edits/look-alikes.ts';
import { api, inTurn } from '../frame/api.ts';

type Request = BatchRequest | Extract<PromptRequest, { action: 'open' }>;

export interface BatchState {
  /** In meetings. Null unless a batch is being saved or undone. */
  readonly progress: { readonly done: number; readonly total: number } | null;
  readonly result: (BatchResult & { readonly isUndo: boolean }) | undefined;
  readonly error: Error | null;
  /** Resolves when all are done or stopped, and to false after an error. */
  run(requests: readonly Request[]): Promise<boolean>;
  undo(batches: readonly Pick<Batch, 'id' | 'documents'>[]): Promise<boolean>;
  stop(): void;
  reset(): void;
}

export const newBatchId = (): string =>
  Array.from(crypto.getRandomValues(new Uint8Array(8)), (byte) => (byte % 16).toString(16)).join('');

export const byMeeting = <Place extends { document: string }>(places: readonly Place[]): Place[][] => [
  ...Map.groupBy(places, ({ document }) => document).values(),
];

export function correcting(
  batch: BatchMark,
  ticked: readonly LookAlike[],
  declined: readonly LookAlike[] = [],
): Request[] {
  const [first = [], ...rest] = byMeeting(ticked);
  return [
    { action: 'correct', batch, lookAlikes: first, declined: declined.map(({ id }) => id) },
    ...rest.map((lookAlikes) => ({ action: 'correct', batch, lookAlikes }) as const),
  ];
}

export function useBatch(): BatchState {
  const client = useQueryClient();
  const [done, setDone] = useState(0);
  const isStopped = useRef(false);
  const { mutate, reset, variables, isPending, data, error } = useMutation({
    async mutationFn(requests: readonly Request[]) {
      const sum: BatchResult = { places: 0, skipped: 0, failed: [] };
      isStopped.current = false;
      await inTurn(requests, async (body, i) => {
        if (isStopped.current) return;
        setDone(i);
        const route = body.action === 'open' ? '/v1/privacy-prompts' : '/v1/look-alikes';
        const { places, skipped, failed } = await api<BatchResult>(route, { body });
        sum.places += places;
        sum.skipped += skipped;
        sum.failed.push(...failed);
      });
      return { ...sum, isUndo: requests[0]?.action === 'undo' };
    },
    async onSettled() {
      for (const key of ['document', 'look-alikes', 'prompts']) await client.invalidateQueries({ queryKey: [key] });
      void client.invalidateQueries({ queryKey: ['catalogue'] });
    },
  });
  const run: BatchState['run'] = (requests) =>
    new Promise((resolve) => mutate(requests, { onSettled: (_, failure) => resolve(!failure) }));
  return {
    progress: isPending ? { done, total: variables.length } : null,
    result: data,
    error,
    run,
    undo: (batches) =>
      run(
        batches.flatMap(({ id, documents }) =>
          documents.map((each) => ({ action: 'undo', batch: { id }, documents: [each] })),
        ),
      ),
    stop() {
      isStopped.current = true;
    },
    reset,
  };
}
