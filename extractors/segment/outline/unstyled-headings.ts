// Finds headings that have neither a number nor a type style, but end with a colon.
//
//   Old business: None
import { type Lexicon, perLexicon } from '../../languages/lexicon.ts';
import { type Block, firstLine } from '../../layout/model.ts';
import { partCount } from '../../text/characters.ts';
import { phraseMatcher, startsWithPhrase, wholeIn } from '../../text/phrases/matcher.ts';
import type { Span } from '../../text/span.ts';
import { headsPeople } from '../headings/header-labels.ts';
import { type Candidate, isWorded } from '../headings/heading.ts';
import { isNever } from '../headings/heading-score.ts';
import type { SourceText } from '../model.ts';
import { labelRole } from '../sections/labels.ts';
import { headingPoints as points, segmentThresholds as t } from '../thresholds.ts';

const standardTitles = perLexicon(({ language }: Lexicon) => phraseMatcher(language.items.ritual));

function indentOf(block: Block): number {
  return firstLine(block).box[0];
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
  if (role !== null) return [];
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
