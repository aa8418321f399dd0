// Keeps a server from fetching addresses of its own machine or network for its users.
import type { LookupAddress } from 'node:dns';
import { lookup } from 'node:dns/promises';
import ipaddr from 'ipaddr.js';
import { buildConnector } from 'undici';
import { DownloadError } from './failures.ts';

export interface Network {
  resolve(hostname: string): Promise<LookupAddress[]>;
  /** Connects to one of these addresses, without resolving the name again. */
  connectorTo(addresses: LookupAddress[]): buildConnector.connector;
}

export const systemNetwork: Network = {
  resolve: (hostname) => lookup(hostname, { all: true }),
  connectorTo: (addresses) =>
    buildConnector({
      autoSelectFamily: true,
      // Not at once, or a connection could fail before its socket has listeners.
      lookup: (_name, _options, done) => queueMicrotask(() => done(null, addresses)),
    }),
};

function isPublic({ address }: LookupAddress): boolean {
  const parsed = ipaddr.process(address);
  // A network without IPv4 reaches it through NAT64, which has the address in the last four bytes.
  const target = parsed.range() === 'rfc6052' ? ipaddr.fromByteArray(parsed.toByteArray().slice(12)) : parsed;
  return target.range() === 'unicast';
}

const refusal = (hostname: string): DownloadError =>
  new DownloadError('private_address', `${hostname} is in a private network.`);

async function publicAddresses(hostname: string, network: Network): Promise<LookupAddress[]> {
  const addresses = await network.resolve(hostname.replace(/^\[|\]$/g, ''));
  if (addresses.every(isPublic)) return addresses;
  throw refusal(hostname);
}

/** `unknown` is for a name that does not resolve. */
export const rangeOf = ({ hostname }: URL, network: Network): Promise<'public' | 'private' | 'unknown'> =>
  publicAddresses(hostname, network).then(
    () => 'public',
    (error: unknown) => (error instanceof DownloadError ? 'private' : 'unknown'),
  );

/** Checks the very addresses that it connects to, so a name cannot change its meaning in between. */
export const guardedConnector =
  (network: Network): buildConnector.connector =>
  (options, done) =>
    void publicAddresses(options.hostname, network)
      .then((addresses) => network.connectorTo(addresses)(options, done))
      .catch((error: Error) => done(error, null));

/** A proxy makes the connection itself, and may know names that this machine cannot look up. */
export async function checkBeforeProxy(url: URL, network: Network, allowsUnknown: boolean): Promise<void> {
  const range = await rangeOf(url, network);
  if (range === 'private') throw refusal(url.hostname);
  if (range === 'unknown' && !allowsUnknown)
    throw new DownloadError(
      'private_address',
      `This machine cannot look up ${url.hostname}, so it may be in a private network.`,
    );
}
