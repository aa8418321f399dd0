// Stage: the tagger reads the text and the verdicts of the rules, and scores candidates for every fact.
import type { Annotated } from '../../extractors/assemble/draft.ts';
import { adapterFor } from '../../extractors/sources/profile/residual/adapt.ts';
import { type Selection, selectProfile } from '../../extractors/sources/profile/template/selection.ts';
import { type Found, foundFrom } from '../../extractors/sources/sources.ts';
import { type Candidate, candidatesIn } from '../../extractors/sources/tagger/decode/candidates.ts';
import { verdictsOf } from '../../extractors/sources/tagger/verdicts.ts';
import { windowsOf } from '../../extractors/sources/tagger/windows.ts';
import type { Profile } from '../../schemas/profile.ts';
import { assignProfile } from '../profiles/assignment.ts';
import { installedNetwork } from '../tagger/network.ts';
import type { Carried, Context, Stage } from './stage.ts';
import { labelOf } from './versions.ts';

export interface Tagged {
  readonly found: Found;
  readonly selection: Selection | null;
}

/** The profile is selected here because its weights apply to each window, and windows are not kept. */
export const tag: Stage<Carried<Annotated>, Carried<Tagged>> = {
  ...labelOf('tag'),
  async run({ original, content: rules }, context) {
    const { store, build, offer, meeting } = context;
    const { layout } = rules.segmented;
    const document = { id: meeting?.id ?? original.sha256, fileId: original.sha256 };
    const selection = offer
      ? selectProfile(layout, offer.profiles, offer)
      : await assignProfile(store, document, build.version, layout.text);
    return { original, content: { found: await find(rules, selection?.profile, context), selection } };
  },
};

async function find(rules: Annotated, profile: Profile | undefined, context: Context): Promise<Found> {
  const { configuration, network, signal } = context;
  if (configuration.tagger === false) return { rules, tagged: [], candidates: [] };
  const verdicts = verdictsOf(rules);
  const adapt = profile && adapterFor(rules, profile);
  const [candidates, adapted]: [Candidate[], Candidate[]] = [[], []];
  for (const window of windowsOf(rules)) {
    signal.throwIfAborted();
    const scored = await (network ?? (await installedNetwork())).run(window);
    const own = candidatesIn(scored, verdicts, rules.segmented.layout.text);
    candidates.push(...own);
    if (adapt) adapted.push(...adapt(scored, own));
  }
  return foundFrom(rules, candidates, adapt ? adapted : undefined);
}
