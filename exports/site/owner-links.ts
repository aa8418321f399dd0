// The owner's links in the footer of every page.
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { SiteOptions } from './options.ts';

const kinds = ['contact', 'privacy', 'accessibility'] as const;
const protocols: readonly string[] = ['https:', 'http:', 'mailto:', 'tel:'];
const maxLength = 2_000;

export interface OwnerLink {
  readonly kind: (typeof kinds)[number];
  readonly href: string;
}

/** Blank options give no link. Throws `bad_args` for anything but a web address, an e-mail address or a `tel:` link. */
export function parseOwnerLinks(options: SiteOptions): OwnerLink[] {
  return kinds.flatMap((kind) => {
    const text = options[`${kind}Url`]?.trim() ?? '';
    if (text === '') return [];
    const isEmail = /^[^\s@:/]{1,64}@[^\s@:/]{3,255}$/.test(text);
    const url = URL.parse(isEmail ? `mailto:${text}` : text.replace(/^www\./i, 'https://www.'));
    const isLink = url !== null && protocols.includes(url.protocol) && url.pathname !== '';
    if (!isLink || url.username + url.password !== '' || text.length > maxLength)
      throw new MinutebookError(
        'bad_args',
        `The ${kind} link must be a web address such as https://example.org/${kind}, without a password, or an e-mail address.`,
      );
    return [{ kind, href: url.href }];
  });
}
