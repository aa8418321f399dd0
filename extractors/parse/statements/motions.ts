// Finds the wording of a motion when it is quoted or on the following lines.
//
//   It was moved by Ek that:             MOTION: Member Ek   SECOND: Mayor Holm
//   "The board adopts the policy."       That the minutes be approved as submitted.
//    ^^^^^^^^^^^^^^^^^^^^^^^^^^^^        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^
import type { Lexicon } from '#extractors/languages/lexicon.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { findPhrases, hasPhrase } from '#extractors/text/phrases/matcher.ts';
import { overlaps, placedIn, type Span } from '#extractors/text/span.ts';
import { decisionMatchers } from '../decisions/matchers.ts';
import { decisionThresholds as t } from '../decisions/thresholds.ts';
import { voteMatchers } from '../votes/matchers.ts';
import { isTitle } from '../votes/names.ts';
import { optionsOf } from '../votes/options.ts';
import { endsWithColon, listBelow } from './lists.ts';
import type { Passage, Statement } from './statements.ts';

/** A motion quoted within its own sentence, without the quotation marks. */
export function quotedInside(text: string, statements: readonly Statement[], at: number): Passage | null {
  const unit = statements[at]?.unit;
  if (!unit) return null;
  const match = /[:,]\s{0,2}["“„]([^"”]{20,2000})["”][.\s]{0,2}$/u.exec(text.slice(unit.start, unit.end));
  if (!match?.[1]) return null;
  const start = unit.start + match.index + match[0].indexOf(match[1]);
  return { texts: [{ start, end: start + match[1].length }], takes: [] };
}

/** "TO ADOPT THE PLAN – B. EK SECONDED: A. HOLM ACCEPTED: 5 – 1": the words of a motion end at the dash before its mover. */
export function wordsBeforeMover(text: string, { unit, vote }: Statement): Passage | null {
  const { mover, seconder } = vote;
  if (!mover || !seconder || seconder.start < mover.end || seconder.start - mover.end > t.seconderReach) return null;
  const words = text.slice(unit.start, mover.start).replace(/\s{1,2}[–—-]\s{1,2}$/u, '');
  const end = unit.start + words.length;
  return end < mover.start && words.includes(' ') ? { texts: [{ start: unit.start, end }], takes: [] } : null;
}

const votingKinds: ReadonlySet<Statement['kind']> = new Set([
  'motion',
  'seconding',
  'result',
  'verdict',
  'tally',
  'resolution',
]);

/** The words on the lines below, where the sentence opens them or only names who moved and seconded. */
export function wordsBelow(segmented: Segmented, statements: readonly Statement[], at: number): Passage | null {
  const statement = statements[at];
  if (!statement) return null;
  const list = untilVote(segmented, statements, at) ?? listBelow(statements, at);
  if (list || ownWords(segmented, statement) > t.moverWords || isSettled(statement)) return list;
  const takes: number[] = [];
  let opened = false;
  for (let i = at + 1; i < statements.length && takes.length < (opened ? t.entries : t.motionStatements); i++) {
    const next = statements[i];
    const seconder = takes.length === 0 && next?.kind === 'seconding' && ownWords(segmented, next) <= t.moverWords;
    if (seconder) continue;
    if (!next || !isWording(next, takes.length === 0, segmented.lexicon)) break;
    if (takes.length > 0 && next.unit.first && !next.unit.listed && !opened) break;
    opened ||= endsWithColon(next.unit);
    takes.push(i);
  }
  return takes.length ? { texts: takes.flatMap((i) => statements[i]?.unit ?? []), takes } : null;
}

/**
 * "Approval of a gift to the fire brigade. Moved by Ek, seconded by Holm.": a motion that only says who put it, or that the
 * matter be approved, takes the sentence before it in its paragraph, which names the matter.
 */
export function wordsBefore(segmented: Segmented, statements: readonly Statement[], at: number): Passage | null {
  const [before, statement] = [statements[at - 1], statements[at]];
  if (!statement || statement.unit.first || before?.kind !== 'other' || !before.unit.first) return null;
  const next = statements[at + 1];
  if (leadsOn(segmented, statements, at) || (next?.kind === 'other' && !next.unit.first)) return null;
  const { folded, lexicon } = segmented;
  const own = contentWords(segmented, statement)
    .map(({ start, end }) => folded.slice(start, end))
    .filter((word) => optionsOf(lexicon).meaning(word) === null);
  const isSubjectless =
    own.length <= t.moverWords && own.every((word) => hasPhrase(decisionMatchers(lexicon).outcomes, word));
  return isSubjectless ? { texts: [before.unit, statement.unit], takes: [] } : null;
}

/**
 * "Ek moved, Holm seconded, and it carried.": the sentence ends with the result, and the text below is
 * another matter.
 */
