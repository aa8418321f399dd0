// Compares the hits of a search, or of a followed one, by organization.
import { compareOrganizations, comparisonQuery } from '../../../catalogue/browse/comparison.ts';
import type { Comparison } from '../../../catalogue/browse/comparison-schema.ts';
import { filtersOf } from '../../../catalogue/browse/matching-items.ts';
import { missingIn } from '../../../catalogue/check-up/missing/list.ts';
import { searchName } from '../../../catalogue/news/schema.ts';
import { portable } from '../../../catalogue/portable.ts';
import { findFollowed } from '../news/follow.ts';
import { defineTask, InputError, publicFlag } from '../task.ts';

export const compare = defineTask({
  input: comparisonQuery.extend({
    followed: searchName.optional().describe('a followed search, whose filters the others replace'),
    public: publicFlag,
  }),
  async run({ store, catalogue }, { followed, public: isPublic, ...given }): Promise<Comparison> {
    if (followed !== undefined && given.q) throw new InputError(['followed'], 'Give either words or a followed search');
    const saved = followed === undefined ? {} : (await findFollowed(store, followed)).query;
    const own = Object.fromEntries(Object.entries(given).filter(([, value]) => value));
    const query = { q: '', ...saved, ...own, organization: undefined };
    const organizations = await catalogue.read(isPublic, portable(compareOrganizations, query));
    if (isPublic) return { organizations };
    const { body, from, to: until } = filtersOf(query);
    return { organizations, ...(await missingIn(store, (use) => catalogue.read(false, use), { body, from, until })) };
  },
});
