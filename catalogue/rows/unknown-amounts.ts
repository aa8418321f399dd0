// Finds the amounts that a total leaves out although they may be adopted expenditure.
import { amountsIn } from '../../extractors/assemble/details/amount-kinds.ts';
import { addingUpTo } from '../../extractors/assemble/details/payments.ts';
import { lexiconFor } from '../../extractors/languages/languages.ts';
import type { Amount, Decision, Item } from '../../schemas/record.ts';
import { adopted } from '../outcomes.ts';

export function unknownAmounts(decision: Decision, item: Item, language: string): Amount[] {
  const { outcome, amounts, typed } = decision;
  if (outcome !== 'unknown' && !adopted.includes(outcome)) return [];
  const others = typed?.includes('amounts') ? [] : amounts.filter(({ kind }) => kind === 'other');
  const explained = others.length > 0 ? explainedValues(decision, item, language) : [];
  return [
    ...amounts.filter(({ kind }) => kind === undefined || (kind === 'expenditure' && outcome === 'unknown')),
    ...others.filter(({ value }) => !explained.includes(value)),
  ];
}

/** A record has the kind `other` both for a transfer, balance, part or total, and for a sum that no word explains. */
function explainedValues(
  { text, operative = [], amounts }: Decision,
  { title, sections }: Item,
  language: string,
): number[] {
  const own = [text, ...operative.map((part) => part.text)];
  const elsewhere = amounts.filter(
    ({ kind, verbatim }) => kind === 'other' && !own.some((each) => each.includes(verbatim)),
  );
  const rows = [title, ...sections.flatMap((section) => section.text.split('\n'))].filter((line) =>
    elsewhere.some(({ verbatim }) => line.includes(verbatim)),
  );
  const passages = [...own, ...rows].map((each) => ({ text: each, offset: null }));
  const worded = amountsIn(passages, title, lexiconFor(language)).filter(({ isUnexplained }) => !isUnexplained);
  const summed = amounts.flatMap((total, i) =>
    [amounts.slice(0, i).reverse(), amounts.slice(i + 1)].flatMap((neighbours) => {
      const parts = addingUpTo(total.value, neighbours);
      return parts.some(({ kind }) => kind !== 'other') ? [total, ...parts] : parts;
    }),
  );
  const spent = amounts.reduce((sum, { kind, value }) => sum + (kind === 'expenditure' ? value : 0), 0);
  return [Number(spent.toFixed(2)), ...[...worded, ...summed].map(({ value }) => value)];
}
