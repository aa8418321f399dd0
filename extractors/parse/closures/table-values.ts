// Finds the table cells in which a word such as "Exempt" or "Closed" describes its row, and is no marker of the item.
//
//   Tree   Work           Decision
//   Oak    Reduce crown   Approved.
//   Ash    Fell           Exempt.     ← from consent, not from publication

import { accessPhrases, lexiconFor, triggerPhrases } from '#extractors/languages/closures/phrases.ts';
import type { Block, Layout } from '#extractors/layout/model.ts';
import { rowsOf, tableAt, tablesOf } from '#extractors/layout/tables/table-view.ts';
import { fold } from '#extractors/text/folding.ts';
import { findPhrases, hasPhrase, wholeIn } from '#extractors/text/phrases/matcher.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { handlingMatchers } from '../items/matchers.ts';

export interface TableValue extends Span {
  /** False if the table may also say what is public. */
  readonly isCertain: boolean;
}

/** With its header. A smaller table is often the form at the head of an item. */
const minRows = 3;

/** `body` is the text of one item. A form such as `Status | Exempt` has no such values. */
export function tableValuesIn(layout: Layout, body: Span, language: string): TableValue[] {
  const { blocks, text } = layout;
  const textOf = (block: Block): string => fold(sliceOf(text, block));
  const tables = tablesOf(blocks.filter(({ start, end }) => start >= body.start && end <= body.end));
  if (tables.length === 0 || !hasPhrase(accessPhrases('everyday'), fold(sliceOf(text, body)))) return [];
  return tables.flatMap((table) => {
    const rows = rowsOf(table);
    return rows.flatMap((row) =>
      row.flatMap((block, at) => {
        const [own, before] = [textOf(block), row[at - 1]];
        const isSentence = own.endsWith('.');
        if (!before || !isEveryday(own, language) || isLabel(textOf(before))) return [];
        if (rows.length < (isSentence ? minRows - 1 : minRows)) {
          const [header = []] = rowsOf(tableAt(layout, block));
          const isTask = !header.includes(block) && headsTasks(header.map(textOf), language);
          return isTask ? { start: block.start, end: block.end, isCertain: false } : [];
        }
        const column = table.filter(({ cell }) => cell?.column === block.cell?.column).map(textOf);
        const isCertain =
          (isSentence || (row.length > 2 && !mayStateAccess(column, language))) &&
          column.length >= 0.75 * rows.length &&
          !column.some(
            (other) =>
              isOtherMarker(other, language) || wholeIn(accessPhrases('classified'), other.replace(/\.$/u, '')),
          ) &&
          ![...(rows[0] ?? []), ...row].some((other) => namesBusiness(textOf(other)));
        return { start: block.start, end: block.end, isCertain };
      }),
    );
  });
}

/** `Action | Owner | Status` heads no form, even above a single row. `Item | Lead | Status` may. */
function headsTasks(header: readonly string[], language: string): boolean {
  const { actions } = handlingMatchers(lexiconFor(language));
  const namesTask = (head: string): boolean =>
    findPhrases(actions, head).some(
      (match) => match.meaning === 'text' && wholeIn(accessPhrases('itemWords'), sliceOf(head, match)) === null,
    );
  return header.some(namesTask) && header.some((head) => wholeIn(actions, head)?.meaning === 'responsible');
}

/** Its only wording about access is such a word, and not in brackets or before a section of a law. */
function isEveryday(folded: string, language: string): boolean {
  const found = findPhrases(triggerPhrases(language), folded);
  const isPlain = (match: Span): boolean =>
    wholeIn(accessPhrases('everyday'), sliceOf(folded, match)) !== null &&
    !/^[)\]]|[§\d]/u.test(folded.slice(match.end));
  return found.length > 0 && found.every(isPlain);
}

/** The column has a header such as "Status", or no other value that shows what it is about. */
const mayStateAccess = ([header = '', ...values]: readonly string[], language: string): boolean =>
  hasPhrase(accessPhrases('statusLabels'), header) ||
  values.every((value) => isEveryday(value, language) || !/\p{L}{2}/u.test(value));

const isOtherMarker = (folded: string, language: string): boolean =>
  hasPhrase(triggerPhrases(language), folded) && !isEveryday(folded, language);

const isLabel = (folded: string): boolean =>
  /[:?]$/u.test(folded) ||
  wholeIn(accessPhrases('statusLabels'), folded) !== null ||
  wholeIn(accessPhrases('classified'), folded) !== null;

const namesBusiness = (folded: string): boolean =>
  hasPhrase(accessPhrases('classified'), folded) || hasPhrase(accessPhrases('itemWords'), folded);
