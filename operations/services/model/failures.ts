// Names the cause of a failed request to a model, so that the app can say it in a plain sentence of its language.
import { type FailedReply, refusesKey } from '#assist/endpoint/reply.ts';
import type { FailureCause } from './schemas.ts';

export function causeOf(reply: FailedReply): FailureCause {
  const { failure, status, diagnosis } = reply;
  if (refusesKey(reply)) return 'key';
  if (failure === 'unreachable' || failure === 'timeout' || failure === 'refused') return failure;
  if (failure === 'context-overflow') return 'too-long';
  if (failure === 'invalid' || failure === 'truncated') return 'unusable';
  if (diagnosis === 'credit') return 'credit';
  if (diagnosis) return diagnosis === 'firewall' ? 'unreachable' : 'provider';
  if (failure === 'rate-limited') return 'quota';
  return status === 404 ? 'not-found' : 'provider';
}
