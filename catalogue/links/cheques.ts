// Finds the rows of a payment schedule that pay what the same meeting grants.
//
//   Resolved to grant £200 to the Sea Scouts.        1043  Sea Scouts (donation)  £200.00
import { detailWords, hasCue } from '../../extractors/assemble/details/words.ts';
import { lexiconFor } from '../../extractors/languages/languages.ts';
import { fold } from '../../extractors/text/folding.ts';
import { termsOf } from '../facets/terms.ts';
import type { Grant } from './amounts.ts';

/** Given the equal sums of one meeting. Each grant accounts for one row, whose payee it must name in full. */
export function chequesAmong(equal: readonly Grant[], lineOf: (grant: Grant) => string): Grant[] {
  if (new Set(equal.map(({ decision }) => decision)).size < 2) return [];
  const payees = new Map(equal.map((grant) => [grant, payeeOf(grant, lineOf)]));
  const cheques: Grant[] = [];
  if (!payees.values().some(Boolean)) return cheques;
  for (const grant of equal.filter((each) => !payees.get(each))) {
    const named = termsOf(`${grant.item.title} ${lineOf(grant)}`, grant.item.language).map(({ stem }) => stem);
    const cheque = equal.find(
      (row) =>
        row.decision !== grant.decision &&
        !cheques.includes(row) &&
        payees.get(row)?.every((stem) => named.includes(stem)),
    );
    if (cheque) cheques.push(cheque);
  }
  return cheques;
}

/** The stems of the first cell that names something. Undefined unless the sum is in a row of a schedule. */
function payeeOf(grant: Grant, lineOf: (grant: Grant) => string): string[] | undefined {
  const { title, language } = grant.item;
  const words = detailWords(lexiconFor(language));
  const has = (list: 'payments' | 'amounts', text: string): boolean =>
    hasCue(words[list], fold(text), { start: 0, end: text.length });
  if (!has('payments', `${title}. ${grant.wording}`)) return undefined;
  const line = lineOf(grant);
  // A sentence, since "kr." is shorter.
  if (/(?:\p{L}{3}|\d)\.$/u.test(line)) return undefined;
  return line
    .split(/^\p{L}{1,4}\.? ?\d{3,9}(?=\s\p{Lu})|[\t(,:\d]| [-–] /u)
    .map((cell) => termsOf(cell, language).filter(({ word }) => !has('payments', word) && !has('amounts', word)))
    .find((terms) => terms.length > 0)
    ?.map(({ stem }) => stem);
}
