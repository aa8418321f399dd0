// Proposes outlines for minutes whose headings have neither numbers nor a type style.
//
//   • The harbour               The harbour                      Harbour │ The mole will be repaired.
//     ◦ Repairs in spring       The mole will be repaired.       School  │ The plan was approved.
//   • The school                Old business: None
import { type Lexicon, perLexicon } from '../../languages/lexicon.ts';
import { type Block, firstLine, lastLine } from '../../layout/model.ts';
import { phraseBook, startsWithPhrase, wholeIn } from '../../text/phrase.ts';
import { partCount } from '../../text/signs.ts';
import type { Span } from '../../text/span.ts';
import { headsPeople } from '../headings/header-labels.ts';
import { type Candidate, isWorded } from '../headings/heading.ts';
import { isNever } from '../headings/heading-score.ts';
import type { SourceText } from '../model.ts';
import { labelRole } from '../sections/labels.ts';
import { sameRow } from '../tables/lone-cells.ts';
import { headingPoints as points, segmentThresholds as t } from '../thresholds.ts';
import { plainLead } from '../titles/titles.ts';
import { hasDecisionCue } from './decision-cues.ts';
import { rowThresholds as rows } from './row-thresholds.ts';

const standardTitles = perLexicon(({ language }: Lexicon) => phraseBook(language.items.ritual));

/** Word processors print `o` for a hollow bullet, and symbol fonts use private-use characters. */
const bullet = /^(?:[•▪■●○◦‣➢➤❖·*+\p{Co}–-]|o(?=\s))\s{0,4}(?=\S)/u;

export function bulletLength(block: Block): number {
  return bullet.exec(firstLine(block).text)?.[0].length ?? 0;
}

function indentOf(block: Block): number {
  return firstLine(block).box[0];
}

/** The outermost bullets in a range of block indices, if they are titles and most have text below them. */
export function bulletHeadings(source: SourceText, from: number, to: number): Candidate[] {
  const { blocks } = source.layout;
  const entries = blocks
    .slice(from, to)
    .flatMap((block, i) => (bulletLength(block) > 0 ? [{ block, at: from + i }] : []));
  const edge = entries.reduce((left, { block }) => Math.min(left, indentOf(block)), Infinity);
  const outer = entries.filter(({ block }) => indentOf(block) < edge + t.sameIndentPt);
  const hasText = outer.map(
    ({ at, block }, i) => (outer[i + 1]?.at ?? to) > at + 1 || bulletTitle(source, block).end < block.end,
  );
  // A plain list above the first item, such as the attendance, is not part of the outline.
  const first = hasText.findIndex((own, i) => own && hasText[i - 1] !== false);
  const row = first < 0 ? [] : outer.slice(first);
  if (hasText.slice(first).filter(Boolean).length < rows.bulletParents * row.length) return [];
  const titled = row.flatMap(({ block, at }) => headingAt(source, at, bulletTitle(source, block)));
  return titled.filter(({ stopped }) => !stopped).length < rows.bulletParents * row.length ? [] : titled;
}

/** The whole entry, or its lead before a colon or dash. */
function bulletTitle({ layout }: SourceText, block: Block): Span {
  const whole = { start: block.start + bulletLength(block), end: block.end };
  const lead = plainLead(layout.text, whole);
  return lead === null ? whole : { start: whole.start, end: whole.start + lead };
}

/** Short cells at the left of table rows that have prose beside them. */
export function rowHeadings(source: SourceText, to: number): Candidate[] {
  const { blocks, text } = source.layout;
  return distinct(
    source,
    blocks.slice(0, to).flatMap((block, at) => {
      const [before, beside] = [blocks[at - 1], blocks[at + 1]];
      if (!beside || !sameRow(block, beside) || block.cell?.column === beside.cell?.column) return [];
      if (before && sameRow(before, block) && /\p{L}{3}/u.test(firstLine(before).text)) return [];
      const said = text.slice(beside.start, beside.end);
      const isProse = /\p{Ll}{2}\.$/u.test(said) || /(?:\s\p{Ll}{2,20}){3}/u.test(said);
      return isProse ? headingAt(source, at, block).filter(({ stopped }) => !stopped) : [];
    }),
  );
}

