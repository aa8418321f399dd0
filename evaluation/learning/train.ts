// Trains the lists and models of a profile on examples.
import { withVocabulary } from '../../extractors/sources/profile/vocabulary.ts';
import type { Profile } from '../../schemas/profile.ts';
import { alignGold } from '../alignment/align.ts';
import type { Example } from './example.ts';
import { fitModel } from './fit.ts';
import { namesOf, phrasesOf } from './phrases.ts';
import { priors } from './priors.ts';
import { samplesOf } from './samples.ts';

/** The editable lists of `base` are kept and extended. */
export function train(examples: readonly Example[], base: Profile): Profile {
  const profile = { ...base, ...namesOf(examples, base), ...phrasesOf(examples, base) };
  const samples = examples.map((example) => {
    const rules = withVocabulary(example.rules, profile);
    const alignment = rules === example.rules ? example.alignment : alignGold(example.gold, rules);
    // Like a new document, an example sees only the people, places and attachments of the others.
    const others = examples.filter((other) => other !== example);
    const { organizations, bodies } = profile;
    return samplesOf(rules.segmented, alignment, { ...namesOf(others, {}), organizations, bodies });
  });
  const models = Object.entries(priors).flatMap(([name, prior]) => {
    const lists = samples.map((each) => each[name]).filter((list) => list !== undefined);
    const own = lists.flat();
    const needed = own.length > 0 ? own.some(({ redundant }) => !redundant) : lists.length > 0;
    return needed ? [[name, fitModel(own, prior)] as const] : [];
  });
  return { ...profile, learned: { examples: examples.length, score: null, models: Object.fromEntries(models) } };
}
