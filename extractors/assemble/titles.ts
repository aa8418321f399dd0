// Gives an item a title that says what it is about, if its heading only names the movers or numbers a resolution.
//
//   R-12 A. Quill, B. Finch: That we buy a mower. Carried.      That we buy a mower
//   Resolution 2031-12⏎Sale of the old school                   Resolution 2031-12 Sale of the old school
import type { Item } from '#schemas/record.ts';
import { firstOffset, hull, sharedLength } from '../annotations/spans.ts';
import { type Lexicon, perLexicon } from '../languages/lexicon.ts';
import { evidenceOf } from '../layout/evidence.ts';
import type { ItemSegment } from '../outline/model.ts';
import { attendeeKey, type Scope } from '../parse/context.ts';
import { isOperative } from '../parse/decisions/outcome.ts';
import { resultFieldIn } from '../parse/decisions/result-lines.ts';
import { lacksSubject } from '../parse/decisions/subjectless.ts';
import { handlingMatchers } from '../parse/items/matchers.ts';
import { factsIn } from '../parse/votes/vote-text.ts';
import { isLowercaseAt } from '../text/characters.ts';
import { fold } from '../text/folding.ts';
import { listMatcher, wholeIn } from '../text/phrases/matcher.ts';
import { outside, type Span, sliceOf, trimmed } from '../text/span.ts';
import { paragraphsOf, passagesOf, sentencesOf } from './details/place.ts';
import { cuesIn } from './details/words.ts';

/** The rule in the evidence of words that a title takes from the item's text. */
export const borrowedTitleRule = 'title-from-text';

/** Characters of a motion that a title takes. */
const maxTitleLength = 120;

const documentLabels = perLexicon(({ language: { items, decisions, details } }: Lexicon) =>
  listMatcher([...items.words, ...items.caseLabels, ...decisions.numberLabels, ...details.motions]),
);

/** `item` has its decisions, with their operative texts. */
export function withTellingTitle(item: Item, segment: ItemSegment, scope: Scope): Item {
  if (item.typed?.includes('title')) return item;
  // "(Open) New shelter": the mark is in `public`.
  const [mark, word = ''] = /^\(([^()]{2,30})\)\s(?=\S)/u.exec(item.title) ?? [];
  if (mark && wholeIn(handlingMatchers(scope.segmented.lexicon).access, fold(word))?.meaning)
    return { ...item, title: item.title.slice(mark.length) };
  if (item.decisions.length === 0) return item;
  const { layout } = scope.segmented;
  const movers = moversAtStart(segment.title, scope);
  if (movers && movers.end < segment.title.end) {
    const rest = trimmed(layout.text, { start: movers.end + 1, end: segment.title.end });
    if (rest.start < rest.end) return { ...item, title: sliceOf(layout.text, rest) };
  }
  const others = wordsBesideNumber(segment.title, scope);
  // "Report 12/31 - Information" has a word for the kind of paper.
  const caption = others <= 1 ? captionOf(item, segment, scope) : undefined;
  const words = caption ?? (movers || others === 0 ? motionOf(item, scope) : undefined);
  if (!words || sharedLength([words], [segment.title]) > 0) return item;
  if (resultFieldIn(words, scope.segmented) !== undefined) return item;
  const added = sliceOf(layout.text, words);
  return {
    ...item,
    title: movers ? added : `${item.title} ${added}`,
    evidence: [...item.evidence, ...evidenceOf(layout, words, borrowedTitleRule)],
  };
}

/** "A. Quill, B. Finch", "Quill/Finch" or "Moved by Quill, seconded by Finch", up to the title's end or a colon. */
function moversAtStart(title: Span, scope: Scope): Span | undefined {
  const { text } = scope.segmented.layout;
  const { mover, seconder } = factsIn([title], scope);
  if (mover && seconder && seconder.start > mover.end && seconder.end >= title.end - 1) {
    const rest = outside(title, [mover, seconder], text).map((span) => sliceOf(text, span));
    if (rest.every((words) => words.split(' ').length <= 3)) return title;
  }
  const [lead = ''] = text.slice(title.start, title.end).split(':', 1);
  const names = lead.split(/[,/&]/u).map((name) => name.trim());
  const isName = (name: string): boolean =>
    /^(?:\p{Lu}\. ?){1,2}\p{Lu}\p{Ll}\S{1,30}$/u.test(name) ||
    (name.split(' ').length <= 3 && attendeeKey(scope.context, name) !== null);
  return names.length === 2 && names.every(isName) ? { start: title.start, end: title.start + lead.length } : undefined;
}

/** Counts the words that are no part of a document's label and number. Infinite if the title has no such number. */
function wordsBesideNumber(title: Span, { segmented: { folded, lexicon } }: Scope): number {
  const labels = cuesIn(documentLabels(lexicon), folded, title);
  const words = [...folded.slice(title.start, title.end).matchAll(/\p{L}{4,40}/gu)].filter(
    ({ index }) => sharedLength(labels, [{ start: title.start + index, end: title.start + index + 1 }]) === 0,
  );
  const isNumbered =
    labels[0]?.start === title.start ? /\d/u : /^\p{L}{0,3}[ -]?\d{1,6}(?:[/.-]\d{1,6}){1,2}\p{L}?\.?$/u;
  return isNumbered.test(sliceOf(folded, title)) ? words.length : Infinity;
}

/** The only line between the heading and the decision, if it is neither a sentence nor a labelled field. */
function captionOf({ decisions, votes }: Item, { body }: ItemSegment, scope: Scope): Span | undefined {
  const end = Math.min(...[...decisions, ...votes].map(({ evidence }) => firstOffset(evidence)));
  const [line, more] = end > body.start ? paragraphsOf(scope, { start: body.start, end }) : [];
  const { text } = scope.segmented.layout;
  const isCaption = line && text[line.end] === '\n' && /^\p{Lu}[^:\t]{8,200}[^.:!?]$/u.test(sliceOf(text, line));
  return isCaption && !more && !factsIn([line], scope).mover ? line : undefined;
}

/** The first words of the first motion, without those that name its movers. */
function motionOf({ decisions: [decision] }: Item, scope: Scope): Span | undefined {
  const { layout, folded, lexicon } = scope.segmented;
  const passages = passagesOf(layout, decision?.operative?.[0]?.evidence ?? decision?.evidence ?? []);
  const sentence = sentencesOf(scope, passages).find((each) => !lacksSubject(sliceOf(folded, each), lexicon));
  // A sentence that starts in lowercase has the heading as its subject.
  if (
    !sentence ||
    (isLowercaseAt(layout.text, sentence.start) && !decision?.operative && !isOperative(scope.segmented, [sentence]))
  )
    return undefined;
  const { mover, seconder } = factsIn([sentence], scope);
  const named = mover && seconder ? hull([mover, seconder]).end : sentence.start;
  const from = sentence.end - named > named - sentence.start ? named : sentence.start;
  const start = from + Math.max(0, layout.text.slice(from, sentence.end).search(/[\p{L}\d]/u));
  const cut =
    sentence.end - start > maxTitleLength ? layout.text.lastIndexOf(' ', start + maxTitleLength) : sentence.end;
  const { length } = layout.text.slice(start, cut).replace(/[\s.,;:]{1,3}$/u, '');
  return length > 0 ? { start, end: start + length } : undefined;
}
