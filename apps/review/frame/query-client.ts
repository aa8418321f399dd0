// The cache of API responses.
import { MutationCache, QueryCache, QueryClient } from '@tanstack/react-query';
import { ApiError, isIndexing } from './api.ts';
import { noteEdit } from './double-click.ts';

/** Rechecking the session after a 401 brings up the sign-in form. */
function onError(error: Error): void {
  if (error instanceof ApiError && error.status === 401) void queryClient.invalidateQueries({ queryKey: ['session'] });
}

/** The header says at once if the lists lag behind what was saved. */
function onSuccess(): void {
  void queryClient.invalidateQueries({ queryKey: ['catalogue-status'] });
}

function retry(failures: number, error: Error): boolean {
  return isIndexing(error) || (failures === 0 && error instanceof ApiError && error.isTransient);
}

/** Queries whose key starts with `catalogue` are refetched when the catalogue changes. */
export const queryClient: QueryClient = new QueryClient({
  queryCache: new QueryCache({ onError }),
  mutationCache: new MutationCache({ onMutate: noteEdit, onError, onSuccess }),
  // A server on loopback is reachable even when the browser is offline.
  defaultOptions: {
    queries: { networkMode: 'always', retry, retryDelay: 1_000 },
    mutations: { networkMode: 'always' },
  },
});
