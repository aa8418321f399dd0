// Finds the sums that a decided item prints, but that no reader gave to its decision. They are offered for checking only.
//
//   6. Claims      General fund $212,400.16      Motion to approve. Carried.

import type { DatabaseSync } from 'node:sqlite';
import { decisionOn } from '#extractors/assemble/details/amounts/verdicts.ts';
import { lexiconFor } from '#extractors/languages/languages.ts';
import { type Money, moneyIn } from '#extractors/parse/amounts/amounts.ts';
import { assumedCurrency } from '#extractors/parse/amounts/shared-signs.ts';
import { isConfirmed } from '#schemas/confirmation.ts';
import type { Amount, Decision, Item, MinutesRecord } from '#schemas/record.ts';
import { mostFrequent } from '../links/frequency.ts';
import { adopted } from '../outcomes.ts';
import { excerpt } from '../search/texts.ts';
import { idsOf } from './ids.ts';

/** Characters of its paragraph that are kept on either side of a sum. */
const lineReach = 140;
/** A budget often precedes the price. An item in which so many sums were left out is a report. */
const maxLeftOut = 2;

/** `text` is the canonical text. */
export function outsideSumWriter(db: DatabaseSync): (record: MinutesRecord, text: string) => void {
  const insert = db.prepare('INSERT INTO outside_sums VALUES (?, ?, ?, ?, ?, ?, ?, ?)');
  return (record, text) => {
    const amounts = record.items.flatMap(amountsIn);
    const usual =
      mostFrequent(
        amounts.flatMap(({ currency }) => currency ?? []),
        '',
      ) || null;
    const known = new Set(amounts.map(({ value }) => value));
    for (const item of record.items) {
      if (!item.decisions.some(({ outcome }) => adopted.includes(outcome))) continue;
      const isDecided = (sum: Money): boolean => adopted.includes(decisionOn(sum, item, text)?.outcome ?? 'unknown');
      const sum = sumsIn(item, text, record.language).find(
        (each) => each.value > 0 && !known.has(each.value) && isDecided(each),
      );
      if (!sum || isSettled(sum, item)) continue;
      const { value, currency, verbatim, page, start, end } = sum;
      insert.run(
        idsOf(record).of(item.id),
        value,
        currency ?? assumedCurrency(verbatim, usual),
        verbatim,
        lineOf(sum, text),
        page,
        start,
        end,
      );
    }
  };
}

const amountsIn = (item: Item): Amount[] => [...item.decisions, item].flatMap(({ amounts = [] }) => amounts);

function lineOf({ start }: Money, text: string): string {
  const before =
    text
      .slice(Math.max(0, start - lineReach), start)
      .split('\n')
      .at(-1) ?? '';
  const [after = ''] = text.slice(start, start + 2 * lineReach).split('\n', 1);
  return (before.length < lineReach ? before : before.replace(/^\S*/u, '…')) + excerpt(after, lineReach);
}

/** Largest first. Only the largest is offered, and the next one when that is answered. */
function sumsIn({ evidence, sections }: Item, text: string, language: string): (Money & { page: number })[] {
  return [...evidence, ...sections.flatMap((section) => (section.role === 'history' ? [] : section.evidence))]
    .flatMap(({ page, start, end }) =>
      moneyIn(text.slice(start, end), lexiconFor(language)).map((sum) => ({
        ...sum,
        page,
        start: start + sum.start,
        end: start + sum.end,
      })),
    )
    .sort((one, other) => other.value - one.value);
}

/** Every decision states its own sum, or a person has left out the larger ones. */
function isSettled(sum: Money, item: Item): boolean {
  const statesSum = ({ text, operative = [], amounts }: Decision): boolean =>
    amounts.some(({ verbatim }) => [{ text }, ...operative].some((part) => part.text.includes(verbatim)));
  const leftOut = amountsIn(item).filter(
    (each) => each.value > sum.value && each.kind !== 'expenditure' && isConfirmed(each),
  );
  return item.decisions.every(statesSum) || leftOut.length >= maxLeftOut;
}
