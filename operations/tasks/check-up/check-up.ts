// The check-up and the overview: what needs a person's attention.
import * as z from 'zod';
import { failuresQuery, listFailures } from '#catalogue/browse/failures.ts';
import { countOpenQuestions, type OpenQuestions } from '#catalogue/browse/open-questions.ts';
import { overviewOf } from '#catalogue/browse/overview.ts';
import { listWarnings, warningsQuery } from '#catalogue/browse/warnings.ts';
import { checkUpOfStore, doubtsOfStore, idsToDismiss } from '#catalogue/check-up/check-up.ts';
import { portable } from '#catalogue/portable.ts';
import type { CatalogueStatus } from '#operations/archive/catalogue-status.ts';
import { isUpgradeDue } from '#operations/upgrade/due.ts';
import { defaultAnswer } from '#pipeline/jobs/intake/publication-answer.ts';
import { dismiss, readDismissals } from '#pipeline/store/edits/dismissals.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { organizationFilter } from '#schemas/organization.ts';
import { defineQuery, defineTask, publicFlag } from '../task.ts';

/** Says what was understood of the archive, and lists the doubts with the widest effect. */
export const checkUp = defineTask({
  input: z.strictObject({
    all: z.boolean().default(false).describe('every doubt, also the dismissed ones'),
    organization: organizationFilter,
    lookAlikes: z.boolean().default(true).describe('also count the places that earlier corrections fit'),
  }),
  run: ({ store, catalogue }, { all, organization, lookAlikes }) =>
    (lookAlikes ? checkUpOfStore : doubtsOfStore)(store, (use) => catalogue.read(false, use), all, organization),
});

/** The app asks every second, and a store that is up to date stays so. */
const upToDate = new WeakSet<Store>();

/** Says whether the catalogue is ready, and how far an update is. */
export const catalogueStatus = defineTask({
  input: z.strictObject({ public: publicFlag }),
  async run({ store, catalogue }, input): Promise<CatalogueStatus> {
    const isAsked = !input.public && !upToDate.has(store);
    const isDue = isAsked && (await isUpgradeDue(store));
    if (isAsked && !isDue) upToDate.add(store);
    return { ...(await catalogue.status(input.public)), ...(isDue && { upgradeDue: true }) };
  },
});

/** Stops listing a doubt of the check-up, and changes nothing else. */
export const dismissDoubt = defineTask({
  input: z.strictObject({
    id: z.string(),
    similar: z.boolean().default(false),
    allWordings: z.boolean().default(false),
  }),
  async run({ store, catalogue }, { id, similar, allWordings }) {
    const ids = await catalogue.read(false, portable(idsToDismiss, id, similar, allWordings));
    const earlier = await readDismissals(store);
    for (const each of ids) await dismiss(store, each);
    return { dismissed: id, undo: { dismissed: ids.filter((each) => !earlier.has(each)) } };
  },
});

/** Lists one page of the failed documents, with advice. */
export const failedDocuments = defineQuery(failuresQuery, listFailures);

/** Counts what waits for the archivist's answer. */
export const openQuestions = defineTask({
  input: z.strictObject({}),
  run: async ({ store, catalogue }): Promise<OpenQuestions> => ({
    ...(await catalogue.read(false, portable(countOpenQuestions, await readDismissals(store)))),
    defaultAnswer: defaultAnswer(),
  }),
});

/** Counts documents, and meetings per body and year. */
export const overview = defineTask({
  input: z.strictObject({ organization: organizationFilter, public: publicFlag }),
  run: ({ catalogue }, input) => catalogue.read(input.public, portable(overviewOf, input.public, input.organization)),
});

/** Lists the meetings with a warning of lost text or about privacy. */
export const warnings = defineQuery(warningsQuery, listWarnings);
