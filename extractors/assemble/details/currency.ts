// Decides which currency a shared sign such as "$" means, from the places that the document names.

import type { Segmented } from '#extractors/outline/model.ts';
import { moneyIn } from '#extractors/parse/amounts/amounts.ts';
import { assumedCurrency } from '#extractors/parse/amounts/shared-signs.ts';
import { dollarAddresses } from '#extractors/text/international.ts';
import { memoised } from '#extractors/text/memoised.ts';
import { cuesIn, detailWords } from './words.ts';

/** An address, or a place in the header, counts as so many mentions. */
const strongMention = 3;
/** Mentions that are needed, since one foreign place says nothing. */
const minMentions = 2;
/** Factor by which a currency must lead all others together. */
const minLead = 3;

const known = new WeakMap<Segmented, string | null>();

/** Null if the document does not show it. */
export function localCurrency(verbatim: string, segmented: Segmented): string | null {
  if (!known.has(segmented)) known.set(segmented, likeliest(segmented));
  return assumedCurrency(verbatim, known.get(segmented) ?? null);
}

/** The currency of a sum without a sign: that of all the others in the document, or else null. */
export const onlyCurrency = memoised((segmented: Segmented): string | null => {
  const sums = moneyIn(segmented.layout.text, segmented.lexicon);
  const [only = null, ...others] = new Set(sums.map((sum) => sum.currency ?? localCurrency(sum.verbatim, segmented)));
  return others.length === 0 ? only : null;
});

function likeliest({ layout, folded, lexicon, head }: Segmented): string | null {
  const scores = new Map<string, number>();
  const count = (code: string, weight: number): unknown => scores.set(code, (scores.get(code) ?? 0) + weight);
  for (const { meaning, start } of cuesIn(detailWords(lexicon).regions, folded, { start: 0, end: folded.length }))
    count(meaning, start < head.end ? strongMention : 1);
  for (const [code, address] of Object.entries(dollarAddresses))
    if (code in lexicon.language.details.regions)
      count(code, strongMention * (layout.text.match(address)?.length ?? 0));
  const [[code, best] = [null, 0], ...rest] = [...scores].sort((a, b) => b[1] - a[1]);
  return best >= minMentions && best >= minLead * rest.reduce((sum, [, score]) => sum + score, 0) ? code : null;
}
