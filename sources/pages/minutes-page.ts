// Recognises minutes that are a web page, and finds the pages on which they go on.
import { hash } from 'node:crypto';
import * as z from 'zod';
import { acquireConverter } from '#pipeline/readers/formats/converter.ts';
import { sourceLimits } from '#pipeline/readers/formats/limits.ts';
import type { LinkedPage, PageLink } from '#pipeline/readers/formats/messages.ts';
import type { Content, WebContext, WebEntry } from '../source.ts';
import { fileNameOf } from '../web/address.ts';
import { DownloadError } from '../web/failures.ts';
import { pageInstead, readPage, save } from '../web/responses.ts';
import { isDocumentName, isHome, type Lead } from './leads.ts';
import { open } from './open.ts';

/** A page with more dated links is a calendar. */
const maxDatedLinks = 3;
const maxParts = 100;

export function isMinutes(page: LinkedPage, { link, from, address }: Lead): boolean {
  const { hasAttendance, hasDecision, hasBody } = page.signs;
  const content = page.links.filter(
    ({ isNavigation, url }) => !isNavigation && url !== address && url !== page.address,
  );
  if (!page.holdsMeeting || content.some((each) => isTwin(each, page))) return false;
  const isNamed = !link || link.kind === 'minutes' || page.kind === 'minutes';
  const isDated = page.isDated || !!link?.date;
  if (hasAttendance && hasDecision && isDated) return isNamed || page.kind !== 'agenda';
  const isCalendar = !link?.date && content.filter(({ date }) => date).length > maxDatedLinks;
  if (isCalendar || isHome(new URL(page.address))) return false;
  if (
    !isDated &&
    page.links.some(({ kind, url }) => kind === 'minutes' && url !== page.address && !link && !hasAttendance)
  )
    return false;
  const hasBusiness = hasAttendance || (hasDecision && hasBody);
  if (isNamed)
    return hasBusiness || (isDated && (page.kind === 'minutes' || link?.kind === 'minutes' || hasDecision || hasBody));
  return hasBusiness && !!link.date && from?.page.kind === 'minutes' && page.kind !== 'agenda';
}

/** True if the link leads to the minutes of the meeting that its page shows. Those are taken instead of the page. */
const isTwin = (link: PageLink, page: LinkedPage): boolean =>
  link.kind === 'minutes' &&
  !link.isNext &&
  (link.date ? link.date === page.date : isDocumentName(fileNameOf(new URL(link.url)), link));

/** `/record/71?page=2` and `/record/71/2` extend `/record/71`. */
function extendsAddress(url: URL, first: URL): boolean {
  const kept = [...first.searchParams].every(
    ([name, value]) => url.searchParams.get(name) === value || /^(?:page?d?|pg|side|seite)$/i.test(name),
  );
  const stem = first.pathname.replace(/\.\w{2,5}$|\/$/, '');
  const rest = url.pathname.startsWith(stem) ? url.pathname.slice(stem.length) : 'other';
  return (
    url.host === first.host &&
    kept &&
    (url.pathname === first.pathname || /^[/_-][a-z/-]{0,8}\d{1,3}(?:\/|\.\w{2,5})?$/.test(rest))
  );
}

/** Rejects with a DownloadError if a further page cannot be read. `onPart` gets the address of each. */
export async function wholeMinutes(
  first: LinkedPage,
  context: Pick<WebContext, 'client' | 'converter'>,
  onPart: (url: URL) => void,
): Promise<Pick<WebEntry, 'page' | 'content'>> {
  const [parts, start] = [[first], new URL(first.address)];
  const tried = new Set([first.address]);
  for (const { links } of parts)
    for (const link of links) {
      const url = new URL(link.url);
      const isExtension = extendsAddress(url, start);
      const isNumbered = isExtension && /(?<!\d)[2-9]\/?$/.test(url.href) && !link.isNavigation;
      if (!(link.isNext || isNumbered) || url.host !== start.host || tried.has(link.url) || link.date) continue;
      if (tried.add(link.url).size > maxParts)
        throw new DownloadError('incomplete', `The minutes go on over more than ${maxParts} pages.`, {
          advice: 'Save them with a browser, and import the file.',
        });
      const opened = await open({ url, link }, context).catch((error: unknown) => {
        if (isExtension || !(error instanceof DownloadError)) throw error;
      });
      const page = opened?.reply;
      if (typeof page !== 'object' || parts.some(({ digest }) => digest === page.digest)) continue;
      // "Next" may also lead to the next meeting, and a print view repeats the attendance.
      const startsAgain = page.signs.hasAttendance && first.signs.hasAttendance && page.isDated;
      const isAlike = page.title === first.title && page.date === first.date && page.isDated;
      if (isExtension ? startsAgain && !link.isNext : startsAgain || !isAlike) continue;
      if (page.needs === 'sign-in' && first.needs !== 'sign-in') throw pageInstead(page);
      parts.push(page);
      onPart(url);
    }
  const { title, digest } = first;
  if (parts.length === 1) return { page: { title, digest } };
  return {
    page: { title, digest: hash('sha256', parts.map((each) => each.digest).join()) },
    content: () => joined(parts, context),
  };
}

async function joined(pages: readonly LinkedPage[], { client }: Pick<WebContext, 'client'>): Promise<Content> {
  const converter = await acquireConverter();
  try {
    const parts = pages.map(({ address, digest }) => ({ address, digest, path: converter.temporaryFile() }));
    for (const { address, digest, path } of parts) {
      const response = await client.request(new URL(address));
      await save(response, path, sourceLimits.textBytes);
      // This second answer may be another than the one that was listed.
      const page = await readPage(response, path, converter);
      if (page.digest !== digest && !pages.some(({ title }) => title === page.title)) throw pageInstead(page);
    }
    return {
      extension: 'html',
      text: await converter.run(parts[0]?.path ?? '', { kind: 'join-pages', parts }, z.string()),
    };
  } finally {
    await converter.release();
  }
}
