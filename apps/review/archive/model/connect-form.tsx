// The form in which the user of a local app chooses a provider, enters its key, and picks one of its models.
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { api } from '#apps/review/frame/api.ts';
import { useMessages } from '#apps/review/frame/language.tsx';
import { Button } from '#apps/review/ui/button.tsx';
import { cloudHostOf, type Provider, type ProviderId, providerAt, providers } from '#assist/endpoint/providers.ts';
import type { ModelNames, Remembered } from '#operations/services/model/schemas.ts';
import { RequestFailure } from './failure.tsx';
import { setupMessages } from './setup-messages.ts';

type Choice = ProviderId | 'other';

const choices = [...Object.keys(providers), 'other'] as Choice[];
const examples: Partial<Record<Choice, string>> = {
  azure: 'https://NAME.openai.azure.com',
  other: 'https://models.example.org/v1',
};

export function ConnectForm({ remembered }: { readonly remembered: Remembered | null }): ReactNode {
  const t = useMessages(setupMessages);
  const client = useQueryClient();
  const providerOf = (id: Choice): Provider => (id === 'other' ? { name: t.other, url: null } : providers[id]);
  // A provider's name is only ever shown for its own address.
  const [chosen, setChosen] = useState(remembered && (providerAt(remembered.modelUrl) ?? ('other' as Choice)));
  const [modelUrl, setUrl] = useState(remembered?.modelUrl ?? '');
  const [modelKey, setKey] = useState('');
  /** Null until the list was asked for. */
  const [model, setModel] = useState(remembered?.model ?? null);
  // With `gcTime`, the cache does not keep the key.
  const list = useMutation({
    mutationFn: () => api<ModelNames>('/v1/model/names', { body: { modelUrl, modelKey } }),
    onSettled: (found) => setModel((typed) => typed || (found?.models.length === 1 && found.models[0]) || ''),
    gcTime: 0,
  });
  const connect = useMutation({
    mutationFn: () => api('/v1/model/setup', { method: 'PUT', body: { model, modelUrl, modelKey } }),
    onSuccess: () => client.invalidateQueries({ queryKey: ['model'] }),
    gcTime: 0,
  });
  const isPending = list.isPending || connect.isPending;
  const start = (request: typeof list | typeof connect): void => {
    if (isPending) return;
    connect.reset();
    if (list.isError) list.reset();
    request.mutate();
  };
  /** A key was entered for one address, and must not go to another. */
  const changeUrl = (url: string): void => {
    setUrl(url);
    setKey('');
    setModel(null);
    list.reset();
    connect.reset();
  };
  const provider = chosen && providerOf(chosen);
  const isHosted = chosen !== 'other' && !provider?.isLocal;
  const failed = connect.isError ? connect : list;
  return (
    <form
      className="stack"
      onSubmit={(event) => {
        event.preventDefault();
        start(model ? connect : list);
      }}
    >
      {!chosen && <p>{t.introduction}</p>}
      {(['hosted', 'local'] as const).map((place) => (
        <fieldset key={place} className="model-providers" disabled={isPending}>
          <legend>{t.places[place]}</legend>
          {choices
            .filter((id) => !!providerOf(id).isLocal === (place === 'local'))
            .map((id) => (
              <label key={id} className="check">
                <input
                  type="radio"
                  name="provider"
                  checked={chosen === id}
                  onChange={() => {
                    setChosen(id);
                    changeUrl(providerOf(id).url ?? '');
                  }}
                />
                {providerOf(id).name}
              </label>
            ))}
        </fieldset>
      ))}
      {provider && (
        <>
          <div className="model-fields">
            <label className="field">
              {t.url}
              <input
                type="url"
                required
                readOnly={isPending || (isHosted && provider.url !== null)}
                placeholder={examples[chosen]}
                value={modelUrl}
                onChange={({ target }) => changeUrl(target.value)}
              />
            </label>
            <label className="field">
              {isHosted ? t.key : t.optionalKey}
              <input
                type="password"
                autoComplete="new-password"
                required={isHosted}
                value={modelKey}
                onChange={({ target }) => setKey(target.value)}
              />
            </label>
          </div>
          {model !== null && (
            <ModelField
              names={list.data?.models}
              url={modelUrl}
              label={chosen === 'azure' ? t.deployment : t.model}
              value={model}
              onChange={setModel}
            />
          )}
          <RequestFailure error={failed.error} onRetry={() => start(failed)} />
          <div className="row">
            {model !== null && (
              <Button type="submit" variant="primary" disabled={!model} aria-disabled={isPending}>
                {connect.isPending ? t.testing : t.test}
              </Button>
            )}
            {!list.data && !list.isError && (
              <Button
                variant={model === null ? 'primary' : 'default'}
                type={model === null ? 'submit' : 'button'}
                aria-disabled={isPending}
                onClick={({ currentTarget }) => model !== null && currentTarget.form?.reportValidity() && start(list)}
              >
                {list.isPending ? t.listing : t.list}
              </Button>
            )}
          </div>
          <p className="muted">{t.testNote}</p>
        </>
      )}
    </form>
  );
}

interface ModelFieldProps {
  /** Undefined until the endpoint has given them. */
  readonly names: readonly string[] | undefined;
  readonly url: string;
  readonly label: string;
  readonly value: string;
  onChange(value: string): void;
}

/** Typing narrows the list, or names a model that is not in it. */
function ModelField({ names, url, label, value, onChange }: ModelFieldProps): ReactNode {
  const t = useMessages(setupMessages);
  const [typed, setTyped] = useState('');
  const shown = names?.filter((name) => name.toLowerCase().includes(typed.trim().toLowerCase())) ?? [];
  const cloudHost = cloudHostOf(value, url);
  const labelOf = (name: string, host = cloudHostOf(name, url)): string =>
    host ? `${name} (${t.runsAt(host)})` : name;
  return (
    <>
      <label className="field">
        {label}
        <input
          placeholder={names?.length ? t.chooseOrType : ''}
          value={value}
          onChange={({ target }) => {
            setTyped(target.value);
            onChange(target.value);
          }}
        />
      </label>
      {names?.length === 0 && <p className="muted">{t.noList}</p>}
      {shown.length > 0 && (
        <div className="model-names" role="radiogroup" aria-label={t.offered}>
          {shown.map((name) => (
            <label key={name} className="check">
              <input type="radio" name="model" checked={name === value} onChange={() => onChange(name)} />{' '}
              {labelOf(name)}
            </label>
          ))}
        </div>
      )}
      {cloudHost && (
        <p className="notice warning" role="status">
          {t.leaves(cloudHost)}
        </p>
      )}
    </>
  );
}
