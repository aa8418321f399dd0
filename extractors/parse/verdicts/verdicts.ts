// Divides a decision into its verdicts. Numbers and list marks divide it first, and only then are its words read.
//
//   Ad 1-2. Anbefales.  Ad 3. Ikke godkendt, idet …        Godkendt, dog udsættes punkt 3.
//   ~~~~~~~~~~~~~~~~~~  ~~~~~~~~~~~~~~~~~~~~~~~~~~~        ~~~~~~~~  ~~~~~~~~~~~~~~~~~~~~~

import { hull, sameSpan, spansIn } from '#extractors/annotations/spans.ts';
import { perLexicon } from '#extractors/languages/lexicon.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { wordCount } from '#extractors/text/characters.ts';
import { findPhrases, hasPhrase, listMatcher, type PhraseMatcher } from '#extractors/text/phrases/matcher.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { type Span, sliceOf, trimmed } from '#extractors/text/span.ts';
import type { Outcome } from '#schemas/record.ts';
import { outcomeIn } from '../decisions/outcome.ts';
import { resultMatchers } from '../decisions/rulings.ts';
import { type Clause, clauseAt, isVerdict, listedClause } from './meaning.ts';
import { isMoved, opensProposal, withCarriedProposals } from './proposals.ts';
import { type Point, type Reference, referencesIn } from './references.ts';

/** The span is all that is said on its points, with their votes and remarks. */
export interface PointVerdict extends Span {
  /** `rest`: all that no other verdict names. */
  readonly points: readonly Point[] | 'rest';
  readonly clauses: readonly Clause[];
  /** The words that dispose of them, if there are any. */
  readonly clause: (Clause & { readonly meaning: Outcome }) | undefined;
  /** Its points are only excepted from another verdict. */
  readonly isException?: boolean;
  /** What members proposed instead, up to the words that say that it fell. */
  readonly lostMotions: readonly Span[];
}

/** From this chance, a later sentence puts off what was discussed, and a recommendation is the meeting's own. */
const minFirm = 0.8;
/** Words of a verdict that names the recommendation, and no matter of its own. */
const maxWholeWords = 6;

const matchers = perLexicon(({ language: { details } }) => ({
  rest: listMatcher(details.rest),
  deciding: listMatcher(details.deciding),
  recommendations: listMatcher(details.recommendations),
}));

const has = (matcher: PhraseMatcher<unknown>, span: Span, { folded }: Segmented): boolean =>
  hasPhrase(matcher, sliceOf(folded, span));

/** `count` is the number of points that the recommendation has. A decision that names none is one verdict on the rest. */
export function verdictsIn(decision: Span, count: number, segmented: Segmented): PointVerdict[] {
  const references = referencesIn(decision, segmented);
  const labels = labelsAmong(references, decision, count, segmented);
  const mentions = references.filter(
    ({ form, points }) => form === 'mention' && count > 1 && points.every(({ number }) => number <= count),
  );
  return [undefined, ...labels].flatMap((label, i) => {
    const text = { start: label?.end ?? decision.start, end: labels[i]?.start ?? decision.end };
    const printed = sentencesOf(text, mentions, segmented).flatMap((each) => clausesOf(each, mentions, segmented));
    const clauses = withCarriedProposals(printed, segmented);
    const named = headsAmong(clauses, mentions, label !== undefined, count, segmented);
    const [only, other] = [...labels, ...named];
    if (only && !other && only.points !== 'rest' && only.points.length < count)
      named.push(
        ...restAfterRemoval(
          clauses.filter(({ start }) => start >= only.start),
          segmented,
        ),
      );
    const heads = [{ start: label?.start ?? text.start, points: label?.points ?? ('rest' as const) }, ...named];
    return heads.flatMap(({ start, points }, at) => {
      const span = trimmed(segmented.layout.text, { start, end: heads[at + 1]?.start ?? text.end });
      const own = { ...span, points, clauses: spansIn(clauses, span), isException: isException(span, segmented) };
      return span.start < span.end ? { ...own, ...reading(own.clauses, segmented) } : [];
    });
  });
}

