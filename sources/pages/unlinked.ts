// Reads minutes that are a web page again, when no list leads to them any more.
import type { Download } from '../earlier-downloads.ts';
import type { WebContext, WebEntry } from '../source.ts';
import { DownloadError } from '../web/failures.ts';
import { isHome } from './leads.ts';
import { wholeMinutes } from './minutes-page.ts';
import { open } from './open.ts';

/** The entry as a list would give it. Rejects with a DownloadError if the page no longer has minutes. */
export async function minutesAt(
  entry: WebEntry,
  before: Download,
  context: Pick<WebContext, 'client' | 'converter'>,
): Promise<WebEntry> {
  const { url, reply } = await open({ url: entry.url, link: null }, context);
  if (reply === 'document') return entry;
  const whole = typeof reply === 'object' && (await wholeMinutes(reply, context, () => undefined));
  const isMinutes = typeof reply === 'object' && reply.holdsMeeting && reply.kind !== 'agenda' && !isHome(url);
  if (whole && (isMinutes || whole.page?.digest === before.validators.words)) return { ...entry, ...whole };
  throw new DownloadError('not_a_document', 'The page no longer has minutes.');
}
