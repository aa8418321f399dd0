// Finds where the wording of a proposal starts, and how far it goes before the debate.
//
//   The council is asked:
//   TO OPEN the pool on Tuesdays.            <- its wording
//   The mayor recalled the trial in May.
import { hull } from '#extractors/annotations/spans.ts';
import { labelRole } from '#extractors/outline/sections/labels.ts';
import type { Scope } from '#extractors/parse/context.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { paragraphsOf, wordsIn } from '../place.ts';
import { putsMotion } from '../reference.ts';
import { cuesIn, detailWords, hasCue } from '../words.ts';

/** Characters of a proposal beyond which it also holds its reasons. */
export const maxProposalLength = 1200;
/** Words of a line that announces a proposal. */
const maxLeadWords = 30;

/** The first paragraph with any that it announces, and those after it that start with a marker or in lowercase. */
export function listIn(span: Span, scope: Scope): Span[] {
  const { layout, folded, lexicon } = scope.segmented;
  const paragraphs = paragraphsOf(scope, span).filter((paragraph) => wordsIn(scope, paragraph) > 0);
  const [first] = paragraphs;
  if (!first) return [];
  const isLead = layout.text[first.end - 1] === ':' || hasCue(detailWords(lexicon).following, folded, first);
  // Clauses may open with their verb in capitals, and have tables below them.
  const hasCapitals = (each: Span): boolean => /^[\p{Lu}'’ ]{6,40} .{0,20}\p{Ll}/u.test(sliceOf(layout.text, each));
  const isRow = (each: Span | undefined): boolean => each !== undefined && sliceOf(layout.text, each).includes('\t');
  const continues = (each: Span, i: number): boolean =>
    i <= Number(isLead) ||
    /^(?:[^\p{Lu}]|\p{Lu}[.)])/u.test(layout.text.slice(each.start, each.start + 2)) ||
    (hasCapitals(first) && hasCapitals(each)) ||
    (isLead &&
      isRow(paragraphs[1]) &&
      (isRow(each) || (layout.text[each.end - 1] === ':' && isRow(paragraphs[i + 1]))));
  const end = paragraphs.findIndex((each, i) => !continues(each, i));
  return [hull(paragraphs.slice(0, end < 0 ? undefined : end))];
}

/** The wording of the only proposal in the text, if a label or a formula such as "It is proposed" opens it. */
export function announcedProposal(span: Span, scope: Scope): Span | undefined {
  const { layout, folded, lexicon } = scope.segmented;
  const { moving, motions, amendments } = detailWords(lexicon);
  const starts = paragraphsOf(scope, span).flatMap((paragraph) => {
    const words = sliceOf(folded, paragraph);
    const [label = ''] = /^[^:]{1,40}:/u.exec(words) ?? [words.slice(0, 40)];
    const role = labelRole(label, lexicon);
    const isNumbered = /^\p{L}{1,20} (?:[\d./-]{1,10}|[ivx]{1,5}) ?:$/u.test(label);
    const isLabelled =
      role === 'proposal' ||
      role === 'recommendation' ||
      (isNumbered && cuesIn(motions, folded, paragraph)[0]?.start === paragraph.start);
    const [cue] = cuesIn(moving, folded, paragraph);
    const opensList = words.endsWith(':') && wordsIn(scope, paragraph) <= maxLeadWords;
    if (isLabelled ? label === words : cue && opensList) return [paragraph.end];
    // "Motion 2: Ek/Holm" only names the movers.
    const rest = layout.text.slice(paragraph.start + label.length, paragraph.end);
    if (isLabelled) return opensList || /(?: \p{Ll}{2,30}){2}/u.test(rest) ? [paragraph.start] : [];
    return cue?.start === paragraph.start && putsMotion(paragraph, scope) ? [paragraph.start] : [];
  });
  const [start] = starts;
  if (start === undefined || starts.length > 1) return undefined;
  const [wording] = listIn({ start, end: span.end }, scope);
  const debate = wording && { start: wording.end, end: span.end };
  return debate && !hasCue(amendments, folded, span) && !hasCue(moving, folded, debate) ? wording : undefined;
}
