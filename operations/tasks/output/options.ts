// The options that exports and the website share.
import * as z from 'zod';
import type { Warning } from '../warning.ts';

const text = z.string().optional();

/** Which meetings to include. `until` is inclusive. */
export const meetingFilter = z.strictObject({
  body: text,
  organization: text,
  from: text,
  until: text,
  language: text,
});

export const staleFeed: Warning<'stale_feed'> = {
  code: 'stale_feed',
  message:
    'The store is read-only and its change feed lacks the latest changes. Run `minutebook changes` with write access.',
};
