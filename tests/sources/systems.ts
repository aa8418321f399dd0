import { acquireConverter } from '#pipeline/readers/formats/converter.ts';
import { statusColumn } from '#schemas/edits/supplied.ts';
import { listAddress } from '#sources/list-address.ts';
import type { WebContext } from '#sources/source.ts';
import { listSystem } from '#sources/systems/listing.ts';
import type { AgendaSystem, Location } from '#sources/systems/system.ts';
import { WebClient } from '#sources/web/client.ts';
import { type MockResponse, startMock } from '../servers/mock.ts';

export const listAt = (system: AgendaSystem, location: Location, options: Partial<WebContext> = {}) =>
  list(location.root.href, options, async (url, context) => {
    const listing = await listSystem(system, location, url, context);
    if (!listing) throw new Error('It is no portal.');
    return { ...listing, leftOut: [] };
  });

export async function list(address: string, options: Partial<WebContext> = {}, lister = listAddress) {
  const client = new WebClient({ allowPrivateAddresses: true, signal: new AbortController().signal });
  await client.startAt([new URL(address)]);
  const converter = await acquireConverter();
  try {
    const context = { client, converter, depth: 3, maxDocuments: 5_000, isFile: () => false, ...options };
    const listing = await lister(new URL(address), context);
    const rows = listing.entries.map(({ kind, day, body, supplied }) =>
      [day, body, kind, supplied?.extra?.[statusColumn]?.replace('published', '')].filter(Boolean).join(' '),
    );
    return { ...listing, rows, codes: listing.gaps.map(({ code }) => code) };
  } finally {
    await Promise.all([converter.release(), client.close()]);
  }
}

/** Answers by path, with JSON or a page. */
export const serve = (routes: Record<string, (url: URL) => MockResponse['body']>) =>
  startMock(({ url }) => {
    const body = routes[url.pathname]?.(url);
    const headers = typeof body === 'string' ? { 'content-type': 'text/html; charset=utf-8' } : {};
    return body === undefined ? { status: 404 } : { body, headers };
  });

export const quick = { meetingsFrom: '2024-01-01', changedFrom: '2024-06-20' };
