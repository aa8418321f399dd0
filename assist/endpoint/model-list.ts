// Asks an endpoint which models it offers.
import * as z from 'zod';
import { openConnection } from './connection.ts';
import { providerAt } from './providers.ts';
import { errorReply, type FailedReply, parseJson } from './reply.ts';
import type { Endpoint } from './settings.ts';

const listedModel = z.object({
  id: z.string().min(1).max(200),
  /** Only Mistral says what a model can do. */
  capabilities: z.object({ completion_chat: z.boolean() }).optional().catch(undefined),
});
const modelList = z.object({ data: z.array(listedModel.nullable().catch(null)).nullable() });

/** Most lists mix in models for embeddings, speech and pictures, and only their names tell them apart. */
const notForChat =
  /embed|rerank|moderation|whisper|\btts\b|transcribe|realtime|dall-e|gpt-image|imagen|\b(?:veo|sora)\b/i;

/** In alphabetical order. Empty if the endpoint has no list, so that the name has to be typed. */
export async function listModels(endpoint: Endpoint, signal: AbortSignal): Promise<string[] | FailedReply> {
  // Azure lists the models that could be deployed, but a request has to name a deployment.
  if (providerAt(endpoint.url) === 'azure') return [];
  const { getModels, explained } = await openConnection(endpoint);
  const response = await getModels(signal);
  if ('failure' in response)
    return { failure: response.failure, detail: response.detail, diagnosis: response.diagnosis };
  const body = parseJson(response.text) ?? response.text;
  if (response.status >= 300 && response.status !== 404 && response.status !== 405)
    return explained(errorReply(response.status, body));
  const names = (modelList.safeParse(body).data?.data ?? []).flatMap((model) =>
    // Gemini lists "models/NAME", and takes the name with or without that prefix.
    model && model.capabilities?.completion_chat !== false && !notForChat.test(model.id)
      ? model.id.replace(providerAt(endpoint.url) === 'gemini' ? /^models\// : /^/, '')
      : [],
  );
  return [...new Set(names)].sort();
}
