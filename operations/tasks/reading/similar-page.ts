import { listSimilar, similarQuery } from '../../../catalogue/browse/similar.ts';
import { defineQuery } from '../task.ts';

export const similarPage = defineQuery(similarQuery, listSimilar);
