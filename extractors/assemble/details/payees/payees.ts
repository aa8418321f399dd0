// Gives each sum of a decision its payee: from its row, its sentence, the rest of the decision, or the item's title.

import { sharedLength, spansIn } from '#extractors/annotations/spans.ts';
import { labelRole } from '#extractors/outline/sections/labels.ts';
import { attendeeKey } from '#extractors/parse/context.ts';
import { fold } from '#extractors/text/folding.ts';
import { memoised } from '#extractors/text/memoised.ts';
import { overlaps, type Span, sliceOf, trimmed } from '#extractors/text/span.ts';
import { ownSpans, type Reading } from '../amounts/owners.ts';
import { wordingOf } from '../amounts/places.ts';
import { isPossible, type Sum } from '../amounts/states.ts';
import type { Payee, PrintedSum } from '../amounts/sums.ts';
import { type Place, wordsIn } from '../place.ts';
import { cuesIn, detailWords, hasCue } from '../words.ts';
import { choicesFor } from './choices.ts';
import { type Mention, mayBePayee, mentionsIn, namesGrants, wordsOfName } from './mentions.ts';
import { nameAt } from './names.ts';
import { proposedPayee } from './proposed.ts';
import { bestName } from './ranker.ts';
import { isTableRow, payeeInRow } from './rows.ts';
import { payeeWords } from './words.ts';

/** Words between a sum and the link to its payee: "£900 plus VAT to". */
const maxWordsToLink = 3;
const maxNameWords = 16;

/** `sums` are those of the item, in printed order. */
export function payeeOf(sum: PrintedSum, sums: readonly PrintedSum[], reading: Reading): Payee | undefined {
  const { place } = reading;
  const given = givenPayee(sum, reading);
  if (given !== undefined) return given && isName(given, place) ? { ...given, source: 'model' } : undefined;
  if (sum.grant) return sum.grant.payee && { ...sum.grant.payee, source: 'row' };
  if (sum.isProposed) {
    const name = proposedPayee(sum, sums, place);
    return name && { ...name, source: 'decision' };
  }
  const isOwn = sharedLength([sum], ownSpans(reading)) > 0;
  const neighbours = sums.filter(({ sentence }) => sentence.start === sum.sentence.start);
  const named = namedBy(reading);
  // The layout may have cut the sentence at the end of a line.
  const isNear = (name: Mention): boolean => overlaps(name, sum.sentence) || name.link === sum.end + 1;
  const near = isOwn ? named.filter(isNear) : mentionsIn(sum.sentence, place);
  const stated = inSentence(sum, neighbours, near, place);
  if (isTableRow(sum, place)) {
    const name = payeeInRow(sum, sums[sums.indexOf(sum) - 1], place) ?? stated;
    if (name && !opensMotion(name, place)) return { ...name, source: 'row' };
    // The points of "grants the following sums to the Fire Service:" have the payee of their introduction.
    const lead = isOwn && sum.head === undefined ? onlyOne(named, place) : undefined;
    return lead && lead.end <= (sum.list ?? sum.start) ? { ...lead, source: 'decision' } : undefined;
  }
  if (!isOwn) return inReport(sum, stated, near, reading);
  if (near.length > 0)
    return stated && !isOneOfSeveral(stated, sum, sums, place) ? { ...stated, source: 'decision' } : undefined;
  // In "We grant £40 to the Choir. We spend £900 on the roof.", the name belongs to the other sum.
  const isTaken = ({ start }: Span): boolean =>
    sums.some(({ sentence, value }) => value !== sum.value && sentence.start <= start && start < sentence.end);
  const only = onlyOne(named, place);
  if (only) return isTaken(only) ? undefined : { ...only, source: 'decision' };
  const titled = named.length === 0 ? inTitle(reading) : undefined;
  return titled && { ...titled, source: 'title' };
}

