// The signed-in user.
import { createContext, use } from 'react';
import type { Session } from '#apps/server/auth/session-schema.ts';
import { ApiError, api } from './api.ts';

export const SessionContext = createContext<Session>({ author: '', scopes: [] });

export function useSession(): Session {
  return use(SessionContext);
}

/** `read` is false for a public key, `review` allows corrections and `write` allows uploads. */
export function useCan(scope: Session['scopes'][number]): boolean {
  return useSession().scopes.includes(scope);
}

export function signIn(key: string): Promise<Session> {
  // No key has other characters, and fetch would throw on them.
  const authorization = `Bearer ${key.replaceAll(/[^!-~]/g, '')}`;
  return api('/v1/session', { method: 'POST', headers: { authorization } });
}

/** Null if signed out. A sign-in link has its key in the fragment, which browsers send to no server. */
export async function loadSession(): Promise<Session | null> {
  const key = new URLSearchParams(location.hash.slice(1)).get('key');
  if (key) history.replaceState(null, '', location.pathname + location.search);
  try {
    return await (key ? signIn(key) : api<Session>('/v1/session'));
  } catch (error) {
    if (error instanceof ApiError && error.status === 401) return key ? loadSession() : null;
    throw error;
  }
}
