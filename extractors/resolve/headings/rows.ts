// Takes headings from forms and table rows, whose structure shows where an item begins.
import { barredBy } from '#extractors/annotations/regions.ts';
import { byStart, hull, spansIn } from '#extractors/annotations/spans.ts';
import { isWorded } from '#extractors/outline/headings/heading.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { accepted } from '#extractors/tagger/decode/choice.ts';
import { wholeIn } from '#extractors/text/phrases/matcher.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { formsIn, titleLabels } from '../regions/forms.ts';
import { isReference, type Row } from '../regions/rows.ts';
import { outcomeTables, titleRows, verdictTables } from '../regions/tables.ts';
import { type Heading, numberOf, type Outline, withoutColon } from './outline.ts';

/** The span holds no other heading. */
interface Case extends Span {
  readonly row: Row;
  readonly title: Span;
}

/** The confidence of a heading that only the structure shows. */
const structural = 0.7;

/** The title of a form is its first row, or the subject right below a file number. It is never a label alone. */
export function formIsItem(headings: readonly Heading[], outline: Outline): Heading[] {
  const isFiled = (value: Span): boolean => isReference(sliceOf(outline.layout.text, value));
  const cases = formsIn(outline).flatMap(({ head, fields }): Case[] => {
    const subject = fields
      .slice(0, isFiled(head.value) && head.entry ? 2 : 1)
      .find(({ label, value }) => !isFiled(value) && wholeIn(titleLabels(outline.lexicon), label));
    const found = isFiled(head.value) ? undefined : spansIn(headings, head.value)[0];
    const title = found ?? subject?.value ?? { start: hull(head.cells).start, end: head.value.end };
    // A row that is no field may be the next heading.
    const last = fields.find(({ end }, i) => fields[i + 1]?.start !== end + 1) ?? head;
    return [{ ...hull([head, last, title]), row: head, title }];
  });
  return withCases(headings, cases, outline);
}

/** Beside a number and a file reference, the title is the first paragraph of the next cell, up to a decision. */
export function rowIsItem(headings: readonly Heading[], outline: Outline): Heading[] {
  const decisions = accepted(outline, 'decision');
  const cases = titleRows(outline).map((row): Case => {
    const paragraph = row.title.blocks[0] ?? row.title;
    const { start } = paragraph;
    const decision = spansIn(decisions, paragraph).find((each) =>
      /[.)] $/u.test(outline.layout.text.slice(start, each.start)),
    );
    const found = spansIn(headings, paragraph).at(-1);
    const end = decision?.start ?? Math.max(paragraph.end, Math.min(found?.end ?? 0, row.title.end));
    return { start: row.start, end, row, title: withoutColon({ start, end }, outline.layout.text) };
  });
  return withCases(headings, cases, outline);
}

/** If most rows of a table of verdicts are items, all are. Otherwise those without a number belong to the item above. */
export function rowsAreAlike(headings: readonly Heading[], outline: Outline): Heading[] {
  const [plain, added]: [Span[], Heading[]] = [[], []];
  for (const table of verdictTables(outline)) {
    const headed = table.rows.flatMap((row) =>
      spansIn(headings, row)
        .slice(0, 1)
        .map((heading) => ({ row, heading })),
    );
    if (2 * headed.length <= table.rows.length) {
      if ((headings[0]?.end ?? Infinity) < table.start) plain.push(table);
      continue;
    }
    for (const { entry, cells, ...row } of table.rows.filter((each) => spansIn(headings, each).length === 0)) {
      const title = cells.slice(0, -1).find((cell) => isWorded(sliceOf(outline.layout.text, cell)));
      const like = headed.find(
        (other) => other.row.entry?.list === entry?.list && Boolean(other.heading.number) === Boolean(entry),
      );
      const own = { role: 'heading', source: 'tagger', confidence: structural, from: row.start } as const;
      if (title && like && outcomeIn(outline.rules.segmented, [row.verdict]))
        added.push({ ...own, ...hull([title]), number: entry ? numberOf(entry) : null, level: like.heading.level });
    }
  }
  // The names of the columns are no item, even if the table reports what others have decided.
  const headers = outcomeTables(outline.rules.segmented).flatMap(({ header }) =>
    header && (headings[0]?.end ?? Infinity) < header.start ? header : [],
  );
  const isText = (heading: Heading): boolean => [plain, headers].some((spans) => spansIn(spans, heading).length > 0);
  return [...headings.filter((heading) => heading.number || !isText(heading)), ...added];
}

function withCases(headings: readonly Heading[], all: readonly Case[], outline: Outline): Heading[] {
  const cases = all.filter(({ title }) => !barredBy(outline.regions ?? [], 'heading', title)).sort(byStart);
  const others = headings.filter(({ from, end }) => spansIn(cases, { start: from, end }).length === 0);
  const added = cases.map((own): Heading => {
    const { row, title } = own;
    const [found] = spansIn(headings, own);
    const number = row.entry ? numberOf(row.entry) : (found?.number ?? null);
    const sibling = row.entry && others.find((each) => outline.entryOf(each)?.list === row.entry?.list);
    const above = others.findLast(({ end }) => end <= row.start);
    const isBelow =
      (row.entry || !found?.number) &&
      above &&
      (above.number || spansIn(cases, { start: above.end, end: above.end + 3 })[0]);
    return {
      role: 'heading',
      source: 'tagger',
      ...found,
      ...hull([title]),
      confidence: Math.max(structural, found?.confidence ?? 0),
      from: Math.min(row.start, found?.from ?? Infinity),
      number: number && number.end <= title.start ? number : null,
      level: sibling?.level ?? (isBelow ? 2 : (found?.level ?? 1)),
    };
  });
  return [...others, ...added];
}
