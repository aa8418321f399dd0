// Says whether the catalogue is ready, and how far an update is.

import * as z from 'zod';
import type { Store } from '../../../pipeline/store/objects/store.ts';
import type { CatalogueStatus } from '../../archive/catalogue-status.ts';
import { isUpgradeDue } from '../../upgrade/due.ts';
import { defineTask, publicFlag } from '../task.ts';

/** The app asks every second, and a store that is up to date stays so. */
const upToDate = new WeakSet<Store>();

export const catalogueStatus = defineTask({
  input: z.strictObject({ public: publicFlag }),
  async run({ store, catalogue }, input): Promise<CatalogueStatus> {
    const isAsked = !input.public && !upToDate.has(store);
    const isDue = isAsked && (await isUpgradeDue(store));
    if (isAsked && !isDue) upToDate.add(store);
    return { ...(await catalogue.status(input.public)), ...(isDue && { upgradeDue: true }) };
  },
});
