// Decides whether a site may give the address that a document came from, on its page and in its data.
import { isIP } from 'node:net';
import { quotesTest } from '#catalogue/protection/masked-quotes.ts';
import { withoutAddress } from '#pipeline/public/source-names.ts';
import { readArchiveMasks } from '#pipeline/store/edits/archive-masks.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { decoded, withoutSecrets } from '#sources/web/address.ts';

/** The form of an address that the public may see, or null. */
export type AddressFilter = (address: string) => string | null;

/** A name without a dot, and those that are reserved or customary in private networks. */
const privateHost =
  /^[^.]{0,253}$|^intra(?:net)?\.|\.(?:local|localhost|localdomain|internal|intranet|intern|lan|corp|home|private|arpa)$/;

/** An address can have a masked name that its document does not print. It looks no host up, so that a site is repeatable. */
export async function addressFilter(store: Store): Promise<AddressFilter> {
  const isMasked = quotesTest(new Set((await readArchiveMasks(store)).map(({ quote }) => quote)));
  return (address) => {
    const url = /^https?:\/\/[^█]+$/i.test(address) ? URL.parse(address) : null;
    if (!url || isIP(url.hostname) || privateHost.test(url.hostname.replace(/\.$/, ''))) return null;
    const words = decoded(url.pathname + url.search).match(/\p{Lu}?\p{Ll}+|\p{L}+/gu) ?? [];
    // Only a word with a capital is taken for a name.
    const text = words.map((word) => word.charAt(0).toUpperCase() + word.slice(1)).join(' ');
    return isMasked(text) ? null : withoutSecrets(url);
  };
}

export const withAddress = (record: MinutesRecord, sourceUrl: string | null): MinutesRecord =>
  sourceUrl === null ? withoutAddress(record) : { ...record, supplied: { ...record.supplied, sourceUrl } };