/** Short lines that open a passage, and standard titles before a colon, from the first that is standard or decides. */
export function lineHeadings(source: SourceText, to: number): Candidate[] {
  const { blocks } = source.layout;
  const found = distinct(
    source,
    blocks.slice(0, to).flatMap((block, at) => {
      const lead = colonHeading(source, at);
      if (lead) return [lead];
      return opensPassage(blocks, at)
        ? headingAt(source, at, block).filter((line) => isTitleLine(source, line, block))
        : [];
    }),
  );
  const first = found.find(({ standardTitle, at }) => standardTitle && at > 0);
  if (!first) return [];
  const opening = found.find(
    ({ at }) => at > 1 && blocks.slice(at + 1, at + 2).some((below) => hasDecisionCue(source, below)),
  );
  const from = Math.min(first.at, opening?.at ?? Infinity);
  return found.filter(({ at, style }) => at >= from && Math.abs(style.indent - first.style.indent) < t.deepIndentPt);
}

function isTitleLine(source: SourceText, { standardTitle }: Candidate, block: Block): boolean {
  return (standardTitle || !firstLine(block).text.endsWith('.')) && !hasDecisionCue(source, block);
}

/** One short line with space above it, and a longer line or a list below. */
function opensPassage(blocks: readonly Block[], at: number): boolean {
  const [above, block, below] = [blocks[at - 1], blocks[at], blocks[at + 1]];
  if (!above || !block || !below || block.lines.length > 1 || sameRow(block, below) || sameRow(above, block))
    return false;
  const [last, line, next] = [lastLine(above), firstLine(block), firstLine(below)];
  if (line.words.length > t.stoppedLead || /[,;!?]$|\p{Ll}{4}\.$|:\s/u.test(line.text) || /^\p{Ll}/u.test(next.text))
    return false;
  const isApart = line.page !== last.page || line.baseline - last.baseline > t.wideGapEm * line.size;
  const hasText = next.words.length > t.stoppedLead || /[.:]$/u.test(lastLine(below).text) || bulletLength(below) > 0;
  return (
    (isApart || last.text.endsWith('.') || bulletLength(above) > 0) &&
    (hasText || (isApart && next.baseline - line.baseline > t.wideGapEm * line.size))
  );
}

/** `Old business: The roof …`, `Public comments: None`: a standard title, or any title with nothing to report. */
export function colonHeading(source: SourceText, at: number): Candidate | undefined {
  const { layout, folded, lexicon } = source;
  const block = layout.blocks[at];
  const lead = block && /^\p{Lu}[^.:;!?]{2,80}(?=:(?:\s|$))/u.exec(firstLine(block).text)?.[0];
  if (!block || !lead) return undefined;
  const title = { start: block.start, end: block.start + lead.length };
  const said = folded.slice(title.start, title.end);
  const after = folded.slice(title.end + 1, block.end).replaceAll(/^\s{1,9}|[\s.]{1,9}$/gu, '');
  const isStandard = partCount(said) < t.colonTitleWords && wholeIn(standardTitles(lexicon), said) !== null;
  const isAlone = after === '' && !block.cell && partCount(said) <= t.colonTitleWords;
  return isStandard || isAlone || lexicon.language.general.none.includes(after)
    ? headingAt(source, at, title)[0]
    : undefined;
}

/** A line that recurs is a label or a speaker. */
export function distinct({ folded }: SourceText, found: readonly Candidate[]): Candidate[] {
  const groups = Map.groupBy(found, ({ title }) => folded.slice(title.start, title.end));
  return [...groups.values()].filter(({ length }) => length === 1).flat();
}

/** A candidate for the span, unless it is too long or a known label. */
function headingAt({ layout, folded, lexicon }: SourceText, at: number, { start, end }: Span): Candidate[] {
  const block = layout.blocks[at];
  const printed = layout.text.slice(start, end).replace(/\s?:$/u, '');
  const words = partCount(printed);
  if (!block || block.contents || words > t.plainHeadingWords || !/^\p{Lu}/u.test(printed)) return [];
  const title = { start, end: start + printed.length };
  const said = folded.slice(title.start, title.end);
  if (!isWorded(said) || headsPeople(said, lexicon) || isNever(said, lexicon)) return [];
  const role = labelRole(said, lexicon);
  if (role !== null && (role === 'decision' || bulletLength(block) === 0)) return [];
  const standardTitle = startsWithPhrase(standardTitles(lexicon), said) !== null;
  const { bold, underlined, size, source } = firstLine(block);
  return [
    {
      at,
      blocks: 1,
      mark: null,
      number: null,
      title,
      heading: { start: block.start, end: title.end },
      style: {
        bold,
        caps: false,
        underlined,
        measured: source === 'ocr',
        size,
        indent: indentOf(block),
        centred: false,
      },
      runIn: end + 1 < block.end,
      standardTitle,
      score: points.lead + (standardTitle ? points.standardTitle : 0) + (bold ? points.bold : 0),
      prose: false,
      stopped: words >= t.stoppedTitle && printed.endsWith('.'),
    },
  ];
}