/** "to award the contracts to Holm Ltd and Tarn Ltd for £900": the one sum of the sentence is for both. */
function isOneOfSeveral(name: Span, { sentence }: PrintedSum, sums: readonly Span[], place: Place): boolean {
  const { folded, lexicon } = place.segmented;
  const isJoined = (other: Span): boolean => {
    const link = folded.slice(Math.min(name.end, other.end), Math.max(name.start, other.start));
    return wordsOfName(link).every((word) => lexicon.language.general.and.includes(word));
  };
  const firms = spansIn(sums, sentence).length > 1 ? [] : mentionsIn(sentence, place).filter(({ hasForm }) => hasForm);
  return (
    firms.some((firm) => overlaps(firm, name)) && firms.some((firm) => !isSame(firm, name, place) && isJoined(firm))
  );
}

/** Null if a model says that the sum has no payee. */
function givenPayee(sum: Span, { marked }: Reading): Span | null | undefined {
  return marked?.find((each) => sharedLength([each], [sum]) > 0)?.payee;
}

/** Ranks the names for the sums that may be spent and have no payee. It runs last, so that a guess never makes a sum count. */
export function withRankedPayees(sums: readonly Sum[], reading: Reading): readonly Sum[] {
  const { place } = reading;
  return sums.map((sum, i) => {
    if (sum.payee || sum.isProposed || sum.grant || !isPossible(sum) || givenPayee(sum, reading) !== undefined)
      return sum;
    const name = bestName(choicesFor(sum, sums, ownSpans(reading), place));
    // A label such as "RESOLVED" is printed like the initials of a firm.
    if (!name || labelRole(`${sliceOf(place.segmented.folded, name)}:`, place.segmented.lexicon) === 'decision')
      return sum;
    const neighbours = [sums[i - 1], sums[i + 1]].flatMap(
      (other) => (other?.value !== sum.value && other?.payee) || [],
    );
    const others = sharedLength([name], ownSpans(reading)) > 0 ? [] : place.item.decisions.flatMap(wordingOf);
    const isTaken = sharedLength([name], [...neighbours, ...others]) > 0;
    const isRuledOut =
      isOneOfSeveral(name, sum, sums, place) ||
      isMover(name, place) ||
      opensMotion(name, place) ||
      (!isTableRow(sum, place) && isAttendeeOrTitle(name, place));
    return !isTaken && !isRuledOut ? { ...sum, payee: { ...name, source: 'ranker' } } : sum;
  });
}

/** "2. ~Ann Ek~/Bo Lund: Pay the claims of $900." looks like a row, but the members in its heading have moved it. */
function opensMotion(name: Span, { segment, segmented, context }: Place): boolean {
  return overlaps(name, segment.title) && attendeeKey(context, sliceOf(segmented.layout.text, name)) !== null;
}

/** No words lead to a ranked name, so one that is present has more likely spoken, and one that is the title names the matter. */
function isAttendeeOrTitle(name: Span, place: Place): boolean {
  const { segment, segmented, context } = place;
  const { forms, organisations } = payeeWords(segmented.lexicon);
  if (attendeeKey(context, sliceOf(segmented.layout.text, name)) !== null) return true;
  const [words = [], title = []] = [name, segment.title].map((span) => wordsOfName(sliceOf(segmented.folded, span)));
  const isTitle = 2 * words.length > title.length && words.every((word) => title.includes(word) && !forms.has(word));
  return (
    isTitle &&
    !hasCue(organisations, segmented.folded, name) &&
    ![segment.title, ...place.passages].some((span) => namesGrants(span, place))
  );
}

/** A name, unlike a clause, a lone "There" or the label of a row such as "Year 3". */
export function readsAsName(span: Span, { segmented: { layout, lexicon } }: Place): boolean {
  const { functionWords, units } = payeeWords(lexicon);
  const words = sliceOf(layout.text, span).match(/\p{L}{1,60}/gu) ?? [];
  const isClause = words.some((word, i) =>
    lexicon.language.general.that.includes(i === 0 && word !== word.toUpperCase() ? fold(word) : word),
  );
  // Initials such as "AT" are no function word.
  const isCommon = (word: string): boolean =>
    word !== word.toUpperCase() && (functionWords.has(fold(word)) || units.has(fold(word)));
  return !isClause && words.length <= maxNameWords && !words.every(isCommon);
}

