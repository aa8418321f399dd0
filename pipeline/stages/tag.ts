// Stage: the tagger reads the text, and scores candidates for every fact.

import { adapterFor } from '#extractors/annotators/profile/residual/adapt.ts';
import { type Selection, selectProfile } from '#extractors/annotators/profile/template/selection.ts';
import type { Annotated } from '#extractors/assemble/draft.ts';
import { type Candidate, candidatesIn } from '#extractors/tagger/decode/candidates.ts';
import { verdictsOf } from '#extractors/tagger/verdicts.ts';
import { windowsOf } from '#extractors/tagger/windows.ts';
import { labelOf } from '#pipeline/system/config/stage-versions.ts';
import type { Profile } from '#schemas/learning/profile.ts';
import { assignProfile } from './profiles/assignment.ts';
import type { Carried, Context, Stage } from './stage.ts';
import { installedNetwork } from './tagger/network.ts';

export interface Tagged {
  readonly rules: Annotated;
  /** Null if the tagger is turned off. */
  readonly scored: Scored | null;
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
    const scored = context.configuration.tagger === false ? null : await score(rules, context, selection?.profile);
    return { original, content: { rules, scored, selection } };
  },
};

export type Runtime = Partial<Pick<Context, 'network' | 'signal'>>;

export interface Scored {
  /** The candidates of all windows, without and with a profile's weights. */
  readonly plain: readonly Candidate[];
  readonly adapted?: readonly Candidate[] | undefined;
}

export async function score(rules: Annotated, { network, signal }: Runtime, profile?: Profile): Promise<Scored> {
  const verdicts = verdictsOf(rules);
  const adapt = profile && adapterFor(rules, profile);
  const [plain, adapted]: [Candidate[], Candidate[]] = [[], []];
  for (const window of windowsOf(rules.segmented)) {
    signal?.throwIfAborted();
    const scored = await (network ?? (await installedNetwork())).run(window);
    const own = candidatesIn(scored, verdicts, rules.segmented.layout.text);
    plain.push(...own);
    if (adapt) adapted.push(...adapt(scored, own));
  }
  return { plain, adapted: adapt ? adapted : undefined };
}
