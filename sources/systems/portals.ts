// Recognises the address of an agenda system.
import type { PortalAt, WebContext } from '../source.ts';
import { civicClerk } from './civicclerk.ts';
import { civicPlus } from './civicplus.ts';
import { firstAgenda } from './firstagenda.ts';
import { legistar } from './legistar.ts';
import { modernGov } from './moderngov.ts';
import { oparl } from './oparl.ts';
import { primeGov } from './primegov.ts';

/** The last two also guess, so they come after the others. */
const systems = [legistar, civicClerk, primeGov, civicPlus, modernGov, firstAgenda, oparl];

export const portalsOf =
  (context: WebContext, given?: URL): PortalAt =>
  (url, reply) => {
    for (const system of systems) {
      const location = system.locate(url, reply);
      if (location === null || (location.isAside && url.href !== given?.href)) continue;
      return {
        key: `${system.name} ${location.root.href} ${location.meetingId ?? location.bodyId ?? ''}`,
        // It needs the word lists, which a plain page leaves to the sandbox.
        list: async () => (await import('./listing.ts')).listSystem(system, location, url, context),
      };
    }
    return null;
  };