/** The clauses that open a verdict on other points than those before them. */
function headsAmong(
  clauses: readonly Clause[],
  mentions: readonly Reference[],
  isLabelled: boolean,
  count: number,
  segmented: Segmented,
): Pick<PointVerdict, 'start' | 'points'>[] {
  const heads: Pick<PointVerdict, 'start' | 'points'>[] = [];
  for (const [at, clause] of clauses.entries()) {
    const mentioned = spansIn(mentions, clause);
    const isAside = !isLabelled && heads.length === 0 && isRemarkOn(mentioned, clause, segmented);
    const points = isAside ? [] : mentioned.flatMap((each) => each.points);
    const isRest = count > 1 && mentioned.length === 0 && has(matchers(segmented.lexicon).rest, clause, segmented);
    const isOwn = isLabelled && !clauses.slice(0, at).some(isVerdict);
    const isNamed = (points.length > 0 || isRest) && !isOwn && (isVerdict(clause) || isException(clause, segmented));
    // A member's proposal that falls disposes of no point.
    const falls = clauses.slice(at + 1).some(({ meaning }) => meaning === 'motion-lost' || meaning === 'rejected');
    if (isNamed && !(falls && opensProposal(clause, segmented)))
      heads.push({ start: clause.start, points: isRest ? 'rest' : points });
  }
  return heads;
}

/** The only point that is named is taken out, and the whole then passes: "Punkt 2 udgår. Godkendt." */
function restAfterRemoval(
  [first, next]: readonly Clause[],
  segmented: Segmented,
): Pick<PointVerdict, 'start' | 'points'>[] {
  const isRemoved = first && isVerdict(first) && (first.meaning === 'postponed' || first.meaning === 'withdrawn');
  const passes = next && isVerdict(next) && next.meaning === 'adopted' && isOnWhole(next, segmented);
  return isRemoved && passes ? [{ start: next.start, points: 'rest' }] : [];
}

/** A bare verdict, or a short one on the recommendation: "Ikke godkendt", "Indstillingen blev herefter godkendt". */
export function isOnWhole(span: Span, segmented: Segmented): boolean {
  const { folded, lexicon } = segmented;
  if (has(matchers(lexicon).recommendations, span, segmented))
    return wordCount(folded, span.start, span.end) <= maxWholeWords;
  const stated = outcomeIn(segmented, [span])?.span;
  const rest = stated ? `${folded.slice(span.start, stated.start)} ${folded.slice(stated.end, span.end)}` : '';
  const others = rest.match(/\p{L}{1,40}/gu) ?? [];
  return stated !== undefined && others.every((word) => hasPhrase(resultMatchers(lexicon).negations, word));
}

/** Only a remark on the whole verdict mentions the points: "Godkendt, idet beløbet i punkt 1 ændres". */
function isRemarkOn(mentioned: readonly Span[], clause: Clause, segmented: Segmented): boolean {
  if (mentioned.length === 0) return false;
  const { folded, lexicon, layout } = segmented;
  const { details, general } = lexicon.language;
  const { start, end } = hull(mentioned);
  const words = Array.from(folded.slice(clause.start, start).matchAll(/,|\p{L}{1,40}/gu));
  const at = words.findIndex(([word]) => word === ',' || details.remarks.includes(word));
  const [joint, next = ''] = [words[at], words[at + 1]?.[0]];
  if (!joint || at === 0 || general.that.includes(next)) return false;
  // A point that ends the sentence may limit the verdict: "Godkendt med hensyn til punkt 1".
  const goesOn = /\p{L}/u.test(folded.slice(end, clause.end));
  const isRemark = goesOn || (joint[0] === ',' ? details.remarks.includes(next) : clause.meaning === 'adopted-amended');
  const lead = trimmed(layout.text, { start: clause.start, end: clause.start + joint.index });
  return isRemark && isOnWhole(lead, segmented) && isVerdict(clauseAt(lead, segmented));
}

