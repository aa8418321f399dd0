// Collects the style sheets that were saved with web pages. Nothing is fetched, and nothing outside the delivery is read.
import { readFileSync, realpathSync, statSync } from 'node:fs';
import path from 'node:path';
import querystring from 'node:querystring';
import { sourceLimits } from '../limits.ts';
import type { Operation } from '../messages.ts';
import { pathSegments } from '../source.ts';
import { openBudget } from './formatted/budget.ts';
import { isRemote, maxImportDepth, StyleSheets } from './formatted/css/sheets.ts';
import { parseHtml } from './formatted/html/tree.ts';
import { packSheets } from './packed-sheets.ts';
import { decodePlainText } from './plain-text.ts';
import { siblingsOf } from './zip.ts';

interface Delivery {
  /** The page's path within it. */
  readonly page: string;
  /** Undefined if there is no such file, or it is larger than `maxBytes`. */
  read(file: string, maxBytes: number): Promise<Buffer | undefined>;
}

/** `file` is the ZIP file or the folder of the delivery. Returns null if no style sheet is there. */
export async function savedSheets(
  file: Buffer,
  request: Extract<Operation, { kind: 'style-sheets' }>,
): Promise<string | null> {
  const sheets = new Map<string, string>();
  const tried = new Set<string>();
  let room: number = sourceLimits.styleSheetBytes;
  for (const { copy, place } of request.pages) {
    const html = decodePlainText(readFileSync(copy));
    if (!/stylesheet|@import/i.test(html)) continue;
    const delivery = typeof place === 'string' ? folderAt(file.toString(), place) : await siblingsOf(file, place);
    const { elements } = parseHtml(html, openBudget());
    for (let depth = 0, known = -1; depth < maxImportDepth && known < sheets.size; depth++) {
      known = sheets.size;
      for (const address of new StyleSheets(elements, openBudget(), sheets).missing.difference(tried)) {
        const css =
          tried.add(address).size <= sourceLimits.styleSheets ? await sheetAt(address, delivery, room) : undefined;
        if (css !== undefined) sheets.set(address, css);
        room -= css?.length ?? 0;
      }
    }
  }
  return sheets.size > 0 ? packSheets(sheets) : null;
}

async function sheetAt(address: string, delivery: Delivery, maxBytes: number): Promise<string | undefined> {
  for (const file of filesFor(address, delivery.page)) {
    try {
      const bytes = await delivery.read(file, maxBytes);
      const css = bytes && decodePlainText(bytes);
      // A server's error page may have been saved in its place.
      if (css !== undefined) return /^\s{0,999}<(?!!--)/.test(css) ? undefined : css;
    } catch {
      // An unreadable style sheet is a missing one, which withholds the page.
    }
  }
  return undefined;
}

/** The paths in the delivery that an address may have been saved at. Programs that mirror a site keep its query. */
function filesFor(address: string, page: string): string[] {
  if (isRemote(address)) return [];
  const [whole = ''] = address.split('#', 1);
  const names = [whole, whole.replace('?', '@'), whole.split('?', 1)[0] ?? ''].map((name) =>
    querystring.unescape(name),
  );
  const parents = pathSegments(page).slice(0, -1);
  // The root of a mirrored site is one of the folders above the page.
  const folders = address.startsWith('/') ? [...parents.keys(), parents.length].reverse() : [parents.length];
  // Browsers save a style sheet under any name, but in a folder that is named after the page.
  const isOwn = (name: string): boolean =>
    /^[^/]{1,255}[_.-]\p{L}{5,12}\/[^/]{1,255}$/u.test(name) &&
    name.normalize().startsWith(path.posix.parse(page).name.normalize());
  return [...new Set(names)]
    .filter((name) => /\.css\b[^/]{0,255}$/i.test(name) || isOwn(name))
    .flatMap((name) =>
      folders.map((depth) => path.posix.join('.', ...parents.slice(0, depth), name.replaceAll('\\', '/'))),
    )
    .filter((file) => !file.startsWith('../'));
}

/** `root` is a real path, so a link that leads out of it is not followed. */
function folderAt(root: string, page: string): Delivery {
  const read = async (file: string, maxBytes: number): Promise<Buffer | undefined> => {
    const spellings = [file, file.normalize('NFC'), file.normalize('NFD')].map((each) => path.join(root, each));
    const found = spellings.find((each) => statSync(each, { throwIfNoEntry: false }));
    if (found === undefined) return undefined;
    const real = realpathSync(found);
    const stats = statSync(real);
    const isInside = real.startsWith(path.join(root, path.sep));
    return isInside && stats.isFile() && stats.size <= maxBytes ? readFileSync(real) : undefined;
  };
  return { page, read };
}
