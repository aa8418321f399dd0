// Recognises web addresses, and gives the form of one that may be shown and stored.
import { hash } from 'node:crypto';
import { importedExtension } from '#pipeline/readers/formats/file-kind.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { isWebAddress } from '#pipeline/system/local-paths.ts';

export { isWebAddress };

/** Throws `bad_args`, without repeating the text, which may hold a password. */
export function parseAddress(text: string): URL {
  const url = isWebAddress(text) ? URL.parse(text) : null;
  if (url === null) throw new MinutebookError('bad_args', 'A web address must look like https://example.org/minutes.');
  return url;
}

/** Parameters as `name=value`. A short number is the session of a council, and not that of a visitor. */
const secrets = [
  /^(?:(?:j|php|asp)?sess(?:ion)?_?id|sid)=.{16}/i,
  /^(?:x-(?:amz|goog)-[^=]{1,40}|sig|signature|[^=]{0,40}(?:token|secret)|(?:api|access|auth|rl)[-_]?key)=/i,
  /^(?:cfid|auth|pass|password|passwd|pwd|jwt)=/i,
];
/** The other parts of a signature by Amazon, Google or Azure, which change with it. */
const signedField = /^(?:expires|policy|key-pair-id|awsaccesskeyid|googleaccessid|s(?:[eiprstv]|pr|rt|k[a-z]{1,3}))=/i;

/** Also without its fragment. It stays the same when a site signs its links anew. */
export function withoutSecrets(address: string | URL): string {
  const url = parseAddress(String(address));
  Object.assign(url, { username: '', password: '', hash: '' });
  url.pathname = url.pathname.replace(/;jsessionid=[^/;]{0,200}|\/\(S\(\w{1,60}\)\)/i, '');
  const pairs = url.search.slice(1).split('&');
  const dropped = pairs.some((pair) => /^sig(?:nature)?=/i.test(pair)) ? [...secrets, signedField] : secrets;
  url.search = pairs.filter((pair) => !dropped.some((secret) => secret.test(pair))).join('&');
  // In `download?token=…`, nothing else tells one document from another.
  const tokens = pairs.filter((pair) => /^(?:file|doc|document|download|page|next|continuation)?_?token=/i.test(pair));
  if (tokens.length > 0 && !/\d/.test(url.search) && !importedExtension.test(url.pathname))
    url.hash = hash('sha256', tokens.join()).slice(0, 8);
  return url.href;
}

/** The addresses of a page's links. Where only a token sets two apart and their labels differ, the label does. */
export function addressesOf(links: readonly { readonly url: string; readonly label: string }[]): string[] {
  const plain = links.map((link) => ({ ...link, address: withoutSecrets(link.url), full: link.url.split('#')[0] }));
  const groups = Map.groupBy(plain, ({ address }) => address);
  return plain.map(({ address, full, label }) => {
    const group = groups.get(address) ?? [];
    const [own] = group.filter((other) => other.full === full);
    const isShared = group.some((other) => other.full !== full && other.label !== label);
    return isShared ? `${address.split('#')[0]}#${hash('sha256', own?.label ?? label).slice(0, 8)}` : address;
  });
}

export function decoded(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}

export const fileNameOf = ({ pathname }: URL): string => decoded(pathname.split('/').at(-1) ?? '').split(';')[0] ?? '';
