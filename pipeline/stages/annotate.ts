// Stage: selects the profile for the document's template, if there is one, and applies it to the facts.
import type { MinutesFacts } from '../../extractors/facts/facts.ts';
import { applyProfile } from '../../extractors/profiles/apply.ts';
import { selectProfile } from '../../extractors/profiles/template/selection.ts';
import type { AppliedProfile } from '../../schemas/record.ts';
import { assignProfile } from '../profiles/assignment.ts';
import { profileHash } from '../profiles/offer.ts';
import type { Carried, Stage } from './stage.ts';
import { labelOf } from './versions.ts';

export interface Annotated {
  readonly facts: MinutesFacts;
  readonly profile?: AppliedProfile;
}

export const annotate: Stage<Carried<MinutesFacts>, Carried<Annotated>> = {
  ...labelOf('annotate'),
  async run({ original, content: facts }, { store, build, offer }) {
    const { layout } = facts.segmented;
    const selection = offer
      ? selectProfile(layout, offer.profiles, offer)
      : await assignProfile(store, original.sha256, build.version, layout.text);
    if (selection === null) return { original, content: { facts } };
    const { profile, similarity } = selection;
    const applied = { name: profile.name, hash: profileHash(profile), similarity };
    return { original, content: { facts: applyProfile(facts, profile), profile: applied } };
  },
};
