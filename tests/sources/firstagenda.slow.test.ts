// The documents that are made of FirstAgenda's replies.
import path from 'node:path';
import { expect, it } from 'vitest';
import { download } from '#sources/download.ts';
import type { Download } from '#sources/earlier-downloads.ts';
import { listAddress } from '#sources/list-address.ts';
import type { WebEntry } from '#sources/source.ts';
import { scratchFolder } from '../scratch.ts';
import { list, serve } from './systems.ts';

const head = { Id: 'a1', Dato: '2023-03-14T17:00:00', Navn: 'Referat', Afsluttet: true };
const item = (Navn: string, field: object) => ({
  ...{ Punktnummer: 1, Navn, SagsNummer: '23-0971' },
  ...{ Felter: [field], Bilag: [{ Id: 'b1', Navn: 'Kort & skitse' }] },
});

/** The client closes with the listing, so the document is made within it. */
async function entryOf(...Dagsordenpunkter: object[]): Promise<WebEntry & { text: string }> {
  const { url } = await serve({
    '/api/agenda/udvalgsliste': () => ({ Udvalg: { alle: [{ Id: 'u', Navn: 'Byrådet', Moeder: [head] }] } }),
    '/api/agenda/dagsorden/a1': () => ({ Udvalg: { Navn: 'Byrådet' }, Moede: head, Dagsordenpunkter }),
  });
  let text = '';
  const { entries } = await list(`${url}/api/agenda/udvalgsliste`, {}, async (...args) => {
    const listing = await listAddress(...args);
    text = (await listing.entries[0]?.content?.())?.text ?? '';
    return listing;
  });
  return { ...(entries[0] as WebEntry), text, content: async () => ({ extension: 'html', text }) };
}

it('leaves a document as 0.19.0 has stored it, until it changes', async () => {
  const before = {
    validators: { words: '292a40f546b0f3d6999d792ffa4e1e87617d01b1eb460dbe664fe70b5b71639f' },
  } as Download;
  const tools = { file: path.join(scratchFolder(), 'firstagenda.html') } as Parameters<typeof download>[2];
  const same = await entryOf(item('Cykelsti', { Html: '<p>Godkendt.</p>' }));
  expect([same.text, await download(same, before, tools)]).toEqual([expect.stringContaining('#stated-'), null]);
  const changed = await entryOf(item('Cykelsti', { Html: '<p>Ikke godkendt.</p>' }));
  expect(await download(changed, before, tools)).toMatchObject({ name: '2023-03-14 Referat.html' });
});

it('takes an empty link for a closed item where the others have one', async () => {
  const { text } = await entryOf(
    item('Cykelsti', { Html: '<p>Godkendt.</p>', Link: 'https://example.org/1' }),
    item('Salg af grund', { Html: '<p>SECRET</p>', Link: '' }),
  );
  expect(text).toMatch(/^(?!.*SECRET).*Godkendt.*Salg af grund/s);
});
