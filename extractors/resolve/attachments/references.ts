// Drops names that only refer to a document: one that is listed elsewhere, or one that belongs to another paper.
import type { AttachmentAnnotation } from '#extractors/annotations/annotation.ts';
import { textKey } from '#extractors/annotations/quotes.ts';
import { hull, indexAfter, spansIn, withinLine } from '#extractors/annotations/spans.ts';
import { attachmentMatchers } from '#extractors/languages/matchers/attachments.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { appendicesOf, attachmentFor } from '#extractors/parse/attachments/appended-pages.ts';
import { isOfOtherPaper } from '#extractors/parse/attachments/citations.ts';
import { attachmentThresholds as t } from '#extractors/parse/attachments/thresholds.ts';
import { attachmentValues } from '#extractors/parse/attachments/values.ts';
import type { Outlined } from '#extractors/tagger/decode/choice.ts';
import { findPhrases, hasPhrase } from '#extractors/text/phrases/matcher.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { overlaps, type Span, sliceOf } from '#extractors/text/span.ts';
import type { Reading } from '../constraints.ts';

type Attachment = Reading<AttachmentAnnotation>;

/** Characters on either side of a name that may hold the rest of a citation. */
const citationReach = 60;

/** Characters on either side of a name that hold its sentence. */
export const sentenceReach = 200;

export function sentenceAround(name: Span, { layout: { text }, lexicon }: Segmented): Span | undefined {
  return spansIn(sentencesIn(text, withinLine(text, name, sentenceReach), lexicon), name)[0];
}

/** The entry of a list always stays. So does a closed attachment, because the public view must withhold it. */
export function mustStay(attachment: Attachment, segmented: Segmented): boolean {
  return attachment.entry !== undefined || attachmentValues(attachment, segmented).public === false;
}

/** "Appendix 2: ~Site map~" at the top of appended pages adds nothing if a list already has that document. */
export function appendixIsNamedOnce(readings: readonly Attachment[], { rules: { segmented } }: Outlined): Attachment[] {
  const appendices = appendicesOf(segmented);
  if (appendices.length === 0) return [...readings];
  const listed = readings.filter(({ entry }) => entry);
  const values = listed.map((each) => attachmentValues(each, segmented));
  const known = appendices.filter(
    (appendix) => listed.some((each) => overlaps(each, appendix.heading)) || attachmentFor(appendix, values),
  );
  return readings.filter((each) => !known.some(({ heading }) => overlaps(heading, each)) || mustStay(each, segmented));
}

/** "… the fees in ~Annex I of HARB/12~", "… is annexed to the contract": a sentence cites what is attached to another paper. */
export function citedAnnexIsNotOwn(readings: readonly Attachment[], { rules: { segmented } }: Outlined): Attachment[] {
  const { layout, folded, lexicon } = segmented;
  const isCited = (name: Span): boolean => {
    const line = withinLine(layout.text, name, citationReach);
    const text = sliceOf(folded, line);
    return findPhrases(attachmentMatchers(lexicon).nouns, text).some(({ start, end }) => {
      const numberEnd = end + (/^ [\p{L}\d.]{1,6}/u.exec(text.slice(end))?.[0].length ?? 0);
      const isInSentence = /\p{L} \S{1,30} \(?$/u.test(text.slice(0, start));
      const paperStart = text.indexOf(' ', numberEnd + 1) + 1;
      const beginsHere = name.start >= line.start + start && name.start <= line.start + paperStart;
      return isInSentence && beginsHere && isOfOtherPaper(text, numberEnd);
    });
  };
  const isElsewhere = (name: Span): boolean =>
    hasPhrase(attachmentMatchers(lexicon).elsewhere, sliceOf(folded, sentenceAround(name, segmented) ?? name));
  return readings.filter((each) => !(isCited(each) || isElsewhere(each)) || mustStay(each, segmented));
}

/** "1. Budget⏎Draft.pdf⏎2. Lease⏎Map.pdf": an index that repeats the items' headings does not belong to the last item. */
export function indexIsNoList(readings: readonly Attachment[], { headings, rules }: Outlined): Attachment[] {
  const { text } = rules.segmented.layout;
  const keyOf = (span: Span): string => textKey(sliceOf(text, span));
  const numbered = new Set(headings.flatMap((each) => (each.number ? keyOf(hull([each.number, each])) : [])));
  const repeated = readings.filter(
    (each) =>
      indexAfter(headings, each.start) === headings.length && numbered.has(keyOf(withinLine(text, each, t.entryChars))),
  );
  if (repeated.length < t.overviewItems) return [...readings];
  const index = { start: hull(repeated).start, end: rules.segmented.appendedFrom ?? text.length };
  return readings.filter((each) => !overlaps(each, index) || mustStay(each, rules.segmented));
}
