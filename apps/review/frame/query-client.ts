// The cache of API responses.
import { MutationCache, QueryCache, QueryClient } from '@tanstack/react-query';
import { ApiError } from './api.ts';

/** Rechecking the session after a 401 brings up the sign-in form. */
function onError(error: Error): void {
  if (error instanceof ApiError && error.status === 401) void queryClient.invalidateQueries({ queryKey: ['session'] });
}

function isTransient(error: Error): boolean {
  return error instanceof ApiError && (error.status === 0 || error.status > 500);
}

/** Queries whose key starts with `catalogue` are refetched when the catalogue changes. */
export const queryClient: QueryClient = new QueryClient({
  queryCache: new QueryCache({ onError }),
  mutationCache: new MutationCache({ onError }),
  // A server on loopback is reachable even when the browser is offline.
  defaultOptions: {
    queries: { networkMode: 'always', retry: (failures, error) => failures < 1 && isTransient(error) },
    mutations: { networkMode: 'always' },
  },
});
