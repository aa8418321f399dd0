// Asks the model from within the pipeline, for runs without a store. Nothing is kept.
import { draftRecord } from '../../extractors/sources/model/acceptance.ts';
import { modelAnswer } from '../../schemas/model.ts';
import type { AskModel } from '../stages/stage.ts';
import { openClient } from './client.ts';
import { consult } from './consultation.ts';
import type { ModelSettings } from './settings.ts';

const heartbeatMilliseconds = 30_000;

/** `heartbeat` is called while waiting, since requests have their own time-out. */
export async function openInlineModel({ request, endpoint }: ModelSettings, heartbeat: () => void): Promise<AskModel> {
  const client = await openClient(endpoint);
  return async (facts, outline, signal) => {
    using _timer = setInterval(heartbeat, heartbeatMilliseconds);
    const result = await consult(draftRecord(facts), outline, request, async (next) => {
      const reply = await client(next, signal);
      return 'answer' in reply ? { answer: modelAnswer.parse(reply.answer) } : reply;
    });
    return typeof result === 'string' ? null : result.input;
  };
}
