// Finds the name of an organization whose minutes print it only in their running text.
//
//   Meeting of the Town Council, held in the Corn Hall, Elm Park
//   … a letter was addressed to Elm Park Town Council …
//
// The text also names the neighbours' councils, so a name counts only if the body also meets in that place.
import type { MinutesRecord } from '../../../schemas/record.ts';
import { byFrequency } from '../frequency.ts';
import { slug } from '../names.ts';
import { rules } from '../rules.ts';
import type { Signature } from '../signature.ts';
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

/** Null unless one such name is clearly the most frequent. */
export function nameFromBodyPrefixes(meetings: readonly Signature[]): string | null {
  if (meetings.length < rules.series) return null;
  const mentions = meetings.flatMap((meeting) =>
    meeting.bodyPrefixes().map((name) => ({ name, place: slug(name.slice(0, -(meeting.body ?? '').length)) })),
  );
  const locations = meetings.map(({ location }) => `-${slug(location ?? '')}-`);
  const [first = [], second = []] = [...Map.groupBy(mentions, ({ place }) => place)]
    .filter(([, found]) => found.length >= Math.max(rules.series, rules.namingPart * meetings.length))
    .filter(([place]) => locations.filter((location) => location.includes(`-${place}-`)).length >= 2)
    .map(([, found]) => found.map(({ name }) => name))
    .sort((one, other) => other.length - one.length);
  return first.length >= 2 * second.length ? (byFrequency(first)[0] ?? null) : null;
}
