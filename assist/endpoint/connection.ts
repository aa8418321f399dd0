// Sends requests to the configured endpoint with its key, through the proxy if there is one, and to no other address.
import { proxyDispatcher } from '#pipeline/system/proxy.ts';
import { type Diagnosis, diagnosisAdvice } from './diagnosis.ts';
import { providerAt } from './providers.ts';
import { type FailedReply, refusesKey } from './reply.ts';
import { checkedUrl, type Endpoint, isAzure } from './settings.ts';

export interface HttpResponse {
  readonly status: number;
  readonly headers: Readonly<Record<string, string | string[] | undefined>>;
  readonly text: string;
}

export interface NoResponse {
  readonly failure: 'timeout' | 'unreachable';
  readonly detail?: string;
  readonly diagnosis?: Diagnosis | undefined;
  /** The request may have arrived. */
  readonly wasSent: boolean;
  readonly isTransient: boolean;
}

export interface Connection {
  /** Rejects only when the signal aborts. */
  post(body: object, signal: AbortSignal): Promise<HttpResponse | NoResponse>;
  /** Asks for the endpoint's list of models. */
  getModels(signal: AbortSignal): Promise<HttpResponse | NoResponse>;
  /** Removes the key from the reply, also its start or end alone. If the key was refused, says where to change it. */
  explained(reply: FailedReply): FailedReply;
}

export async function openConnection({ fallbackUrl, ...endpoint }: Endpoint): Promise<Connection> {
  const first = await connectionTo(endpoint);
  if (fallbackUrl === undefined) return first;
  const second = await connectionTo({ ...endpoint, url: fallbackUrl });
  const post: Connection['post'] = async (body, signal) => {
    const response = await first.post(body, signal);
    return 'failure' in response && !response.wasSent ? second.post(body, signal) : response;
  };
  return { ...first, post };
}

async function connectionTo(endpoint: Endpoint): Promise<Connection> {
  const url = new URL(checkedUrl(endpoint.url));
  const listUrl = new URL(url);
  listUrl.pathname = url.pathname.replace(/\/?$/, '/models');
  url.pathname = url.pathname.replace(/\/?$/, '/chat/completions');
  const key = (endpoint.key ?? process.env.MINUTEBOOK_MODEL_KEY ?? '').trim();
  const headers = {
    'content-type': 'application/json',
    accept: 'application/json',
    'user-agent': 'minutebook',
    ...(key && { authorization: `Bearer ${key}` }),
    // Azure's deployments take a key only in this header, and an Entra ID token (a JWT) only in the other.
    ...(key && isAzure(url) && !key.startsWith('eyJ') && { 'api-key': key }),
  };
  const { request } = await import('undici');
  const { dispatcher, hasProxy } = await proxyDispatcher(url);
  // By default undici gives up after five minutes, which a model on a CPU often exceeds.
  const options = { dispatcher, headersTimeout: 0, bodyTimeout: 0 };
  const send = async (to: URL, init: object, signal: AbortSignal): Promise<HttpResponse | NoResponse> => {
    const timeout = AbortSignal.timeout(Math.min(Math.ceil(endpoint.timeoutSeconds * 1000), 2 ** 31 - 1));
    try {
      const response = await request(to, { ...options, ...init, signal: AbortSignal.any([signal, timeout]) });
      return { status: response.statusCode, headers: response.headers, text: await response.body.text() };
    } catch (error) {
      signal.throwIfAborted();
      if (timeout.aborted) return { failure: 'timeout', wasSent: true, isTransient: true };
      return unreachable(error as NodeJS.ErrnoException, hasProxy);
    }
  };
  // Anthropic's list is part of its own API, which has other headers and gives 20 models at a time.
  const anthropic = { headers: { 'x-api-key': key, 'anthropic-version': '2023-06-01' }, query: { limit: 1000 } };
  return {
    post: (body, signal) => send(url, { method: 'POST', headers, body: JSON.stringify(body) }, signal),
    getModels: (signal) => send(listUrl, providerAt(endpoint.url) === 'anthropic' ? anthropic : { headers }, signal),
    explained(reply) {
      const detail = reply.detail && withoutKey(reply.detail, key);
      if (!refusesKey(reply)) return { ...reply, detail };
      return endpoint.key === undefined
        ? { ...reply, detail: `${detail} ${diagnosisAdvice['key-variable']}`, diagnosis: 'key-variable' }
        : { ...reply, detail: `${detail} Check the key that you gave for this endpoint.` };
    },
  };
}

/** By Node's error code. A retry cannot solve these. */
const tlsAdvice: readonly (readonly [RegExp, string])[] = [
  [/ALTNAME|PRX_TLS/, 'The certificate is for another host. Use its name in the URL.'],
  [/CERT_HAS_EXPIRED|CERT_NOT_YET_VALID/, "Have the certificate renewed, or correct this machine's clock."],
  [
    /CERT|UNABLE_TO_VERIFY|INVALID_CA/,
    'The certificate is not trusted. Set NODE_USE_SYSTEM_CA=1 to trust those of this computer, or set NODE_EXTRA_CA_CERTS to the PEM file of the authority that issued it.',
  ],
  [/WRONG_VERSION_NUMBER|PACKET_LENGTH_TOO_LONG/, 'The server does not use TLS. Try http:// in the URL.'],
];

function unreachable({ code = '', message }: NodeJS.ErrnoException, hasProxy: boolean): NoResponse {
  const tls = tlsAdvice.find(([codes]) => codes.test(code))?.[1];
  const proxy = 'Check the proxy in HTTPS_PROXY or HTTP_PROXY and its password, or list the host in NO_PROXY.';
  // undici gives the status with which a proxy refused the tunnel only in its message.
  const refusal = /^Proxy response \((40[37])\)/.exec(message)?.[1];
  const advice = tls ?? (refusal === '403' ? diagnosisAdvice.firewall : hasProxy ? proxy : '');
  return {
    failure: 'unreachable',
    detail: `${(code.startsWith('ERR_SSL') ? code : message.trim()) || code}. ${advice}`.trim(),
    diagnosis: refusal ? 'firewall' : /CERT|UNABLE_TO_VERIFY|INVALID_CA/.test(code) ? 'certificate' : undefined,
    wasSent: code === 'ECONNRESET' || code === 'UND_ERR_SOCKET',
    isTransient: tls === undefined && refusal === undefined,
  };
}

/** Providers show four or more characters of a key, or fewer next to stars. */
function withoutKey(message: string, key: string): string {
  const isPart = (word: string): boolean =>
    // An ordinary word may share letters with the key, as "project" does with "sk-proj-".
    /^[A-Z]?[a-z]+$/.test(word)
      ? key.includes(word)
      : /\*{3}/.test(word) || [...word.slice(3)].some((_, at) => key.includes(word.slice(at, at + 4)));
  const rest = key.length < 4 ? message : message.replaceAll(key, '[key]');
  return rest.replace(/[\w*-]{4,}/g, (word) => (isPart(word) ? '[key]' : word));
}