/** A model may point at a whole paragraph, or at the mover. */
function isName(span: Span, place: Place): boolean {
  return wordsIn(place, span) <= maxNameWords && !isMover(span, place);
}

const namedBy = memoised((reading: Reading): Mention[] =>
  ownSpans(reading)
    .flatMap((span) => mentionsIn(span, reading.place))
    .filter((name) => !isMover(name, reading.place))
    .sort((one, other) => one.start - other.start),
);

function isMover(name: Span, { item, decision, segmented }: Place): boolean {
  const words = wordsOfName(sliceOf(segmented.folded, name));
  return item.votes
    .filter(({ id }) => decision.votes.includes(id))
    .flatMap(({ mover, seconder }) => [mover, seconder])
    .some(
      (person) =>
        person !== null && words.slice(-wordsOfName(fold(person)).length).join() === wordsOfName(fold(person)).join(),
    );
}

/** A name directly after the sum, or else before it, or else later in the sentence. */
function inSentence(
  sum: PrintedSum,
  sums: readonly PrintedSum[],
  names: readonly Mention[],
  place: Place,
): Mention | undefined {
  const between = (start = 0, end = Infinity): Mention[] =>
    names.filter((name) => name.start >= start && name.start < end);
  const directlyAfter = (at: number): Mention | undefined => {
    const end = sums[at]?.end ?? 0;
    const [next] = between(end, sums[at + 1]?.start);
    const gap = { start: end, end: next?.link ?? end };
    const isJoined = !opensClause(gap, place) && !/[,&]/u.test(sliceOf(place.segmented.folded, gap));
    return next?.link !== undefined && isJoined && wordsIn(place, gap) <= maxWordsToLink ? next : undefined;
  };
  const { folded, lexicon } = place.segmented;
  const listsPayments = cuesIn(detailWords(lexicon).tables, folded, sum.sentence).some(
    ({ meaning }) => meaning === 'payments',
  );
  const payeeAt = (at: number): Mention | undefined => {
    const [own, previous] = [sums[at], sums[at - 1]];
    if (!own) return undefined;
    const before = between(previous?.end, own.start).filter((name) => !previous || name !== directlyAfter(at - 1));
    const [later] = between(own.end, sums[at + 1]?.start);
    const isNext = later && sums[at + 1] && opensClause({ start: own.end, end: later.start }, place);
    const best = before.toSorted((one, other) => strength(one) - strength(other)).at(-1);
    const after = directlyAfter(at);
    const found = (best?.hasForm && !after?.hasForm ? best : after) ?? best ?? (isNext ? undefined : later);
    if (found || !previous) return found;
    // "with Holm Paving for £800, or £960 with tax", unlike a total of several payees or another purchase.
    const link = { start: previous.end, end: own.start };
    const earlier = payeeAt(at - 1);
    // In "award Lot A to Tarn Paving for £900 and Lot B for £200", the list is one of works.
    const listed = nextInList(earlier, previous, link, place);
    if (listed && (listed.hasForm || listsPayments)) return mayBePayee(listed, place) ? listed : undefined;
    const isSeries = directlyAfter(at - 1) !== undefined && opensClause(link, place);
    return onlyOne(names, place) && !isSeries && !startsPurchase(link, place) ? earlier : undefined;
  };
  return payeeAt(sums.indexOf(sum));
}

/** "to Alder Paving for £900, ~Tarn Electric~ for £200": the same words lead from each name to its sum. */
function nextInList(first: Span | undefined, sum: Span, link: Span, { segmented }: Place): Mention | undefined {
  const { folded, lexicon } = segmented;
  const lead = first && first.end <= sum.start ? folded.slice(first.end, sum.start) : '';
  const text = folded.slice(link.start, link.end);
  const joint = text.split(' ').slice(0, 2);
  const skipped = lexicon.language.general.and.includes(joint[1] ?? '') ? joint.join(' ') : joint[0];
  if (!lead || !text.endsWith(lead) || !/[,;]| /u.test(skipped ?? '')) return undefined;
  const name = nameAt({ start: link.start + (skipped?.length ?? 0), end: link.end - lead.length }, segmented);
  return name && link.end - lead.length - name.end <= 1 ? name : undefined;
}

