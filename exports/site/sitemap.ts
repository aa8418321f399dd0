// The sitemap of a site, as sitemaps.org defines it.
// The sitemap package only streams, and collecting its parts for the site folder takes more code than this.
import { MinutebookError } from '#pipeline/system/errors.ts';
import { element, xmlDocument } from '../xml/markup.ts';
import type { SiteFile } from './folder/site-folder.ts';

/** The limit of the protocol for one file. */
const maxUrls = 50_000;

/** Returns the address with a final slash. Throws `bad_args` unless it is a plain HTTP address. */
export function parseBaseUrl(text: string): string {
  const url = URL.parse(text.trim());
  if (url === null || !/^https?:$/.test(url.protocol) || url.href !== url.origin + url.pathname)
    throw new MinutebookError('bad_args', 'The base URL must be an address such as https://example.org/minutes/.');
  return url.href.endsWith('/') ? url.href : `${url.href}/`;
}

/** `sitemap.xml` lists the pages, or the parts if there are too many. */
export function* sitemaps(baseUrl: string, pages: readonly string[]): Iterable<SiteFile> {
  const list = (root: string, entry: string, files: readonly string[]): string => {
    const entries = files.map((file) => element(entry, {}, element('loc', {}, baseUrl + file)).xml);
    return xmlDocument(
      element(root, { xmlns: 'http://www.sitemaps.org/schemas/sitemap/0.9' }, { xml: entries.join('\n') }),
    );
  };
  if (pages.length <= maxUrls) return yield ['sitemap.xml', list('urlset', 'url', pages)];
  const parts = Array.from({ length: Math.ceil(pages.length / maxUrls) }, (_, index) => `sitemap-${index + 1}.xml`);
  for (const [index, part] of parts.entries())
    yield [part, list('urlset', 'url', pages.slice(index * maxUrls, (index + 1) * maxUrls))];
  yield ['sitemap.xml', list('sitemapindex', 'sitemap', parts)];
}
