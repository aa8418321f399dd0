// Reads a claim for each sum of a record that may be spent. It needs nothing but the record, so any version of one will do.

import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { moneyIn } from '#extractors/parse/amounts/amounts.ts';
import { fold } from '#extractors/text/folding.ts';
import { findPhrases, hasPhrase, listMatcher } from '#extractors/text/phrases/matcher.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { sliceOf } from '#extractors/text/span.ts';
import { isDoubtful } from '#schemas/decision.ts';
import type { Amount, Decision, Item, MinutesRecord } from '#schemas/record.ts';
import { detailWords } from '../details/words.ts';
import { bareClaim, type Claim, type Trait, type Words, without } from './claim.ts';
import { lineAround } from './lines.ts';
import { contentOf, purposeOf, tokensOf, wordsAmong } from './words.ts';

const cues = perLexicon((lexicon: Lexicon) => {
  const { repeats, sums } = lexicon.language;
  const { payments, budgets, replacing, further, tax } = detailWords(lexicon);
  return {
    ...{ payment: payments, budget: budgets, replacement: replacing, further, tax },
    bills: listMatcher(sums.payments),
    offer: listMatcher(repeats.awards),
    part: listMatcher(repeats.instalments),
    confirmation: listMatcher(repeats.confirming),
    completion: listMatcher([...repeats.completing, ...sums.wholes]),
    recurring: listMatcher(repeats.recurring),
  };
});
type Cue = keyof ReturnType<typeof cues>;

/** Characters on either side of a sum that are read, and those in which a sentence may call it a part. */
const reach = 600;
const partReach = 80;
/** Characters of a report that say why the matter is before the meeting. */
const openingLength = 2000;