function isSettled({ unit, vote }: Statement): boolean {
  return vote.result !== null && /[.!]$/u.test(unit.folded);
}

/** "That this application be refused": the words of a motion, whatever they decide; else text that decides nothing itself. */
function isWording({ kind, unit }: Statement, first: boolean, lexicon: Lexicon): boolean {
  return kind === 'other' || (first && !votingKinds.has(kind) && opensContent(unit.folded, lexicon));
}

/** "That …": a subordinate clause of the previous sentence. */
function opensContent(folded: string, { language }: Lexicon): boolean {
  return language.general.that.includes(/^["“„«'‘]{0,2}(\p{L}{2,6})(?![\p{L}-])/u.exec(folded)?.[1] ?? '');
}

/**
 * “That this Council calls on the Minister …”, "Amendment: “That …”": a motion as submitted, followed by its
 * movers.
 */
export function isQuotedMotion({ folded }: Statement['unit'], { lexicon }: Pick<Segmented, 'lexicon'>): boolean {
  const quote = folded.includes('"') ? quoteAt(folded) : null;
  return quote !== null && opensContent(folded.slice(quote), lexicon);
}

/** Offset of the quotation mark with which a sentence begins, after an optional label. */
function quoteAt(printed: string): number | null {
  const lead = /^(?:\p{L}{3,20}:\s{1,2})?["“„«]/u.exec(printed)?.[0];
  return lead === undefined ? null : lead.length - 1;
}

/**
 * Does the wording of a motion follow the sentence that only says who moved it: "Moved by Ek / Seconded by
 * Holm / That …"?
 */
export function leadsOn({ lexicon }: Segmented, statements: readonly Statement[], at: number): boolean {
  const unit = statements[at]?.unit;
  const next = statements.find(({ kind }, i) => i > at && kind !== 'seconding');
  if (!unit || !next) return false;
  return (
    endsWithColon(unit) || (next.unit.first && !votingKinds.has(next.kind) && opensContent(next.unit.folded, lexicon))
  );
}

/**
 * A motion that ends with a colon continues until it is seconded or voted on, over lists, their remarks and
 * their tables:
 *
 *     Ek moved to approve the following items:  /  A. The bills for May.  /  B. Donations:  /  Rotary Club ⇥ 150  /  Holm seconded.
 */
function untilVote(segmented: Segmented, statements: readonly Statement[], at: number): Passage | null {
  const statement = statements[at];
  const end = statements.findIndex(({ kind }, i) => i > at && votingKinds.has(kind));
  const isVoted = end > at + 1 && end - at <= t.entries && statements[end]?.kind !== 'motion';
  if (!statement || !isVoted || !endsWithColon(statement.unit)) return null;
  const lead = ownWords(segmented, statement) > t.moverWords ? [statement.unit] : [];
  const takes = statements.slice(at + 1, end).map((_, i) => at + 1 + i);
  return { texts: [...lead, ...takes.flatMap((i) => statements[i]?.unit ?? [])], takes };
}

/** Words of a motion's line beyond those that say who moved and seconded, and how the vote went: none in "It was moved and seconded". */
export function ownWords(segmented: Segmented, statement: Statement): number {
  const { folded, keys } = statement.unit;
  const isWorded = hasPhrase(voteMatchers(segmented.lexicon).wordings, folded, keys);
  return contentWords(segmented, statement).length + Number(isWorded);
}

function contentWords({ layout: { text }, folded, lexicon }: Segmented, { unit, vote }: Statement): readonly Span[] {
  const resolved = findPhrases(decisionMatchers(lexicon).resolutions, unit.folded, unit.keys);
  const stated = [...vote.moverSpans, ...vote.tellingSpans, ...resolved.map((match) => placedIn(match, unit))];
  const functionWords: readonly string[] = lexicon.language.general.functionWords;
  const words = Array.from(text.slice(unit.start, unit.end).matchAll(/[\p{L}\p{N}]+/gu), ({ index, 0: word }) => ({
    start: unit.start + index,
    end: unit.start + index + word.length,
  }));
  const own = words.filter(({ start, end }) => {
    const word = folded.slice(start, end);
    return (
      !stated.some((span) => span.start <= start && end <= span.end) &&
      !functionWords.includes(word) &&
      !isTitle(word, lexicon)
    );
  });
  const { moverBefore, seconderBefore } = voteMatchers(lexicon);
  const verbs = [moverBefore, seconderBefore].flatMap((matcher) => findPhrases(matcher, unit.folded, unit.keys));
  const isVerb = (word: Span) => verbs.some((verb) => overlaps(placedIn(verb, unit), word));
  return own.every(isVerb) ? [] : own;
}
