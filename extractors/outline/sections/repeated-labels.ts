// Finds the section labels that no word list has: a template repeats them in most items. They end the decision above.
//
//   Decision
//   Approved.
//   Distribution          ← here, and below the other decisions
//   The harbour master
import { linesIn } from '#extractors/layout/evidence.ts';
import type { Line } from '#extractors/layout/model.ts';
import { type Span, sliceOf, trimmed } from '#extractors/text/span.ts';
import { compareProminence } from '../headings/prominence.ts';
import type { ItemSegment, SectionSegment, SourceText } from '../model.ts';
import { hasDecisionCue } from '../outline/decision-cues.ts';

/** Up to five words without figures. */
const labelShape = /^\p{Lu}[\p{L}/,&-]{2,40}(?: [\p{L}/,&-]{1,30}){0,4}:?$/u;

const spanOf = ({ words }: Line): Span => ({ start: words[0]?.start ?? 0, end: words.at(-1)?.end ?? 0 });

/** The items, with a section of its own for each such label. In an only item, its type has to show it. */
export function withRepeatedLabels(items: readonly ItemSegment[], source: SourceText): ItemSegment[] {
  const { layout, folded } = source;
  const isDecision = ({ role, heading }: SectionSegment): boolean => role === 'decision' && heading !== null;
  const decided = items.filter(({ sections }) => sections.some(isDecision));
  const wording = (line: Line): string => sliceOf(folded, spanOf(line));
  const counts = Map.groupBy(
    decided.flatMap(({ body }) => [...new Set(linesIn(layout, body).map(wording))]),
    (text) => text,
  );
  // "That Council:" and "Single article" open some decisions, and so belong to all.
  const openings = new Set(
    decided.flatMap(({ sections }) =>
      sections
        .filter(isDecision)
        .flatMap(({ body }) => linesIn(layout, body).slice(0, 1))
        .map(wording),
    ),
  );
  const labelIn = ({ heading, body }: SectionSegment): Span | undefined => {
    const [label] = heading ? linesIn(layout, heading) : [];
    const lines = linesIn(layout, body);
    const found = lines.find((line, i) => {
      const [above, count] = [lines[i - 1], counts.get(wording(line))?.length ?? 0];
      const isRepeated = 2 * count > decided.length && (count > 1 || items.length === 1);
      if (!label || !above || !isRepeated || openings.has(wording(line))) return false;
      if (!labelShape.test(line.text) || compareProminence(line, label) < 0) return false;
      const block = layout.blocks.find((each) => each.lines.includes(line));
      if (!block || block.cell) return false;
      const standsOut = compareProminence(line, above) > 0 && (count > 1 || block.lines.length === 1);
      const isApart = count > 1 && block.lines[0] === line && /[.!]$/u.test(above.text) && !line.text.endsWith(':');
      return (standsOut || isApart) && !hasDecisionCue(source, { ...block, ...spanOf(line), lines: [line] });
    });
    return found && spanOf(found);
  };
  const divided = (section: SectionSegment): SectionSegment[] => {
    const label = isDecision(section) ? labelIn(section) : undefined;
    if (!label) return [section];
    const { start, end } = section.body;
    return [
      { ...section, body: trimmed(layout.text, { start, end: label.start }) },
      { role: 'other', heading: label, body: trimmed(layout.text, { start: label.end, end }), isRepeated: true },
    ];
  };
  return items.map((item) => (decided.includes(item) ? { ...item, sections: item.sections.flatMap(divided) } : item));
}
