// Stage: the tagger reads the text and the verdicts of the rules, and scores candidates for every fact.
import type { Draft } from '../../extractors/assemble/draft.ts';
import type { Found } from '../../extractors/sources/sources.ts';
import { taggerAnnotations } from '../../extractors/sources/tagger/annotate.ts';
import { type Candidate, candidatesIn } from '../../extractors/sources/tagger/decode/candidates.ts';
import { verdictsOf } from '../../extractors/sources/tagger/verdicts.ts';
import { windowsOf } from '../../extractors/sources/tagger/windows.ts';
import { installedNetwork } from '../tagger/network.ts';
import type { Carried, Stage } from './stage.ts';
import { labelOf } from './versions.ts';

export const tag: Stage<Carried<Draft>, Carried<Found>> = {
  ...labelOf('tag'),
  async run({ original, content: rules }, { configuration, network, signal }) {
    if (configuration.tagger === false) return { original, content: { rules, tagged: [], candidates: [] } };
    const verdicts = verdictsOf(rules);
    const candidates: Candidate[] = [];
    for (const window of windowsOf(rules)) {
      signal.throwIfAborted();
      const scored = await (network ?? (await installedNetwork())).run(window);
      candidates.push(...candidatesIn(scored, verdicts, rules.segmented.layout.text));
    }
    return { original, content: { rules, candidates, tagged: taggerAnnotations({ rules, candidates }) } };
  },
};
