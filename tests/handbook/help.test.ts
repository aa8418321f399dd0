// The app's Help: the manual with its pictures and its example, served without a network.
import fastify from 'fastify';
import { unzipSync } from 'fflate';
import { afterAll, expect, it } from 'vitest';
import { addHelp } from '#apps/server/routes/help.ts';
import { pages } from './pages.ts';

const app = fastify();
addHelp(app);
afterAll(() => app.close());

it('serves every page, picture and download that the manual links to', async () => {
  const targets = new Set<string>();
  for (const page of pages) {
    const { body } = await app.inject(`/help/${page}`);
    for (const [, link = ''] of body.matchAll(/(?:href|src)="(?!https:)([^"]+)"/g))
      targets.add(new URL(link, `http://localhost/help/${page}`).pathname);
  }
  expect([...targets]).toEqual(
    expect.arrayContaining(['/help/pictures/archive.png', '/help/example', '/help/importing.md']),
  );
  for (const target of targets) expect((await app.inject(target)).statusCode, target).toBe(200);
});

it('lists all pages of the manual beside a page, and marks that one', async () => {
  const [contents = ''] = (await app.inject('/help/review.md')).body.split('</nav>');
  expect(pages.filter((page) => !contents.includes(`"/help/${page}"`))).toEqual([]);
  expect(contents).toContain('aria-current="page">Review a meeting</a>');
});

it('packs the example', async () => {
  expect(Object.keys(unzipSync((await app.inject('/help/example')).rawPayload)).sort()).toEqual([
    'aflevering/2024-01-16.pdf',
    'aflevering/2024-04-09.pdf',
    'book/0001.jpg',
    ...['01-16', '03-12', '05-14', '09-10'].map((day) => `delivery/2024-${day}.pdf`),
    'finding-aid.csv',
  ]);
});

it('keeps the text of a link to a source file, which the package lacks', async () => {
  const { body } = await app.inject('/help/architecture.md');
  expect(body).toContain('word lists');
  expect(body).not.toContain('href="../');
});

it.each(['pictures/make.ts', 'example/finding-aid.csv', '..%2FREADME.md'])('does not serve %s', async (name) => {
  expect((await app.inject(`/help/${name}`)).body).toContain('The manual has no such page.');
});

it.each([
  ['/help', '/help/README.md'],
  ['/help/', 'README.md'],
])('redirects %s to %s', async (address, location) => {
  expect((await app.inject(address)).headers.location).toBe(location);
});
