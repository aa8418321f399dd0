// Finds the paragraphs in which a meeting reports its own absences, and those of the meetings that it encloses.
import { spansIn } from '#extractors/annotations/spans.ts';
import { isJointLabel, labelOf } from '#extractors/languages/attendance/labels.ts';
import { attendanceThresholds as t } from '#extractors/languages/attendance/thresholds.ts';
import { perLexicon } from '#extractors/languages/lexicon.ts';
import { attendanceSentences, type Sentence } from '#extractors/parse/people/list-ends.ts';
import { accepted, type Tagging } from '#extractors/tagger/decode/choice.ts';
import { memoised } from '#extractors/text/memoised.ts';
import { listMatcher, openingOf } from '#extractors/text/phrases/matcher.ts';
import { overlaps, type Span, sliceOf } from '#extractors/text/span.ts';

export interface Opening {
  /** The header, the first item, the roster with the paragraph after it, and the early items about attendance. */
  readonly paragraphs: readonly Span[];
  readonly sentences: readonly Sentence[];
  /** The text below the heading "Apologies". */
  readonly apologies: readonly Span[];
  /** The same below a later such heading, which belongs to the report of another meeting. */
  readonly enclosed: readonly Span[];
}

/** Items that may come before the apologies: an annual meeting first elects its officers. */
const maxEarlierItems = 6;
/** Characters of a heading that only says "Apologies for absence". */
const maxHeadingLength = 40;
/** Characters of the text below it. */
const maxSectionLength = 1500;

const attendanceTitles = perLexicon(({ language }) => listMatcher(language.attendance.items));

export const openingIn: (tagging: Tagging) => Opening = memoised((tagging: Tagging) => {
  const { layout, folded, lexicon, announced } = tagging.rules.segmented;
  const headings = accepted(tagging, 'heading');
  const sectionAt = ({ start, end }: Span): Span => {
    const next = headings.find((heading) => heading.start >= end)?.start ?? layout.bodyEnd;
    return { start, end: Math.min(next, end + maxSectionLength) };
  };
  const blocks = layout.blocks.filter((block) => !announced.includes(block));
  const sections = blocks
    .filter((block) => {
      if (block.end - block.start > maxHeadingLength) return false;
      const label = labelOf(sliceOf(folded, block).replace(/^[\d./ ]{1,12}/u, ''), lexicon, false);
      return label?.kind === 'list' && (label.status === 'excused' || label.status === 'absent');
    })
    .map(sectionAt);
  const roster = tagging.regions?.find(({ kind }) => kind === 'roster');
  const limit = headings.filter(({ start }) => start >= (roster?.start ?? 0))[maxEarlierItems]?.end ?? Infinity;
  // A list in the header may be repeated in the first or second item, but not later.
  const business = headings.filter((each) => !sections.some((section) => overlaps(section, each)));
  const resumed = business.filter(({ start }) => start > (sections[0]?.start ?? 0))[1]?.start ?? Infinity;
  const isOwn = ({ start }: Span): boolean => start < Math.min(limit, resumed);
  const apologies = sections.filter(isOwn);
  const enclosed = sections.filter((each) => !isOwn(each) && roster && roster.end < each.start);
  const zone = [
    { start: 0, end: Math.min(headings[1]?.start ?? Infinity, t.headCharacters) },
    ...(roster ? [{ start: roster.start, end: (spansIn(blocks, roster).at(-1)?.end ?? roster.end) + 2 }] : []),
    ...headings
      .filter((each) => each.end <= limit && openingOf(attendanceTitles(lexicon), sliceOf(folded, each)))
      .map(sectionAt),
    ...apologies,
  ];
  const isIn = (spans: readonly Span[], block: Span): boolean => spans.some((span) => overlaps(span, block));
  const paragraphs = blocks.filter((block) => isIn(zone, block) && !isIn(enclosed, block));
  const sentences = paragraphs
    .filter(
      (block) =>
        block.end - block.start > maxHeadingLength ||
        !isJointLabel(sliceOf(folded, block).replace(/^[\d./ ]{1,12}/u, ''), lexicon),
    )
    .flatMap((block) => attendanceSentences(block, tagging.rules.segmented));
  return { paragraphs, sentences, apologies, enclosed };
});
