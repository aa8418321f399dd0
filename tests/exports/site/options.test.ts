import fs from 'node:fs';
import path from 'node:path';
import { afterAll, afterEach, describe, expect, it, vi } from 'vitest';
import { logoStyle } from '#exports/site/logo.ts';
import { bodyKey, isSitePath, itemAnchors, paths } from '#exports/site/paths.ts';
import { parseBaseUrl, sitemaps } from '#exports/site/sitemap.ts';
import { hashesBelow } from '#tests/apps/command.ts';
import { emptyFolder, removeFolders } from '../exporting.ts';
import { filesOf, freshSite, meeting, publish, read, storeWith } from './publishing.ts';

afterAll(removeFolders);
afterEach(() => vi.unstubAllEnvs());

const first = meeting('cykelsti');

describe('errors', () => {
  it('stop a second run in the same folder', async () => {
    const [store, out] = [await storeWith(first), emptyFolder()];
    const results = await Promise.allSettled([publish(store, out), publish(store, out)]);
    expect(results.flatMap((result) => (result.status === 'rejected' ? [result.reason.code] : []))).toEqual([
      'conflict',
    ]);
    expect(hashesBelow(out)).toEqual(await freshSite(store));
  });

  it('refuse a site that holds the store or lies in it', async () => {
    const store = await storeWith(first);
    for (const out of [path.dirname(store.place), store.place, path.join(store.place, 'site')])
      await expect(publish(store, out)).rejects.toThrow(/must not contain each other/);
  });

  it('say what to do if Pagefind is missing', async () => {
    vi.stubEnv('PAGEFIND_BINARY_PATH', path.join(emptyFolder(), 'missing'));
    await expect(publish(await storeWith(first), emptyFolder())).rejects.toThrow(/Pagefind.*Install minutebook again/);
  });

  it.each([
    ['text', 'not a complete'],
    ['\x89PNG\r\n\x1a\ncut off', 'not a complete'],
    ['<html><svg xmlns="http://www.w3.org/2000/svg"></svg></html>', 'not a complete'],
    [' '.repeat(600_000), 'larger than'],
    [null, 'does not exist'],
  ])('explain bad logo %#', async (content, message) => {
    const file = path.join(emptyFolder(), 'logo.png');
    if (content !== null) fs.writeFileSync(file, content, 'latin1');
    await expect(logoStyle(file)).rejects.toThrow(message);
  });

  it.each(['example.org', 'ftp://example.org/', 'https://example.org/?a', 'https://me:pw@example.org/'])(
    'refuse the base URL %s',
    (url) => {
      expect(() => parseBaseUrl(url)).toThrow('base URL');
    },
  );
});

describe("the owner's links", () => {
  it('are on every page, and go when a rerun lacks them', async () => {
    const [store, out] = [await storeWith(first), emptyFolder()];
    await publish(store, out, {
      contactUrl: ' arkiv@example.org ',
      privacyUrl: 'www.example.org/data?a=1&b="2"',
      accessibilityUrl: 'https://example.org/tilgang',
    });
    const footerOf = (file: string) =>
      read(out, file)
        .split('<footer>')[1]
        ?.replace(/<a href="[./]*feed\.xml">/, '');
    const footers = () => [...new Set(filesOf(out).map(footerOf))];
    expect(footers()).toEqual([
      expect.stringContaining(
        '<a href="mailto:arkiv@example.org">Kontakt</a> · <a href="https://www.example.org/data?a=1&#38;b=%222%22">Privatlivspolitik</a> · <a href="https://example.org/tilgang">Tilgængelighedserklæring</a>',
      ),
    ]);
    const { droppedOptions } = await publish(store, out, { contactUrl: '' });
    expect(droppedOptions).toEqual(['accessibilityUrl', 'contactUrl', 'privacyUrl']);
    expect(footers()).toEqual([expect.not.stringContaining('<a ')]);
  });

  it.each([
    'javascript:alert(1)',
    'data:text/html,a',
    'C:\\privacy.html',
    'privacy',
    'mailto:',
    'https://me:pw@example.org/',
  ])('cannot be %s', async (privacyUrl) => {
    await expect(publish(await storeWith(first), emptyFolder(), { privacyUrl })).rejects.toThrow(
      'The privacy link must be',
    );
  });
});

describe('addresses', () => {
  it('are lowercase ASCII and distinct for any body', () => {
    const keys = ['by/raad', 'by/совет', 'by/дума', 'by/raad.split-1', `by/${'a'.repeat(300)}`, null].map(bodyKey);
    expect(new Set(keys).size).toBe(keys.length);
    expect(keys.filter((key) => !isSitePath(paths.body(key)))).toEqual([]);
  });

  it('of items follow their printed numbers', () => {
    const items = ['7', '7.a', '7', null, null].map((number, index) => ({ id: `i${index}`, number, level: 1 }));
    expect([...itemAnchors(items).values()]).toEqual(['item-7', 'item-7-a', 'item-7_2', 'item-_1', 'item-_2']);
  });

  it.each([
    ['7 >a) >b) 8 >a) >>i', '7 7-a 7-b 8 8-a 8-a-i'],
    ['1 >1 >12 >1.3 >1d', '1 1-1 1-12 1-3 1d'],
    ['7 >a 7.a', '7 a 7-a'],
  ])('of sub-items have their parent’s number: %s', (numbers, anchors) => {
    const items = numbers
      .split(' ')
      .map((each, index) => ({ id: `i${index}`, number: each.replaceAll('>', ''), level: each.split('>').length }));
    expect([...itemAnchors(items).values()].join(' ').replaceAll('item-', '')).toBe(anchors);
  });

  it('fill several sitemaps beyond 50,000', () => {
    const files = [
      ...sitemaps(
        'https://example.org/',
        Array.from({ length: 50_001 }, (_, index) => `${index}.html`),
      ),
    ];
    expect(files.map(([name, xml]) => [name, String(xml).split('<loc>').length - 1])).toEqual([
      ['sitemap-1.xml', 50_000],
      ['sitemap-2.xml', 1],
      ['sitemap.xml', 2],
    ]);
  });
});
