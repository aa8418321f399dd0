// The options that exports and the website share.
import * as z from 'zod';
import type { Warning } from '../warning.ts';

const text = z.string().optional();

/** The store remembers the source or output, for `update`. */
export const rememberOption = z.boolean().default(true);

/** Which meetings to include. `until` is inclusive. */
export const meetingFilter = z.strictObject({
  body: text,
  organization: text,
  from: text,
  until: text,
  language: text,
});

/** The address under which the website is served. It gets a final slash. */
export const siteUrl = z
  .string()
  .trim()
  .refine(
    (given) => /^https?:\/\/[^@?#]+$/iu.test(given) && URL.canParse(given),
    'It must be an address such as https://example.org/minutes/',
  )
  .transform((given) => new URL(given).href.replace(/\/(?:index\.html)?$|$/u, '/'))
  .optional();

export const staleFeed: Warning<'stale_feed'> = {
  code: 'stale_feed',
  message:
    'The store is read-only and its change feed lacks the latest changes. Run `minutebook changes` with write access.',
};
