// Detects a cell beside a listed person that gives a party or organisation, not another person.
//
//   Herr Ek      SPD, Vertretung für Frau Holm
//   Frau Lund    Naturschutzbund, per Video

import { isFormOfAddress } from '#extractors/languages/attendance/roles.ts';
import type { NameSpan } from '#extractors/languages/names/names.ts';
import { remarksIn } from '#extractors/parse/people/remarks.ts';
import { fold } from '#extractors/text/folding.ts';
import { sliceOf } from '#extractors/text/span.ts';
import type { ListText } from '../chunks/chunk-parts.ts';
import type { Chunk } from '../chunks/chunks.ts';
import type { OpenList } from './list-geometry.ts';

export function isAffiliation(
  { text, lexicon }: ListText,
  { entries }: OpenList,
  { value }: Chunk,
  people: readonly NameSpan[],
): boolean {
  const party = /^\s{0,3}\p{Lu}{2,5}(,?)\s(?=\p{L})/u.exec(
    text.slice(value.start, Math.min(value.end, value.start + 12)),
  );
  if (
    party &&
    (party[1] || remarksIn(text, { start: value.start + party[0].length, end: value.end }, lexicon).length > 0)
  )
    return true;
  const isAddressed = ({ titles }: NameSpan): boolean =>
    titles.some((title) => isFormOfAddress(fold(sliceOf(text, title)), lexicon));
  const last = entries.at(-1)?.person;
  if (!last || !isAddressed(last) || people.some(isAddressed)) return false;
  return (
    people.every(({ name }) => !name.includes(' ')) ||
    (entries.length > 2 && entries.every(({ person }) => isAddressed(person)))
  );
}
