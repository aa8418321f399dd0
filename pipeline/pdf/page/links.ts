// Extracts the box and URL of each link annotation on a page.
import type { AnnotationData, Page } from 'pdfjs-dist/legacy/build/pdf.worker.mjs';
import type { z } from 'zod';
import type { link } from '../../../schemas/pages.ts';
import { boundsOf, boxOf, imageOf } from '../matrix.ts';
import type { PageFrame } from './page-frame.ts';

export type Link = z.infer<typeof link>;

/** The usual URL length limit of browsers and servers. */
const longestUrl = 2_048;

/** Allowed schemes. Active ones such as `javascript:` and `file:` are dropped. */
const addresses = /^(?:https?:|ftp:|mailto:|tel:)/i;
const scheme = /^[a-z][a-z0-9+.-]*:/i;

export async function linksOf(page: Page, { toDisplay }: PageFrame, max: number): Promise<Link[]> {
  const links: Link[] = [];
  for (const { data } of await page._parsedAnnotations) {
    const url = urlOf(data);
    const rect = boundsOf(data.rect);
    if (url !== null && rect !== null && links.length < max) links.push({ box: boxOf(imageOf(toDisplay, rect)), url });
  }
  return links;
}

/** pdf.js marks URLs without a known scheme, such as relative file names, as unsafe. */
function urlOf({ subtype, url, unsafeUrl }: AnnotationData): string | null {
  if (subtype !== 'Link') return null;
  const address = url ?? unsafeUrl;
  if (typeof address !== 'string' || address === '' || address.length > longestUrl) return null;
  return addresses.test(address) || !scheme.test(address) ? address : null;
}
