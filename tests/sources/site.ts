// Serves small pages of a council on loopback.
import { startCouncilSite } from '../servers/council-site.ts';
import { listingAt } from './listing.ts';

export const page = (title: string, content: string, menu = '') =>
  `<!doctype html><meta charset=utf-8><title>${title} | Elmfield</title><nav><a href="/">Home</a>${menu}</nav><main><h1>${title}</h1>${content}</main>`;
export const link = (href: string, text: string) => `<p><a href="${href}">${text}</a></p>`;

export async function siteOf(pages: Record<string, string>) {
  const site = await startCouncilSite();
  for (const [path, body] of Object.entries(pages))
    site.route(path, { body, headers: body.startsWith('%PDF') ? { 'content-type': 'application/pdf' } : {} });
  return { ...site, list: (path = '/list', options = {}) => listingAt(site.origin + path, options) };
}