/** The cells of a row, without the number of its cheque. */
const cellBreak = /^\p{L}{1,4}\.? ?\d{3,9}(?=\s\p{Lu})|[\t(,:\d]| [-–] /u;
/** The end of a sentence, since "kr." is shorter. */
const fullStop = /(?:\p{L}{3}|\d)\.$/u;

const mayBeSpent = (amount: Amount): boolean => amount.kind === 'expenditure' || isDoubtful(amount);

export function claimsOf({ items }: MinutesRecord, lexicon: Lexicon): Map<Amount, Claim> {
  const sections = items
    .flatMap((item) => item.sections)
    .flatMap(({ text, evidence: [first] }) => (first ? { text, start: first.start } : []));
  const claims = new Map<Amount, Claim>();
  for (const item of items) {
    if (!item.decisions.some(({ amounts }) => amounts.some(mayBeSpent))) continue;
    const report = reportOf(item, lexicon);
    for (const decision of item.decisions)
      for (const amount of decision.amounts.filter(mayBeSpent)) {
        const at = (amount.evidence ?? decision.evidence)[0]?.start ?? -1;
        const section = sections.findLast(({ start }) => start <= at);
        const line = section && lineAround(section.text, at - section.start, amount.verbatim);
        claims.set(amount, claimOf(amount, line, decision, report, lexicon));
      }
  }
  return claims;
}

/** What an item says about all of its sums. */
interface Report extends Pick<Claim, 'title' | 'background' | 'replaces'> {
  readonly printedTitle: string;
}

function reportOf({ title, sections }: Item, lexicon: Lexicon): Report {
  const opening = sections
    .map(({ text }) => text)
    .join('\n')
    .slice(0, openingLength);
  const isReplacing = (text: string): boolean => hasPhrase(cues(lexicon).replacement, fold(text));
  const replaces = (isReplacing(opening) ? sentencesIn(opening, { start: 0, end: opening.length }, lexicon) : [])
    .map((span) => sliceOf(opening, span))
    .filter(isReplacing)
    .flatMap((sentence) => moneyIn(sentence, lexicon).map(({ value }) => bareClaim(value).cents));
  return { printedTitle: title, title: contentOf(title, lexicon), background: contentOf(opening, lexicon), replaces };
}

type Line = readonly [before: string, after: string];

const within = ([before, after]: Line, size: number): string => before.slice(-size) + after.slice(0, size);

/** "Payment No. 2", "Pay Voucher #1", "estimate no. 3": one of a series, whatever it is called. */
function isNumbered(text: string, lexicon: Lexicon): boolean {
  const [folded, { payment, offer }] = [fold(text), cues(lexicon)];
  return [payment, offer]
    .flatMap((matcher) => findPhrases(matcher, folded))
    .some(({ end }) => /^ ?(?:\p{L}{1,12} )?(?:# ?|n[or°º]\.? ?)\d\d?(?!\d)/u.test(folded.slice(end, end + 24)));
}

function claimOf(amount: Amount, line: Line | undefined, decision: Decision, report: Report, lexicon: Lexicon): Claim {
  const { verbatim, period } = amount;
  const { printedTitle, title, background, replaces } = report;
  const isOperative = Boolean(decision.operative?.length) && !decision.text.includes(verbatim);
  const whole = isOperative ? (decision.operative ?? []).map(({ text }) => text).join('\n') : decision.text;
  const at = whole.indexOf(verbatim);
  const stated: Line = [whole.slice(0, Math.max(0, at)), whole.slice(Math.max(0, at))];
  const [before, after] = line ?? stated;
  const [wording, text] = [within(stated, reach), within([before, after], reach)];
  const says = (cue: Cue, words: string): boolean => hasPhrase(cues(lexicon)[cue], fold(words));
  const decided = `${printedTitle}. ${whole.slice(0, reach)} ${wording}`;
  const isPayment = says('payment', decided);
  const isSentence = fullStop.test(after) || (after.endsWith('.') && text === wording);
  const isRow = isPayment && line !== undefined && !isSentence;
  const titled = (words: string): string => (isRow ? words : `${printedTitle}. ${words}`);
  const printed = (['offer', 'confirmation', 'completion', 'recurring', 'further', 'tax'] as const).filter((cue) =>
    says(cue, titled(text)),
  );
  const near = titled(within([before, after], partReach));
  const found: Partial<Record<Trait, boolean>> = {
    award:
      !isRow && (!isPayment || printed.includes('offer')) && (period !== undefined || !printed.includes('recurring')),
    // "Pay request" is a payment, but "deposit" and "balance" have other meanings.
    payment: isPayment || findPhrases(cues(lexicon).part, fold(near)).some(({ phrase }) => phrase.includes(' ')),
    part:
      (says('part', near) || (isPayment && !isRow && isNumbered(near, lexicon))) &&
      (isRow || !printed.includes('further')),
    row: isRow,
    bills: says('bills', decided),
    budget: says('budget', decided),
    replacement: says('replacement', wording),
    voted: decision.votes.length > 0,
    operative: isOperative,
    apart: at < 0 && amount.evidence !== undefined && amount.evidence[0]?.start !== decision.evidence[0]?.start,
    titled: printedTitle.includes(verbatim),
  };
  const tokens = tokensOf(fold(text), lexicon);
  const names = [amount.payee?.name ?? '', ...(isRow ? text.split(cellBreak) : [])];
  const payee =
    names
      .values()
      .map((name) => contentOf(name, lexicon))
      .find(({ length }) => length > 0) ?? [];
  const start = Math.min(before.length, reach);
  const isBeside = !isRow && after.startsWith(verbatim);
  const letters = (words: Words): Words => words.filter((word) => word >= 'a');
  return {
    ...bareClaim(amount.value),
    ...{ period, payee, replaces },
    traits: [...printed, ...(Object.keys(found) as Trait[]).filter((trait) => found[trait])],
    purpose: isBeside ? purposeOf(tokens, { start, end: start + verbatim.length }, payee, lexicon) : [],
    words: wordsAmong(tokens, 'content', 'money'),
    topic: without(letters([...new Set([...wordsAmong(tokens, 'content'), ...(isRow ? [] : title)])]), payee),
    title: isRow ? [] : title,
    wording: isRow && at < 0 ? [] : contentOf(wording, lexicon),
    background: found.award ? letters(background) : [],
  };
}
