// Stage: the tagger reads the text and the verdicts of the rules, and scores candidates for every fact.
import type { Annotated } from '../../extractors/assemble/draft.ts';
import { withoutHistory } from '../../extractors/resolve/regions/without-history.ts';
import { resolve } from '../../extractors/resolve/resolve.ts';
import { adapterFor } from '../../extractors/sources/profile/residual/adapt.ts';
import { type Selection, selectProfile } from '../../extractors/sources/profile/template/selection.ts';
import type { Found } from '../../extractors/sources/sources.ts';
import { type Candidate, candidatesIn } from '../../extractors/sources/tagger/decode/candidates.ts';
import { rescored } from '../../extractors/sources/tagger/rescore/rescore.ts';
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
  if (context.configuration.tagger === false) return { rules, tagged: [], candidates: [] };
  const whole = await score(rules, profile, context);
  const abridged = withoutHistory(whole);
  // A profile's weights were learned on the whole text, so its candidates stay.
  const candidates =
    abridged?.restore((await score(abridged.rules, undefined, context)).candidates) ?? whole.candidates;
  return { ...whole, candidates, tagged: resolve({ rules, candidates }) };
}

async function score(
  rules: Annotated,
  profile: Profile | undefined,
  { network, signal }: Context,
): Promise<Omit<Found, 'tagged'>> {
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
  return {
    rules,
    candidates: rescored({ rules, candidates }),
    adapted: adapt ? rescored({ rules, candidates: adapted }) : undefined,
  };
}
