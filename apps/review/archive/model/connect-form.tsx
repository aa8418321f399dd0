// The form in which the operator of a local app names a model's endpoint and key.
import { useMutation, useQueryClient } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { api } from '../../frame/api.ts';
import { useMessages } from '../../frame/language.tsx';
import { Failure } from '../../manage/notices.tsx';
import { Button } from '../../ui/button.tsx';
import { setupMessages } from './setup-messages.ts';

export function ConnectForm(): ReactNode {
  const t = useMessages(setupMessages);
  const client = useQueryClient();
  const { mutate, error, isPending } = useMutation({
    mutationFn: (form: FormData) => api('/v1/model/setup', { method: 'PUT', body: Object.fromEntries(form) }),
    onSuccess: () => client.invalidateQueries({ queryKey: ['model'] }),
    // The cache would keep the key.
    gcTime: 0,
  });
  return (
    <form
      className="stack"
      onSubmit={(event) => {
        event.preventDefault();
        if (!isPending) mutate(new FormData(event.currentTarget));
      }}
    >
      <p>{t.introduction}</p>
      <label className="field">
        {t.url}
        <input name="modelUrl" type="url" required placeholder="http://localhost:8080/v1" />
      </label>
      <label className="field">
        {t.name}
        <input name="model" required />
      </label>
      <label className="field">
        {t.key}
        <input name="modelKey" type="password" autoComplete="off" />
      </label>
      <p className="muted">{t.testNote}</p>
      <Failure error={error && new Error(error.message)} />
      <div className="row">
        <Button type="submit" variant="primary" aria-disabled={isPending}>
          {isPending ? t.testing : t.test}
        </Button>
      </div>
    </form>
  );
}
