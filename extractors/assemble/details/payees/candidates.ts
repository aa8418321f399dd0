// Finds the spans around a sum that may name its payee.
//
//   1042   Holm Paving Repairs, Mill Street   £900.00
//          ^^^^^^^^^^^^^^^^^^^  ^^^^^^^^^^^
//          ^^^^^^^^^^^
import { overlap, spansIn, withinLine } from '#extractors/annotations/spans.ts';
import { decisionMatchers } from '#extractors/parse/decisions/matchers.ts';
import { voteMatchers } from '#extractors/parse/votes/matchers.ts';
import { memoised } from '#extractors/text/memoised.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { type ItemScope, paragraphsOf } from '../place.ts';
import { cuesIn } from '../words.ts';
import { isRefused, mayBePayee, mentionsIn } from './mentions.ts';
import { type Name, nameAt, namesIn } from './names.ts';
import { neighbourTraits, ownTraits } from './traits.ts';
import { payeeWords } from './words.ts';

export interface Candidate extends Name {
  /** The features that are the same for every sum. */
  readonly traits: readonly string[];
  /** The whole run of capitals that it is part of. */
  readonly run: Name;
}

/** Characters by which a name may be longer than its capitals. */
const maxRest = 60;
/** Characters before a name in which its offer is refused. */
const refusalReach = 30;

const byParagraph = memoised((_: ItemScope['segmented']) => new Map<number, Candidate[]>());

/** Those that touch the span. Each paragraph is searched only once. */
export function candidatesIn(span: Span, scope: ItemScope): Candidate[] {
  const known = byParagraph(scope.segmented);
  const { text } = scope.segmented.layout;
  const whole = { start: text.lastIndexOf('\n', span.start) + 1, end: text.indexOf('\n', span.end - 1) };
  return paragraphsOf(scope, { ...whole, end: whole.end < 0 ? text.length : whole.end }).flatMap((paragraph) => {
    const found = known.getOrInsertComputed(paragraph.start, () => inParagraph(paragraph, scope));
    return found.filter((each) => overlap(each, span) > 0);
  });
}

function inParagraph(paragraph: Span, scope: ItemScope): Candidate[] {
  const mentions = mentionsIn(paragraph, scope);
  const runs = namesIn(paragraph, scope.segmented).flatMap(
    ({ start }) => nameAt({ ...paragraph, start }, scope.segmented) ?? [],
  );
  const all = [
    ...cellWithArticle(paragraph, scope).map((name) => ({ name, run: name })),
    ...[...mentions, ...runs].flatMap((run) => [run, ...partsOf(run, scope)].map((name) => ({ name, run }))),
    ...runs.flatMap((run, i) => longerThan(run, runs[i + 1], scope).map((name) => ({ name, run }))),
  ];
  const { folded, lexicon } = scope.segmented;
  // "a gift from Holm Ltd", "on the advice of Holm Ltd"
  const payers = new Set(cuesIn(payeeWords(lexicon).payers, folded, paragraph).map(({ end }) => end + 1));
  // "Holm moved that £900 be spent", unlike "Holm proposed £900"
  const motions = cuesIn(voteMatchers(lexicon).moverBefore, folded, paragraph).filter(({ end }) =>
    lexicon.language.general.that.some((word) => folded.startsWith(` ${word} `, end)),
  );
  const isRuledOut = (run: Name): boolean =>
    !mentions.includes(run) &&
    ((run.hasForm ? payers.has(run.start) : motions.some(({ start }) => start === run.end + 1)) ||
      isRefused(run, withinLine(folded, run, refusalReach), scope));
  return all
    .filter(({ name }, i) => all.findIndex((each) => isAt(each.name, name)) === i)
    .filter(({ name, run }) => mayBePayee(name, scope) && !isRuledOut(run) && !opensWithNoName(name, scope))
    .map(({ name, run }) => {
      const traits = [...ownTraits(name, run, scope), ...neighbourTraits(name, spansIn(mentions, name)[0], scope)];
      return { start: name.start, end: name.end, hasForm: name.hasForm, run, traits };
    });
}

/** "Les amis du port" */
function cellWithArticle({ start, end }: Span, { segmented: { layout } }: ItemScope): Name[] {
  const [cell] = /^\p{Lu}\p{Ll}{1,2} \p{Ll}[\p{L} '’-]{3,50}(?=\t)/u.exec(layout.text.slice(start, end)) ?? [];
  return cell ? [{ start, end: start + cell.length, hasForm: false }] : [];
}

/** "Resolved", "Public Works Supplies" */
function opensWithNoName(name: Name, { segmented: { folded, lexicon } }: ItemScope): boolean {
  const phrases = cuesIn(payeeWords(lexicon).notPayees, folded, name).filter((cue) =>
    sliceOf(folded, cue).includes(' '),
  );
  const cues = [...cuesIn(decisionMatchers(lexicon).outcomes, folded, name), ...(name.hasForm ? [] : phrases)];
  return cues.some(({ start }) => start === name.start);
}

const isAt = (one: Span, other: Span): boolean => one.start === other.start && one.end === other.end;

/** A row may run from the name straight into its purpose: "HMRC Tax", "Ann Holm Expenses". */
function partsOf(run: Name, { segmented: { layout, lexicon } }: ItemScope): Name[] {
  if (run.hasForm) return [];
  const words = Array.from(sliceOf(layout.text, run).matchAll(/\S{1,60}/gu));
  return words.slice(0, Math.min(3, words.length - 1)).flatMap(({ 0: word, index }) => {
    const mayEnd = /^\p{Lu}.?\p{L}/u.test(word) && !payeeWords(lexicon).connectors.has(word.toLowerCase());
    return mayEnd ? { ...run, end: run.start + index + word.length } : [];
  });
}

/** "Holm, Ann" in a cell. Other languages than English have lowercase words in their names: "Club des aînés". */
function longerThan(run: Name, next: Name | undefined, { segmented: { layout, lexicon } }: ItemScope): Name[] {
  if (run.hasForm) return [];
  if (next && layout.text.slice(run.end, next.start) === ', ' && layout.text[next.end] === '\t')
    return [{ ...run, end: next.end }];
  if (lexicon.language.code === 'en') return [];
  const rest = layout.text.slice(run.end, run.end + maxRest);
  const isJoined =
    next && /^(?: \p{Ll}{1,12})?(?: \p{Ll}{1,3}){0,2}(?: |['’])$/u.test(layout.text.slice(run.end, next.start));
  const [cell] = /^(?: [\p{L}'’-]{1,20}){1,5}(?=[\t\n]| ?:| \d)/u.exec(rest) ?? [];
  const startsCell = /[\t\n]/u.test(layout.text.slice(run.start - 4, run.start));
  return [isJoined ? next.end : [], cell && startsCell ? run.end + cell.length : []]
    .flat()
    .map((end) => ({ ...run, end }));
}
