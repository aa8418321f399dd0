// Trains the lists and models of a profile on examples.
import { designOf, type FeatureIds, namesIn } from '#extractors/annotators/profile/residual/features.ts';
import { targets } from '#extractors/annotators/profile/residual/targets.ts';
import { type LinearModel, type Profile, profileVersion } from '#schemas/learning/profile.ts';
import { confirmedBy } from './confirmed.ts';
import { type Example, weighted } from './example.ts';
import { fitResidual } from './fit.ts';
import { passagesOf } from './passages.ts';
import { namesOf, phrasesOf } from './phrases.ts';
import { waivedBy } from './waivers.ts';

/** Completes a profile, whose editable lists are kept and extended. */
type Trained = (base: Profile) => Profile;

/** The models do not depend on the groups that are turned off, so they are fitted once for every choice of those. */
export function train(examples: readonly Example[]): Trained {
  const learned = { examples: examples.length, score: null, models: modelsOf(examples) };
  const waived = waivedBy(examples, { formatVersion: profileVersion, name: '', ...namesOf(examples, {}), learned });
  if (waived.length > 0) learned.models.constraints = listModel('waived', waived);
  learned.models.confirmed = listModel('confirmed', confirmedBy(examples));
  return (base) => ({
    ...base,
    formatVersion: profileVersion,
    ...namesOf(examples, base),
    ...phrasesOf(examples, base),
    learned,
  });
}

function listModel(output: string, names: readonly string[]): LinearModel {
  return { outputs: [output], weights: Object.fromEntries(names.map((name) => [name, [1]])) };
}

function modelsOf(examples: readonly Example[]): Record<string, LinearModel> {
  const ids: FeatureIds = new Map();
  const { organizations, bodies } = namesOf(examples, {});
  const described = examples.flatMap((example) => {
    // Like a new document, an example sees only the people, places and attachments of the others.
    const others = examples.filter((other) => other !== example);
    const names = { ...namesOf(others, {}), organizations, bodies };
    // Otherwise an example that omits its place would teach that a known place is none.
    const locations = example.gold.meeting?.location ? names.locations : [];
    const { layout } = example.rules.segmented;
    const namesAt = namesIn(layout, { ...names, locations });
    return example.windows.map((window) => ({ example, window, design: designOf(window, layout.text, namesAt, ids) }));
  });
  const features = [...ids.keys()];
  return Object.fromEntries(
    targets.flatMap((target) => {
      const passages = described.flatMap(({ example, window, design }) =>
        weighted(example, passagesOf(example, window, design, target)).flat(),
      );
      return passages.length > 0 ? [[target.model, fitResidual(passages, target, features)]] : [];
    }),
  );
}
