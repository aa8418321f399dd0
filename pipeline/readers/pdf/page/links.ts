// Extracts the box and URL of each link annotation on a page.
import type { AnnotationData, Page } from 'pdfjs-dist/legacy/build/pdf.worker.mjs';
import type { z } from 'zod';
import { centreIn } from '#extractors/judgement/pictures.ts';
import type { Box, link, Word } from '#schemas/pages.ts';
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

/** A URL often repeats the text of its link, so it goes where that text is redacted. */
export function withoutRedacted(links: Link[], words: readonly Word[], marks: readonly Box[]): Link[] {
  if (links.length === 0) return links;
  const gone = words.filter(({ hidden }) => hidden === 'redacted' || hidden === 'covered').map(({ box }) => box);
  return links.filter(
    ({ box }) => !gone.some((word) => centreIn(word, box)) && !marks.some((mark) => centreIn(box, mark)),
  );
}

/** pdf.js marks URLs without a known scheme, such as relative file names, as unsafe. */
function urlOf({ subtype, url, unsafeUrl }: AnnotationData): string | null {
  if (subtype !== 'Link') return null;
  const address = url ?? unsafeUrl;
  return typeof address === 'string' && isAddress(address) ? address : null;
}

/** A relative address, or one with an allowed scheme. Browsers ignore control characters within a scheme. */
export function isAddress(address: string): boolean {
  if (address === '' || address.length > longestUrl) return false;
  return addresses.test(address) || !scheme.test(address.replace(/[\s\p{Cc}]/gu, ''));
}
