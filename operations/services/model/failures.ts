// Names the cause of a failed request to a model, so that the app can say it in a plain sentence of its language.
import type { FailedReply } from '../../../assist/endpoint/reply.ts';
import type { FailureCause } from './schemas.ts';

export function causeOf({ failure, status = 0, detail = '', diagnosis }: FailedReply): FailureCause {
  if (failure === 'unreachable' || failure === 'timeout' || failure === 'refused') return failure;
  if (failure === 'context-overflow') return 'too-long';
  if (failure === 'invalid' || failure === 'truncated') return 'unusable';
  if (diagnosis === 'credit') return 'credit';
  if (diagnosis) return diagnosis === 'firewall' ? 'unreachable' : 'provider';
  if (failure === 'rate-limited') return 'quota';
  // Gemini refuses a key with status 400.
  if (status === 401 || status === 403 || (status === 400 && /API[ _]key/i.test(detail))) return 'key';
  return status === 404 ? 'not-found' : 'provider';
}
