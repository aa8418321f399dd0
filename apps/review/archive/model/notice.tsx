// Offers a language model once the archive has minutes, and says when uploads go to one.
import { useQuery } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { api } from '#apps/review/frame/api.ts';
import { useFormat } from '#apps/review/frame/format.ts';
import { useMessages } from '#apps/review/frame/language.tsx';
import { Button } from '#apps/review/ui/button.tsx';
import type { ModelSetup } from '#operations/services/model/schemas.ts';
import type { ConfiguredModel } from '#schemas/assist/model.ts';
import { setupMessages } from './setup-messages.ts';

const dismissedKey = 'minutebook.model-offer';
/** Milliseconds. */
const uploadsInterval = 3_000;

export function useModelSetup(): { model: ConfiguredModel['model'] | undefined; setup: ModelSetup | undefined } {
  const model = useQuery({ queryKey: ['model'], queryFn: () => api<ConfiguredModel>('/v1/model') }).data?.model;
  const setup = useQuery({
    queryKey: ['model', 'setup'],
    queryFn: () => api<ModelSetup>('/v1/model/setup'),
    refetchInterval: ({ state }) => !!state.data?.uploads && uploadsInterval,
  }).data;
  return { model, setup };
}

export function ModelNotice({ hasFiles, onOpen }: { readonly hasFiles: boolean; onOpen(): void }): ReactNode {
  const t = useMessages(setupMessages);
  const { number } = useFormat();
  const { model, setup } = useModelSetup();
  const [isDismissed, setDismissed] = useState(() => localStorage.getItem(dismissedKey) !== null);
  if (setup?.uploads) {
    const { waiting, stopped, cost, problem } = setup.uploads;
    const parts = [
      t.following(model?.host),
      setup.uploads.sendsImages && t.images,
      waiting && t.waiting(waiting),
      stopped && t.stopped(stopped),
      cost && t.spent(number(cost)),
      problem,
    ];
    return <p className={stopped || problem ? 'notice warning' : 'notice'}>{parts.filter(Boolean).join(' ')}</p>;
  }
  if (!hasFiles || isDismissed || model !== null || !setup?.canConnect) return null;
  const dismiss = (): void => {
    localStorage.setItem(dismissedKey, 'dismissed');
    setDismissed(true);
  };
  return (
    <div className="notice row spread">
      <p>{setup.remembered ? t.again(setup.remembered.model) : t.offer}</p>
      <div className="row">
        <Button small variant="primary" onClick={onOpen}>
          {t.connect}
        </Button>
        <Button small onClick={dismiss}>
          {t.dismiss}
        </Button>
      </div>
    </div>
  );
}
