// The form that exchanges a server key for a session.

import { useMutation } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Button } from '../ui/button.tsx';
import { Failure } from '../ui/failure.tsx';
import { ApiError } from './api.ts';
import { LanguageSwitch } from './header.tsx';
import { useMessages } from './language.tsx';
import { messages } from './messages.ts';
import { signIn } from './session.ts';
import { useTitle } from './title.ts';

export function SignIn(): ReactNode {
  const t = useMessages(messages);
  const [key, setKey] = useState('');
  // Reloading drops what an earlier session, perhaps with more scopes, left in the cache.
  const { mutate, error, isPending } = useMutation({ mutationFn: signIn, onSuccess: () => location.reload() });
  const reasons: Readonly<Record<number, string>> = { 401: t.unknownKey, 403: t.wrongScope };
  useTitle(t.signIn);
  return (
    <main className="sign-in">
      <form className="card stack" action={() => mutate(key.trim())}>
        <h1 className="brand">minutebook</h1>
        <p className="muted">{t.signInHelp}</p>
        <label className="field">
          {t.key}
          <input
            type="password"
            required
            autoComplete="current-password"
            value={key}
            onChange={(event) => setKey(event.target.value)}
          />
        </label>
        <Failure error={error} reason={error instanceof ApiError && (reasons[error.status] ?? false)} />
        <div className="row spread">
          <Button type="submit" variant="primary" disabled={isPending}>
            {t.signIn}
          </Button>
          <LanguageSwitch />
        </div>
      </form>
    </main>
  );
}
