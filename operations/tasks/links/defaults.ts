// Sets the organization, default body and currency of the archive's main organization.
import * as z from 'zod';
import { checkedDefaults } from '../../../catalogue/links/edits/organization-requests.ts';
import { saveDefaults } from '../../defaults.ts';
import { defineTask } from '../task.ts';

const text = z.string().optional();

export const confirmDefaults = defineTask({
  input: z
    .strictObject({ organization: text, body: text, currency: text })
    .refine(
      (given) => Object.values(given).some((value) => value !== undefined),
      'Give an organization, a body or a currency',
    ),
  /** `isSaved` is false if no meeting would change. */
  async run({ store, catalogue }, given) {
    const isSaved = await saveDefaults(store, checkedDefaults(given), { catalogue: catalogue.file() });
    catalogue.changed(null);
    return { isSaved };
  },
});
