// The schema of repeats.yaml: the words that show whether two sums are the same money.
import * as z from 'zod';
import { phrases } from './list-schemas.ts';

export const repeatWords = z.strictObject({
  /** Words for an order or a grant, which may be paid later. */
  awards: phrases,
  /** Words for a payment of a part of it. */
  instalments: phrases,
  /** Words that ratify or sign what was awarded. */
  confirming: phrases,
  /** Words that accept the finished work. */
  completing: phrases,
  /** Words for what is paid again and again. */
  recurring: phrases,
  /** Single words that lead to what the money is for. */
  purposes: phrases,
});