const strength = ({ link, hasForm }: Mention): number => (link === undefined ? 0 : 2) + Number(hasForm);

function opensClause(span: Span, { segmented: { folded, lexicon } }: Place): boolean {
  const text = sliceOf(folded, span);
  return text.includes(';') || wordsOfName(text).some((word) => lexicon.language.general.and.includes(word));
}

function startsPurchase(span: Span, place: Place): boolean {
  const { folded, lexicon } = place.segmented;
  const { amounts, cover } = detailWords(lexicon);
  return opensClause(span, place) && [amounts, cover].some((matcher) => hasCue(matcher, folded, span));
}

/** The report's name counts only if the decision repeats it. Otherwise it may be a losing bidder's. */
function inReport(
  sum: PrintedSum,
  stated: Mention | undefined,
  near: readonly Mention[],
  reading: Reading,
): Payee | undefined {
  const { place } = reading;
  const chosen = onlyOne(namedBy(reading), place);
  if (!chosen) return undefined;
  const { folded } = place.segmented;
  const isRepeated = sliceOf(folded, sum.clause).includes(sliceOf(folded, chosen));
  // In "from Ek Ltd, £800, and Holm, £950", the second sum is not Ek's.
  if (stated && (stated.start >= sum.clause.start || !isRepeated)) {
    if (!isSame(stated, chosen, place)) return undefined;
    return { ...(stated.end - stated.start > chosen.end - chosen.start ? stated : chosen), source: 'report' };
  }
  if (isRepeated && spansIn(near, sum.clause).length === 0) return { ...chosen, source: 'report' };
  return near.length > 0 ? undefined : { ...chosen, source: 'decision' };
}

/** "Contract with Holm Paving", or "Derby Chess Club: grant for 2031". */
const inTitle = memoised(({ place }: Reading): Span | undefined => {
  const { segment, segmented } = place;
  const { title } = segment;
  const named = mentionsIn(title, place);
  if (named.length > 0 || !namesGrants(title, place)) return onlyOne(named, place);
  const parts = Array.from(
    sliceOf(segmented.folded, title).matchAll(/(?:(?! - )[^:]){1,200}(?: - )?/gu),
    ({ 0: part, index }) =>
      trimmed(segmented.folded, {
        start: title.start + index,
        end: title.start + index + part.replace(/ - $/u, '').length,
      }),
  );
  // In the middle of a longer title, a part may be any label.
  const names = parts.slice(0, parts.length > 2 ? 1 : 2).flatMap((part) => {
    const name = nameAt(part, segmented);
    const isWhole = name?.end === part.end && wordsIn(place, name) > 1 && !namesGrants(part, place);
    return isWhole && mayBePayee(name, place) ? name : [];
  });
  return onlyOne(names, place);
});

/** The fullest of the names, if they are all one. */
function onlyOne<Name extends Span>(names: readonly Name[], place: Place): Name | undefined {
  const [longest] = names.toSorted((one, other) => other.end - other.start - (one.end - one.start));
  return longest && names.every((name) => isSame(name, longest, place)) ? longest : undefined;
}

/** One has all the words of the other: "Holm" and "Holm Paving Ltd". */
function isSame(one: Span, other: Span, { segmented: { folded, lexicon } }: Place): boolean {
  const { forms } = payeeWords(lexicon);
  const [short = [], long = []] = [one, other]
    .map((name) => wordsOfName(sliceOf(folded, name)).filter((word) => !forms.has(word)))
    .sort((a, b) => a.length - b.length);
  return short.every((word) => long.includes(word));
}
