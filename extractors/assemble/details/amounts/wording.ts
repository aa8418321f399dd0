// Reads what the words of its clause say about a sum. This is the second opinion beside the tagger's.
//
//   Resolved to pay the clerk £300 and transfer £900 to reserves.
//   └─ spending ─────────────────┘ └─ other ───────────────────┘
import { overlap, spansIn, withinLine } from '#extractors/annotations/spans.ts';
import { perLexicon } from '#extractors/languages/lexicon.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { resultMatchers } from '#extractors/parse/decisions/rulings.ts';
import { wordCount } from '#extractors/text/characters.ts';
import { listMatcher, phraseMatcher } from '#extractors/text/phrases/matcher.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import type { Span } from '#extractors/text/span.ts';
import { type Cue, cuesIn } from '../words.ts';

/** `doubtful`: the sum is a rate, or is refused, cut, ended or applied for. `mixed`: some words speak for spending, and some against. */
export type Wording = 'spending' | 'income' | 'fee' | 'other' | 'transfer' | 'doubtful' | 'mixed' | 'none';

/** Characters on either side of a sum that hold its sentence. */
const sentenceReach = 600;
/** Characters between a sum and a word that stands directly beside it. */
const adjacent = 2;
/** Words before their sums that two parallel sentences share. */
const minLeadWords = 2;

const matchers = perLexicon(({ language: { details, general, sums } }) => ({
  // The earlier row wins a word that fits two.
  kinds: phraseMatcher<Wording>([
    ['transfer', details.transfers],
    ['other', [...details.budgets, ...details.accounts]],
    ['income', details.amounts.income],
    ['spending', [...details.amounts.expenditure, ...details.payments, ...details.contracts]],
    ['spending', [...sums.payments, ...sums.spending]],
    ['fee', [...details.amounts.fee, ...details.penalties]],
    ['other', details.amounts.other],
  ]),
  unspent: listMatcher(details.unspent),
  unpaid: listMatcher(sums.unpaid),
  cuts: listMatcher(sums.cuts),
  refusing: listMatcher(details.refusing),
  rates: listMatcher(details.rates),
  former: listMatcher([...details.former, ...details.asked]),
  breakdown: listMatcher(details.breakdown),
  and: listMatcher(general.and),
  /** "and to buy", "and that the quote be accepted" */
  nextAction: listMatcher(
    [details.substance[0], ...general.that.slice(0, 1)].map((word) => `${general.and[0]} ${word}`),
  ),
}));

export interface Worded {
  readonly sentence: Span;
  /** The part of its sentence that is about this sum. */
  readonly clause: Span;
  readonly wording: Wording;
}

/** Given the sums of one paragraph or row, in printed order. */
export function withWording<T extends Span>(sums: readonly T[], segmented: Segmented): (T & Worded)[] {
  const { layout, lexicon } = segmented;
  const worded: (T & Worded)[] = [];
  for (const [i, sum] of sums.entries()) {
    const line = withinLine(layout.text, sum, sentenceReach);
    const [sentence = line] = spansIn(sentencesIn(layout.text, line, lexicon), sum);
    const previous = worded.slice(-1).find(({ end }) => end > sentence.start);
    const rest = { start: sum.end, end: Math.max(sum.end, Math.min(sentence.end, sums[i + 1]?.start ?? Infinity)) };
    const clause = { start: previous?.clause.end ?? sentence.start, end: clauseEnd(rest, segmented) };
    const isRange = [sums[i - 1], sums[i + 1]].some((other) => other && formRange(sum, other, segmented));
    const own = wordingOf(sum, clause, sentence, segmented);
    // In "to grant £40 to the choir and £60 to the band", the verb governs both.
    const isJoined =
      previous &&
      (own === 'none' || own === 'fee') &&
      !(isAgainst(previous.wording) && layout.text[clause.start] === ';');
    const wording = isJoined ? combined([previous.wording, own]) : own;
    worded.push({ ...sum, sentence, clause, wording: isRange && wording === 'spending' ? 'mixed' : wording });
  }
  return worded;
}

/** The words of its sentence before a sum, without a list mark. */
const leadOf = ({ sentence, start }: Span & Worded, folded: string): string =>
  folded.slice(sentence.start, start).replace(/^\S{1,3}[.)] /u, '');

/** Neither text begins with the other, apart from the punctuation at their ends. */
function differ(...texts: [string, string]): boolean {
  const [one = '', other = ''] = texts.map((text) => text.replace(/\P{L}{1,3}$/u, ''));
  return !one.startsWith(other) && !other.startsWith(one);
}

/** "It was moved that £250 be paid to the choir. That £250 be paid to the band.": perhaps two payments. */
export function isParallel(one: Span & Worded, other: Span & Worded, folded: string): boolean {
  const after = ({ sentence, end }: Span & Worded): string => folded.slice(end, sentence.end);
  const [short = '', long = ''] = [leadOf(one, folded), leadOf(other, folded)].sort((a, b) => a.length - b.length);
  return wordCount(short) >= minLeadWords && long.endsWith(short) && differ(after(one), after(other));
}

