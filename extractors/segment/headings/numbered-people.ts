// Detects numbered attendance rows (office, then name) that resemble item headings.
//
//   Present:
//   1.) Chairman        Anna Holm
//   2.) Secretary       Bo Ek
import type { Lexicon } from '../../languages/lexicon.ts';
import type { Layout } from '../../layout/model.ts';
import { listParts } from '../../text/names/names.ts';
import { sameRow } from '../tables/lone-cells.ts';
import { headsPeople } from './header-labels.ts';
import type { Candidate } from './heading.ts';

/** Minimum rows of a list: a single one may be an item, "4. Treasurer". */
const minRows = 2;

/** Given all candidates, returns the numbered ones whose title is an office, with a full name in the next cell. */
export function numberedPeople(
  layout: Layout,
  folded: string,
  lexicon: Lexicon,
  candidates: readonly Candidate[],
): Set<Candidate> {
  const rows = candidates.filter(
    ({ at, blocks, mark, title }) =>
      mark !== null &&
      blocks === 1 &&
      layout.blocks[at]?.cell != null &&
      headsPeople(folded.slice(title.start, title.end), lexicon) &&
      isNamedBeside(layout, lexicon, at),
  );
  return new Set(rows.length < minRows ? [] : rows);
}

function isNamedBeside({ blocks, text }: Layout, lexicon: Lexicon, at: number): boolean {
  const [block, next] = [blocks[at], blocks[at + 1]];
  if (!block || !next || !sameRow(block, next)) return false;
  const [person, ...more] = listParts(text, next, lexicon);
  return person?.kind === 'person' && person.person.name.includes(' ') && more.length === 0;
}
