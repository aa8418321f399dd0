// The options of the website as the review app gives them, and their copy in the store. None of them is a path.
import * as z from 'zod';
import { logoTypeOf, maxLogoKilobytes } from '#exports/site/logo.ts';
import { siteLocales } from '#exports/site/options.ts';
import { parseOwnerLinks } from '#exports/site/owner-links.ts';
import { parseBaseUrl } from '#exports/site/sitemap.ts';
import { parseStored } from '#pipeline/store/objects/json.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { isReadOnly, orCorruption } from '#pipeline/system/system-errors.ts';

const text = z.string().trim().min(1).max(2000);

export const siteSettings = z
  .strictObject({
    title: text,
    logo: z.base64().describe(`a PNG, JPEG or SVG image of up to ${maxLogoKilobytes} kB`),
    locale: z.enum(siteLocales),
    baseUrl: text,
    contactUrl: text,
    privacyUrl: text,
    accessibilityUrl: text,
    people: z.boolean(),
    pdf: z.boolean(),
  })
  .partial();
export type SiteSettings = z.infer<typeof siteSettings>;

const storedKeys = (store: Store): Promise<string[]> => Array.fromAsync(store.list('site/'), ({ key }) => key);

/** Damaged settings count as none, so that they can be entered again. */
export async function readSettings(store: Store): Promise<SiteSettings> {
  const key = (await storedKeys(store)).at(-1) ?? keys.siteSettings(0);
  const read = store.get(key).then((bytes) => (bytes ? parseStored(siteSettings.strip(), bytes, key) : {}));
  const settings = await orCorruption(read);
  return settings instanceof Error ? {} : settings;
}

/** Throws `bad_args` for an invalid address or logo. A read-only store keeps none. */
export async function saveSettings(store: Store, settings: SiteSettings): Promise<void> {
  parseOwnerLinks(settings);
  if (settings.baseUrl !== undefined) parseBaseUrl(settings.baseUrl);
  const logo = settings.logo === undefined ? null : Buffer.from(settings.logo, 'base64');
  if (logo && (logo.length > maxLogoKilobytes * 1000 || logoTypeOf(logo) === null))
    throw new MinutebookError('bad_args', `The logo must be a PNG, JPEG or SVG image of up to ${maxLogoKilobytes} kB.`);
  const earlier = await storedKeys(store);
  const key = keys.siteSettings(Number(earlier.at(-1)?.replaceAll(/\D/g, '') ?? 0) + 1);
  try {
    await store.putIfAbsent(key, Buffer.from(JSON.stringify(settings)));
    for (const stale of earlier) await store.delete(stale);
  } catch (error) {
    if (!isReadOnly(error)) throw error;
  }
}
