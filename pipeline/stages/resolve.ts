// Stage: rescores the tagger's candidates by the whole document, and chooses the facts among them.

import type { Found } from '#extractors/annotators/annotators.ts';
import { resolveWithoutHistory } from '#extractors/annotators/without-history.ts';
import type { Annotated } from '#extractors/assemble/draft.ts';
import { withPlaceAndNumber } from '#extractors/rules/meeting/meeting.ts';
import { rescored } from '#extractors/tagger/rescore/rescore.ts';
import type { Carried, UnlabelledStage } from './stage.ts';
import { type Runtime, type Scored, score, type Tagged } from './tag.ts';

export interface ResolvedMeeting extends Pick<Tagged, 'selection'> {
  readonly found: Found;
}

export const resolve: UnlabelledStage<Carried<Tagged>, Carried<ResolvedMeeting>> = {
  async run({ original, content: { rules, scored, selection } }, context) {
    const found = scored
      ? await foundFrom(rules, scored, context)
      : { rules: withPlaceAndNumber(rules), tagged: [], candidates: [] };
    return { original, content: { found, selection } };
  },
};

/** Minutes with a labelled history are scored again without it, except by a profile, which learned on the whole text. */
export async function foundFrom(rules: Annotated, { plain, adapted }: Scored, runtime: Runtime = {}): Promise<Found> {
  const found = await resolveWithoutHistory(
    { rules, candidates: rescored({ rules, candidates: plain }) },
    async (short) => rescored({ rules: short, candidates: (await score(short, runtime)).plain }),
  );
  return { ...found, adapted: adapted && rescored({ rules, candidates: adapted }) };
}
