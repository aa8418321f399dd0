// Finds the cases that are printed as forms: rows of a label and its value.
//
//   2.  File number:   P-2031-14
//       Applicant:     Ann Holm
//       Decision:      Refused
import { textKey } from '#extractors/annotations/quotes.ts';
import type { Region } from '#extractors/annotations/regions.ts';
import { hull, spansIn } from '#extractors/annotations/spans.ts';
import { perLexicon } from '#extractors/languages/lexicon.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { labelRole } from '#extractors/outline/sections/labels.ts';
import { accepted, type Tagging } from '#extractors/tagger/decode/choice.ts';
import { listMatcher, wholeIn } from '#extractors/text/phrases/matcher.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { isReference, type Row, rowRegions, rowsIn } from './rows.ts';

interface Field extends Row {
  /** Folded, and without its colon. */
  readonly label: string;
  readonly value: Span;
}

export interface Form extends Span {
  readonly head: Field;
  readonly fields: readonly Field[];
}

const minFields = 3;
const labelled = /^(\p{L}[\p{L}.#°/()'’-]{0,30}(?:[ \n][\p{L}.#°/()'’&-]{1,20}){0,3})(?: ?:\s|\t)(?=\S)/u;

export const titleLabels = perLexicon(({ language: { items } }) =>
  listMatcher([...items.words, ...items.agenda, ...items.caseLabels]),
);

export function formRegions(tagging: Tagging): Region[] {
  return rowRegions(
    'form',
    formsIn(tagging).flatMap(({ fields }) => fields),
    tagging,
  );
}

/** Unnumbered forms are cases only if several share a heading. Otherwise each describes the item above it. */
export function formsIn(tagging: Tagging): Form[] {
  const { segmented } = tagging.rules;
  const { layout, lexicon } = segmented;
  const [headings, decisions] = [
    accepted(tagging, 'heading'),
    tagging.candidates.filter(({ role }) => role === 'decision'),
  ];
  const isFiled = ({ head }: Form): boolean => isReference(sliceOf(layout.text, head.value));
  const isTitled = ({ head }: Form): boolean => Boolean(wholeIn(titleLabels(lexicon), head.label));
  const runs = fieldRuns(segmented).filter(({ head }) => !labelRole(head.label, lexicon));
  return [...Map.groupBy(runs, ({ head }) => textKey(head.label)).values()].flatMap((series) => {
    const adjacent = series.filter((form, i) => {
      const end = series[i + 1]?.start;
      return end && spansIn(headings, { start: form.end, end }).length === 0 && spansIn(decisions, { ...form, end })[0];
    });
    return series.filter((form) =>
      form.head.entry
        ? isFiled(form) || isTitled(form) || adjacent.length > 0
        : (isFiled(form) || isTitled(form)) && 3 * adjacent.length >= series.length,
    );
  });
}

/** The forms below the first heading that start with a file number, whether or not each is an item of its own. */
export function filedFormsIn(tagging: Tagging): Form[] {
  const { segmented } = tagging.rules;
  const from = accepted(tagging, 'heading')[0]?.end ?? Infinity;
  return fieldRuns(segmented).filter(
    ({ start, head }) => start >= from && isReference(sliceOf(segmented.layout.text, head.value)),
  );
}

/** A run ends at a number, at its own first label, or at two rows that are no fields: one may be a wrapped value. */
function fieldRuns(segmented: Segmented): Form[] {
  const runs: Field[][] = [];
  let open: Field[] | undefined;
  let last = 0;
  for (const [i, row] of rowsIn(segmented).entries()) {
    const field = fieldOf(row, segmented);
    if (row.entry || i > last + 2 || field?.label === open?.[0]?.label) open = undefined;
    if (!field) continue;
    if (!open || (i > last + 1 && wholeIn(titleLabels(segmented.lexicon), field.label))) {
      open = [];
      runs.push(open);
    }
    open.push(field);
    last = i;
  }
  return runs.flatMap((fields) =>
    fields[0] && fields.length >= minFields ? { ...hull(fields), head: fields[0], fields } : [],
  );
}

function fieldOf(row: Row, { folded, layout }: Segmented): Field | undefined {
  const { start, end } = hull(row.cells);
  const [lead, label] = labelled.exec(layout.text.slice(start, end)) ?? [];
  if (!lead || !label || (row.cells.length > 2 && !lead.includes(':'))) return undefined;
  const from = start + lead.length;
  const value = { start: from, end: spansIn(layout.blocks, { start: from, end })[0]?.end ?? end };
  return { ...row, label: folded.slice(start, start + label.length), value };
}
