// Chooses the proxy for a request from HTTPS_PROXY, HTTP_PROXY and NO_PROXY.
import { BlockList, isIPv4 } from 'node:net';
import type { Agent, Dispatcher } from 'undici';
import { MinutebookError } from './errors.ts';

/** For undici's requests to this address. Throws `bad_args` if the proxy is not a URL. */
export async function proxyDispatcher(
  url: URL,
  options: Agent.Options = {},
): Promise<{ dispatcher: Dispatcher; hasProxy: boolean }> {
  const { EnvHttpProxyAgent } = await import('undici');
  const proxy = proxyFor(url);
  const dispatcher = new EnvHttpProxyAgent({ ...options, httpProxy: proxy, httpsProxy: proxy, noProxy: exemptHosts() });
  return { dispatcher, hasProxy: proxy !== '' };
}

const variable = (name: string): string | undefined => process.env[name] || process.env[name.toUpperCase()];

/** A proxy cannot reach a model on this machine, and should not see its requests. */
function exemptHosts(): string {
  const { no_proxy: lower, NO_PROXY: upper } = process.env;
  return (lower ?? upper) === undefined ? '127.0.0.0/8,::1' : [lower, upper].join(',');
}

/** Empty for none. undici matches the names in NO_PROXY, but not its address ranges. */
function proxyFor({ protocol, hostname }: URL): string {
  const proxy = ((protocol === 'https:' && variable('https_proxy')) || variable('http_proxy'))?.trim();
  const ranges = new BlockList();
  for (const [, address = '', bits] of exemptHosts().matchAll(/([\d.]{7,15})\/(3[0-2]|[12]?\d)\b/g))
    if (isIPv4(address)) ranges.addSubnet(address, Number(bits));
  if (!proxy || hostname === 'localhost' || ranges.check(hostname)) return '';
  const address = proxy.includes('://') ? proxy : `http://${proxy}`;
  if (/^(?:https?|socks5?):$/.test(URL.parse(address)?.protocol ?? '')) return address;
  throw new MinutebookError('bad_args', 'HTTPS_PROXY or HTTP_PROXY must be a URL such as http://proxy.example:8080.');
}
