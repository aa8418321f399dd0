// A refusal that passes changes neither the route of a source nor how later requests are retried.
import { expect, it, onTestFinished, vi } from 'vitest';
import { WebClient } from '#sources/web/client.ts';
import { clerkIn } from '../operations/updates/clerk.ts';
import { danishMeetings, startFirstAgenda } from '../servers/firstagenda.ts';
import { startMock } from '../servers/mock.ts';

it("keeps FirstAgenda's documents while its API refuses, and takes the PDFs once it is gone", async () => {
  const [portal, { must, update, column }] = [await startFirstAgenda([danishMeetings().council]), clerkIn()];
  await must('import', portal.url, '--already-public');
  const after = async (reply: number | string) => {
    portal.replies['/api/agenda/udvalgsliste'] = reply;
    const { problems } = await update();
    return [problems, await column('select substr(path, -3) from meetings join documents using (id) where preferred')];
  };
  expect(await after(403)).toEqual([['new sign_in'], ['tml']]);
  expect(await after('<html>Vent</html>')).toEqual([['new unexpected_reply'], ['tml']]);
  expect((await after(404))[1]).toEqual(['pdf']);
});

it('retries a 403 again once a request has succeeded', async () => {
  let refusals = 1;
  const { url } = await startMock(({ url: { pathname } }) => ({
    status: pathname === '/never' || (pathname === '/once' && refusals-- > 0) ? 403 : 200,
  }));
  // No pause is waited for.
  let now = Date.now();
  const clock = vi.spyOn(Date, 'now').mockImplementation(() => {
    now += 5_000;
    return now;
  });
  const client = new WebClient({ allowPrivateAddresses: true, signal: new AbortController().signal });
  onTestFinished(async () => {
    clock.mockRestore();
    await client.close();
  });
  await client.startAt([new URL(url)]);
  client.expectRefusals(new URL(url));
  const ask = (path: string) => client.request(new URL(path, url));
  for (let i = 0; i < 10; i++) await expect(ask('/never')).rejects.toMatchObject({ status: 403 });
  await (await ask('/always')).text();
  expect((await ask('/once')).status).toBe(200);
});
