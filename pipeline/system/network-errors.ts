// Explains why a connection to a server failed, by the error code of Node.js or OpenSSL.
import { errnoOf } from './system-errors.ts';

/** A predicate for "the server …". */
export function describeNetworkError(error: unknown): string {
  // undici gives the status of a proxy only in its message.
  const [, status] = /^Proxy [\w ]{1,30}\((\d{3})\)/.exec(error instanceof Error ? error.message : '') ?? [];
  if (status === '407')
    return 'cannot be reached, because the proxy wants a password (HTTP 407); give it as http://NAME:PASSWORD@HOST:PORT';
  if (status) return `cannot be reached, because the proxy refuses the connection (HTTP ${status})`;
  const code = errnoOf(error);
  if (code === null)
    return error instanceof Error && error.cause ? describeNetworkError(error.cause) : 'does not respond';
  if (code === 'ERR_TLS_CERT_ALTNAME_INVALID') return `has a TLS certificate for another host name (${code})`;
  if (code === 'CERT_HAS_EXPIRED') return `has an expired TLS certificate (${code})`;
  if (/CERT|^UNABLE_TO_VERIFY/.test(code))
    return `has an untrusted TLS certificate (${code}); for a private CA, set NODE_EXTRA_CA_CERTS`;
  if (/^(?:ERR_SSL|EPROTO)/.test(code)) return `failed the TLS handshake (${code}); check the URL's scheme and port`;
  if (code === 'ENOTFOUND' || code === 'EAI_AGAIN') return `has a host name that does not resolve (${code})`;
  return `does not respond (${code})`;
}
