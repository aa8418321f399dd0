// The SQL that ranks a match of the search index.
import { decided, ineffective } from '../outcomes.ts';
import { columnWeights, decisionBoost } from './limits.ts';

const hasDecision = [...decided, ...ineffective].map((outcome) => `instr(outcomes, ' ${outcome} ')`).join(' OR ');

/** Of the row `f` of `search_index`. It is negative, and lowest for the best match. */
export const rank: string = `bm25(search_index, ${columnWeights.title}, ${columnWeights.decisions}, ${columnWeights.text})
  * (SELECT iif(${hasDecision}, ${decisionBoost}, 1) FROM search_items WHERE key = f.rowid)`;