/** "£30 to £60", "£30-£60" */
function formRange(one: Span, other: Span, { folded, lexicon }: Segmented): boolean {
  const link = folded.slice(Math.min(one.end, other.end), Math.max(one.start, other.start)).trim();
  return link === '-' || lexicon.language.sums.fromTo.some((pair) => pair.endsWith(` ${link}`));
}

function clauseEnd(rest: Span, { folded, lexicon }: Segmented): number {
  const comma = folded.slice(rest.start, rest.end).search(/[,;]\s/u);
  const end = comma < 0 ? rest.end : rest.start + comma;
  return cuesIn(matchers(lexicon).and, folded, { start: rest.start, end })[0]?.start ?? end;
}

function wordingOf(sum: Span, clause: Span, sentence: Span, segmented: Segmented): Wording {
  const { folded, lexicon } = segmented;
  const words = matchers(lexicon);
  const before = { start: clause.start, end: sum.start };
  const isRate = cuesIn(words.rates, folded, clause).some(
    ({ start, end }) => folded.slice(start, end).includes(' ') || (start >= sum.end && start - sum.end <= adjacent),
  );
  const cues = cuesIn(words.kinds, folded, sentence).filter((cue) => overlap(cue, clause) > 0);
  const action = cuesIn(words.nextAction, folded, before).at(-1)?.start ?? clause.start;
  const wording = governing(
    cues.some(({ start }) => start > action && start < sum.start) ? cues.filter(({ end }) => end > action) : cues,
    sum,
  );
  if (isAgainst(wording)) return wording;
  const isUnpaid = rulesOutPayment(clause, segmented);
  const { except, negations } = resultMatchers(lexicon);
  // "not buy", unlike "not to exceed"
  const isDenied = cuesIn(negations, folded, before).some(({ end }) => cues.some(({ start }) => start === end + 1));
  if (
    isRate ||
    isCut(sum, sentence, segmented) ||
    isUnpaid ||
    isDenied ||
    cuesIn(except, folded, before).length > 0 ||
    cuesIn(words.unspent, folded, sentence).length > 0
  )
    return 'doubtful';
  // "to decline the other bids and award the contract" refuses something else, unlike "to refuse to buy and install".
  const isOfAnother = (refusal: Span): boolean => {
    const next = cues.find(({ end }) => end > refusal.start);
    return cuesIn(words.and, folded, before).some(({ end }) => end + 1 === next?.start);
  };
  const isQualified =
    cuesIn(words.former, folded, before).some(({ end }) => sum.start - end <= adjacent) ||
    cuesIn(words.refusing, folded, clause).some((refusal) => !isOfAnother(refusal)) ||
    (clause.start > sentence.start && cuesIn(words.breakdown, folded, before).length > 0);
  return isQualified ? 'mixed' : wording;
}

/** "is reduced by £500", "um 500 € auf 900 € gekürzt": only figures and short words stand between the sum and the cue. */
function isCut(sum: Span, sentence: Span, { folded, lexicon }: Segmented): boolean {
  const { cuts } = matchers(lexicon);
  const before = cuesIn(cuts, folded, { start: sentence.start, end: sum.start }).at(-1);
  if (before && /^\P{L}{0,3}(?:\p{L}{1,5} ){0,2}$/u.test(folded.slice(before.end, sum.start))) return true;
  const [after] = cuesIn(cuts, folded, { start: sum.end, end: sentence.end });
  return after !== undefined && /^ (?:\p{L}{1,4} \S{1,15} \S{1,15} )?$/u.test(folded.slice(sum.end, after.start));
}

export function rulesOutPayment(span: Span, { folded, lexicon }: Segmented): boolean {
  return cuesIn(matchers(lexicon).unpaid, folded, span).length > 0;
}

/** The words before a sum govern it, or else the first after it. Later words mostly give its purpose or source. */
function governing(cues: readonly Cue<Wording>[], sum: Span): Wording {
  const count = Math.max(1, cues.filter(({ start }) => start < sum.start).length);
  // "to pay £900 into the savings account", "payment of a £900 fine"
  const counts = ({ meaning, start }: Cue<Wording>, i: number): boolean =>
    i < count ||
    meaning === 'transfer' ||
    meaning === 'income' ||
    (meaning !== 'spending' && start - sum.end <= adjacent);
  return combined(cues.filter(counts).map(({ meaning }) => meaning));
}

/** What the words of some passages say together, such as a title and its decision. */
export function wordingIn(spans: readonly Span[], { folded, lexicon }: Segmented): Wording {
  return combined(spans.flatMap((span) => cuesIn(matchers(lexicon).kinds, folded, span)).map(({ meaning }) => meaning));
}

function combined(all: readonly Wording[]): Wording {
  const contrary = all.includes('transfer') ? 'transfer' : all.find(isAgainst);
  return contrary && all.includes('spending') ? 'mixed' : (contrary ?? all[0] ?? 'none');
}

export function isAgainst(wording: Wording): boolean {
  return wording === 'income' || wording === 'fee' || wording === 'other' || wording === 'transfer';
}
