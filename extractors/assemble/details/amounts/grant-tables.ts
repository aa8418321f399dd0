// Decides whether the rows of a table of grants count.
import { hull, sharedLength } from '#extractors/annotations/spans.ts';
import { sliceOf } from '#extractors/text/span.ts';
import { wordsOfName } from '../payees/mentions.ts';
import { payeeWords } from '../payees/words.ts';
import { isCarried } from '../place.ts';
import { agreesInPart } from '../points.ts';
import { hasCue } from '../words.ts';
import { totalOf } from './arithmetic.ts';
import { grantWords } from './grant-rows.ts';
import { ownSpans, type Reading } from './owners.ts';
import { counted, covered, isCounted, isPossible, type Sum, unknown } from './states.ts';

/** The decision, or the recommendation that it adopts, speaks of grants or of sharing out money. */
export function approvesGrants(reading: Reading): boolean {
  const { folded, lexicon } = reading.place.segmented;
  const lists = [grantWords(lexicon).sharing, payeeWords(lexicon).grants];
  return ownSpans(reading).some((span) => lists.some((list) => hasCue(list, folded, span)));
}

/** The rows count if the decision approves them all. Its own sum for a payee replaces that row, and any other change casts doubt on all. */
export function grantsAreApproved(sums: readonly Sum[], reading: Reading): Sum[] {
  const all = sums.filter(({ grant }) => grant);
  if (all.length === 0) return [];
  const { place } = reading;
  const { decision, item, passages, segmented } = place;
  // The decision's own table replaces the recommended one.
  const decided = all.filter((row) => sharedLength([row], passages) > 0);
  const rows = decided.length > 0 ? all.filter(({ list }) => decided.some((row) => row.list === list)) : all;
  const replaced = all.flatMap((row) => (rows.includes(row) ? [] : covered(unknown(row), hull(rows))));
  const wordsOf = ({ payee }: Sum): string[] => (payee ? wordsOfName(sliceOf(segmented.folded, payee)) : []);
  const replaces = (sum: Sum, row: Sum): boolean =>
    sum.payee !== undefined && wordsOf(sum).every((word) => wordsOf(row).includes(word));
  const stated = sums.filter((sum) => !sum.grant && isPossible(sum));
  const total = totalOf(rows);
  const totals = stated.filter(({ value }) => value === total);
  const own = stated.filter((sum) => sharedLength([sum], passages) > 0 && !totals.includes(sum));
  // A table beside a recommendation of another sum may list what was granted before.
  const isOfOthers = (sum: Sum): boolean =>
    sum.isOwn && ![...own, ...totals].includes(sum) && rows.every(({ value }) => value !== sum.value);
  const { others } = grantWords(segmented.lexicon);
  const isOtherMatter =
    !approvesGrants(reading) ||
    (decided.length === 0 && stated.some(isOfOthers)) ||
    ownSpans(reading).some((span) => hasCue(others, segmented.folded, span));
  const isChanged =
    own.some((sum) => !isCounted(sum) || rows.filter((row) => replaces(sum, row)).length !== 1) ||
    (decision.outcome === 'adopted-amended' && own.length === 0 && decided.length === 0) ||
    item.decisions.some(({ outcome }) => outcome !== 'noted' && isCarried(outcome) !== isCarried(decision.outcome)) ||
    agreesInPart(place);
  const isSure = !isChanged && !isOtherMatter && place.candidates !== undefined;
  const judged = rows.map((row) => {
    const later = own.find((sum) => replaces(sum, row));
    return later ? covered(unknown(row), later) : isSure ? counted(row) : unknown(row);
  });
  return [...judged, ...replaced, ...totals.flatMap((sum) => (isSure && rows[0] ? covered(sum, rows[0]) : []))];
}