/** The entries of a list that a sentence announces are its content: "Approved with these remarks: 1. … 2. …". */
function labelsAmong(
  references: readonly Reference[],
  decision: Span,
  count: number,
  segmented: Segmented,
): Reference[] {
  const labels = references.filter(({ form }) => form === 'label');
  const marks = references.filter(({ form }) => form === 'mark');
  // Without a list to answer, "Punkt 7 udsat." may speak of another item.
  if (labels.length > 0)
    return labels.some(({ points }) => points[0]?.number === 1 || points.every(({ number }) => number <= count))
      ? labels
      : [];
  const [first] = marks;
  const lead = first && trimmed(segmented.layout.text, { start: decision.start, end: first.start });
  if (!lead) return [];
  if (/[:,]$/u.test(sliceOf(segmented.layout.text, lead)) || clausesIn(lead, segmented).some(isVerdict)) return [];
  // A list within a verdict starts again, or has marks of another kind.
  const isDigit = ({ start }: Span): boolean => /^\(?\d/u.test(segmented.folded.slice(start, start + 2));
  const seen = new Set<string>();
  const kept: Reference[] = [];
  for (const mark of marks) {
    // In "2. a) … ⏎ b) …", the letter goes on with the parts of that point.
    const last = kept.at(-1)?.points.at(-1);
    const isPart = last?.part !== undefined && !isDigit(mark);
    const points = isPart ? mark.points.map(({ number }) => ({ number: last.number, part: number })) : mark.points;
    const keys = points.map(({ number, part }) => `${number} ${part}`);
    const fits = (isPart || isDigit(mark) === isDigit(first)) && (count < 2 || (points[0]?.number ?? 0) <= count);
    if (!fits || keys.some((key) => seen.has(key))) continue;
    for (const key of keys) seen.add(key);
    kept.push({ ...mark, points });
  }
  // Where no list was found to answer, each entry must show by itself that it is a verdict.
  const isAnswer = ({ end }: Span, i: number): boolean =>
    clausesIn({ start: end, end: kept[i + 1]?.start ?? decision.end }, segmented).some(isVerdict);
  return count > 1 || (kept.length > 1 && kept.every(isAnswer)) ? kept : [];
}

export function clausesIn(span: Span, segmented: Segmented): Clause[] {
  return sentencesOf(span, [], segmented).map((each) => clauseAt(each, segmented));
}

/** A sentence goes on after "pkt. 2." and over the end of a paragraph: "Udvalget vedtog,⏎at udsætte sagen." */
function sentencesOf(span: Span, mentions: readonly Span[], { layout: { text }, lexicon }: Segmented): Span[] {
  const sentences: Span[] = [];
  for (const each of sentencesIn(text, span, lexicon)) {
    const last = sentences.at(-1);
    const isCut = last && mentions.some(({ start, end }) => start < last.end && each.start < end);
    const goesOn = last && !/[.!?]/u.test(text.charAt(last.end - 1)) && /[\p{Ll}"“”„»]/u.test(text.charAt(each.start));
    sentences.push(isCut || goesOn ? hull([...sentences.splice(-1), each]) : each);
  }
  return sentences;
}

/** Cuts before each later mention of a point, if both sides then are verdicts: "godkendte pkt. 1 | og udsatte pkt. 2". */
function clausesOf(sentence: Span, mentions: readonly Span[], segmented: Segmented): Clause[] {
  const { folded, lexicon, layout } = segmented;
  const { and, that } = lexicon.language.general;
  const [mention, previous] = spansIn(mentions, sentence).toReversed();
  const rest = findPhrases(matchers(lexicon).rest, folded.slice(mention?.end ?? sentence.end, sentence.end))[0];
  const [from, to] = mention && rest ? [mention.end, mention.end + rest.start] : [previous?.end, mention?.start];
  const start = from ?? sentence.start;
  const words = Array.from(folded.slice(start, to ?? start).matchAll(/[,;]|\p{L}{1,40}/gu));
  const exception = findPhrases(resultMatchers(lexicon).except, folded.slice(start, to ?? start)).at(-1);
  const joints = words.flatMap(({ 0: word, index }) => (/[,;]/u.test(word) || and.includes(word) ? start + index : []));
  for (const at of to === undefined
    ? []
    : [...(exception ? [start + exception.start] : []), ...joints.toReversed(), to]) {
    const sides = [
      { start: sentence.start, end: at },
      { start: at + Number(/[,;]/u.test(folded.charAt(at))), end: sentence.end },
    ];
    const [left, read] = sides.map((each) => clauseAt(trimmed(layout.text, each), segmented));
    // The model has not seen clauses that share the subject of the one before.
    const isElliptic = read && !isVerdict(read) && !/\p{Lu}/u.test(sliceOf(layout.text, read));
    const right = isElliptic ? listedClause(read, segmented) : read;
    if (!left || !right || !(isVerdict(right) || isException(right, segmented))) continue;
    // In "Udvalget besluttede, at punkt 2 udsættes", the first words only lead to the verdict.
    const isLead = has(matchers(lexicon).deciding, left, segmented) || left.meaning === 'recommended';
    const opensClause = that.some((word) => folded.startsWith(`${word} `, right.start));
    const isSame =
      from === undefined && ((isLead && opensClause) || /^(?:adopted|recommended|noted)/u.test(right.meaning));
    if (isVerdict(left) && (!isSame || isException(right, segmented)))
      return [...clausesOf(left, mentions, segmented), right];
  }
  return [clauseAt(sentence, segmented)];
}

/** "… med undtagelse af punkt 2" */
function isException(clause: Span, { folded, lexicon }: Segmented): boolean {
  return findPhrases(resultMatchers(lexicon).except, sliceOf(folded, clause)).some(({ start }) => start === 0);
}

/** The first verdict counts, unless it only takes note and the matter is then put off. A member's proposal is none. */
export function reading(
  clauses: readonly Clause[],
  segmented: Segmented,
): Pick<PointVerdict, 'clause' | 'lostMotions'> {
  const { recommendations } = matchers(segmented.lexicon);
  const motions: (Span & { readonly isLost: boolean })[] = [];
  let open: Clause | undefined;
  for (const each of clauses) {
    // After a proposal, a bare "Forkastet." is about that, if a verdict is still to come.
    const isRefused =
      open &&
      each.meaning === 'rejected' &&
      !has(recommendations, each, segmented) &&
      clauses.some((other) => other.start > each.start && isVerdict(other));
    const isLost = each.meaning === 'motion-lost' || Boolean(isRefused);
    const isSettled = isLost || each.meaning === 'amendment-carried';
    if (isSettled) motions.push({ ...hull([open ?? each, each]), isLost });
    open = isSettled ? undefined : (open ?? (isMoved(each, segmented) ? each : undefined));
  }
  const verdicts = clauses
    .filter((each) => spansIn(motions, each).length === 0 && !isMoved(each, segmented))
    .filter(isVerdict);
  // What follows an open proposal is its wording, up to the last verdict.
  const [first, next] = open && verdicts.every(({ start }) => start > open.start) ? verdicts.slice(-1) : verdicts;
  // "The Liberals recommend Ek. … Ek is appointed."
  const isOutdone = first?.meaning === 'recommended' && first.chance < minFirm && next?.meaning === 'adopted';
  const isPutOff =
    first?.meaning === 'noted' &&
    (next?.meaning === 'postponed' || next?.meaning === 'referred') &&
    next.chance >= minFirm;
  const lostMotions = motions.filter(({ isLost }) => isLost).map((each) => hull([each]));
  // Where nobody has moved anything, "Forslaget faldt." is about the matter itself.
  const [only] =
    first || lostMotions.length > 1
      ? []
      : clauses.filter((each) => lostMotions.some((motion) => sameSpan(motion, each)));
  if (only && !has(resultMatchers(segmented.lexicon).amendments, only, segmented))
    return {
      clause: { ...only, meaning: outcomeIn(segmented, [only])?.outcome === 'withdrawn' ? 'withdrawn' : 'rejected' },
      lostMotions: [],
    };
  return { clause: isPutOff || isOutdone ? next : first, lostMotions };
}
