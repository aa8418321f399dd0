// Makes the scans that the app uploads wait until its user has downloaded or declined the OCR models.

import type { ModelsOffer } from '#pipeline/jobs/workers/engine-offer.ts';
import { offerMilliseconds } from '#pipeline/system/config/ocr-models/engine-choice.ts';
import { hasPaddleModels } from '#pipeline/system/config/ocr-models/installed.ts';

export interface PendingOffer {
  readonly ask: ModelsOffer;
  isWaiting(): boolean;
  /** Lets the scans go on. The server does not ask again. */
  end(): void;
}

export function openModelsOffer(closing: AbortSignal): PendingOffer {
  const answer = Promise.withResolvers<void>();
  let state: 'unasked' | 'waiting' | 'ended' = 'unasked';
  const end = (): void => {
    state = 'ended';
    answer.resolve();
  };
  closing.addEventListener('abort', end);
  return {
    async ask() {
      if (hasPaddleModels()) end();
      if (state === 'unasked') {
        state = 'waiting';
        setTimeout(end, offerMilliseconds).unref();
      }
      await answer.promise;
    },
    isWaiting: () => state === 'waiting',
    end,
  };
}
