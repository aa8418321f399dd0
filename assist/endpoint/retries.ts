// Decides whether a failed request is sent again, and after how long.
import { retryAfter } from '#pipeline/system/retry-after.ts';
import type { HttpResponse, NoResponse } from './connection.ts';
import type { FailedReply } from './reply.ts';

/** Seven doubling pauses outlast a quota that is counted by the minute, and a short overload. */
export const maxRetries = { busy: 7, other: 2 } as const;
/** In milliseconds. */
const pauses = { first: 500, longest: 600_000 } as const;
const units: Readonly<Record<string, number>> = { ms: 1, s: 1_000, m: 60_000, h: 3_600_000 };

/** Gemini's daily quota still asks for a retry within a minute. */
const lastingQuota = /PerDay/;

/** The milliseconds to wait after so many retries, or null to give up. */
export function retryPause(reply: FailedReply, response: HttpResponse | NoResponse, retries: number): number | null {
  const isQuota = reply.failure === 'rate-limited';
  const isBusy = isQuota || reply.diagnosis === 'overloaded';
  if (reply.diagnosis === 'credit' || retries >= maxRetries[isBusy ? 'busy' : 'other']) return null;
  const backoff = pauses.first * 2 ** retries;
  if ('failure' in response) return response.isTransient ? backoff : null;
  const { status = 0 } = reply;
  if (isQuota ? lastingQuota.test(response.text) : status < 500 && status !== 408 && status !== 409) return null;
  const asked = askedPause(response);
  if (asked === undefined) return backoff;
  // Servers round the time down, and other requests may take the freed quota first.
  return asked > pauses.longest ? null : Math.max(0, asked) + backoff / 10;
}

function askedPause({ headers, text }: HttpResponse): number | undefined {
  const after = retryAfter(headers['retry-after']?.toString()) ?? NaN;
  // Gemini, OpenAI and Azure write "retryDelay": "15s", "try again in 1m3.5s" and "retry after 20 seconds".
  const written = /(?:retryDelay|(?:try again|retry) (?:in|after))[\\": ]{1,9}((?:[\d.]{1,20} ?(?:ms|[hms])){1,3})/i;
  const parts = [
    ...(written
      .exec(text)?.[1]
      ?.toLowerCase()
      .matchAll(/([\d.]{1,20}) ?(ms|[hms])/g) ?? []),
  ];
  return [
    Number(headers['retry-after-ms']),
    after * 1_000,
    parts.length > 0 ? parts.reduce((sum, [, count, unit = '']) => sum + Number(count) * (units[unit] ?? 0), 0) : NaN,
    // OpenRouter gives the time in milliseconds since 1970.
    Number(/X-RateLimit-Reset[": ]{1,9}(\d{13})/i.exec(JSON.stringify(headers) + text)?.[1]) - Date.now(),
  ].find(Number.isFinite);
}
