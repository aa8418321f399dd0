// Finds possible names of an organization whose minutes print its name only in their running text.
//
//   Meeting of the Town Council, held in the Corn Hall, Elm Park
//   … a letter was addressed to Elm Park Town Council …
import type { MinutesRecord } from '#schemas/record.ts';
import { organizationKey } from './name-similarity.ts';

/** Up to three capitalised words, at the end of the text that is searched. */
const prefix = /(?<![\p{L}-])(?:\p{Lu}[\p{Ll}'’-]{1,30} ){1,3}$/u;
const prefixReach = 100;
const maxNames = 20;

/** The distinct names in the items that are the name of the meeting's body with capitalised words before it. */
export function bodyPrefixesIn({ meeting: { body, organization }, items }: MinutesRecord): string[] {
  if (body === null || body.trim() === '' || organization !== null) return [];
  const names = new Set<string>();
  const pattern = new RegExp(`${RegExp.escape(body)}(?!\\p{L})`, 'giu');
  for (const { text } of items.flatMap(({ sections }) => sections))
    for (const { 0: printed, index } of text.matchAll(pattern)) {
      const words = prefix.exec(text.slice(Math.max(0, index - prefixReach), index))?.[0];
      if (words !== undefined && organizationKey(words) !== '' && names.size < maxNames) names.add(words + printed);
    }
  return [...names];
}
