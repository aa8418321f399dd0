// Finds the antecedent of a deciding sentence that does not name its subject: a sentence, list or proposal
// above.
//
//   Ek og Holm stiller op.      Ek foreslog, at der købes to bænke.      «Der må sættes hegn.»
//   Begge blev valgt.           Holm var imod. Forslaget blev vedtaget.   Vedtaget med stort flertal.

import { decisionMatchers } from '../../../../parse/decisions/matchers.ts';
import { decidesOnAll, lacksSubject } from '../../../../parse/decisions/subjectless.ts';
import { decisionThresholds as t } from '../../../../parse/decisions/thresholds.ts';
import { entriesAbove } from '../../../../parse/statements/lists.ts';
import type { Passage, Statement } from '../../../../parse/statements/statements.ts';
import type { Segmented } from '../../../../segment/model.ts';
import { findPhrases, hasPhrase, startsWithPhrase, wholeIn } from '../../../../text/phrases/matcher.ts';
import type { Span } from '../../../../text/span.ts';

/** The sentence at an index with its antecedent; null if it is self-contained or refers to the whole item. */
export function withAntecedent(segmented: Segmented, statements: readonly Statement[], at: number): Passage | null {
  const statement = statements[at];
  if (!statement) return null;
  const motion = motionAbove(segmented, statements, at);
  if (motion) return { texts: [motion], takes: [] };
  const above =
    sentenceBefore(segmented, statements, at) ??
    proposalAbove(segmented, statements, at) ??
    wordingAbove(segmented, statements, at);
  return above && { texts: [...above, statement.unit], takes: [] };
}

/** "The board agreed to these plans." takes the sentence before; "begge blev valgt" the names above. */
function sentenceBefore(segmented: Segmented, statements: readonly Statement[], at: number): readonly Span[] | null {
  const [before, statement] = [statements[at - 1], statements[at]];
  if (!statement || !before) return null;
  if (!refersBack(segmented, statement) && !isSubjectless(segmented, statement)) return null;
  const stated = before.kind === 'formal' && statement.unit.first && isMere(statement);
  if (before.kind !== 'other' && before.kind !== 'elected' && !stated) return null;
  const names = statement.unit.first ? entriesAbove(statements, at) : [];
  return names.length ? names : [before.unit];
}

/**
 * "Ek proposed to buy two benches. Holm was against it. The proposal was adopted."; null if it was rejected
 * in its own sentence.
 */
function proposalAbove({ lexicon }: Segmented, statements: readonly Statement[], at: number): readonly Span[] | null {
  const { proposing, proposed } = decisionMatchers(lexicon);
  const unit = statements[at]?.unit;
  const subject = unit && !unit.first ? startsWithPhrase(proposed, unit.folded) : null;
  if (!unit || !subject || !lacksSubject(unit.folded.slice(subject.end), lexicon)) return null;
  for (let i = at - 1; i >= 0 && at - i <= t.proposalReach; i--) {
    const before = statements[i];
    if (before?.kind !== 'other') return null;
    const { folded, keys } = before.unit;
    if (hasPhrase(proposing, folded, keys)) return hasPhrase(proposed, folded, keys) ? null : [before.unit];
  }
  return null;
}

/** `"That the fence be mended."` above "The motion was seconded by Ek and agreed.": the words of the motion are the decision. */
function motionAbove({ layout, lexicon }: Segmented, statements: readonly Statement[], at: number): Span | null {
  const unit = statements[at]?.unit;
  if (!unit?.first || startsWithPhrase(decisionMatchers(lexicon).proposed, unit.folded) === null) return null;
  return quotedAbove(layout.text, statements, at);
}

/** The paragraph right above, where all of it is quoted. */
function quotedAbove(text: string, statements: readonly Statement[], at: number): Span | null {
  const paragraph = statements.slice(paragraphStart(statements, at - 1), at);
  const [first, last] = [paragraph[0], paragraph.at(-1)];
  if (!first || !last || paragraph.some(({ kind }) => kind !== 'other')) return null;
  const printed = { start: first.unit.start, end: last.unit.end };
  return isQuoted(text, printed) ? printed : null;
}

/** "Adopted unanimously." on the line below the words that were voted on: quoted, or one sentence that is all of the item. */
function wordingAbove(segmented: Segmented, statements: readonly Statement[], at: number): readonly Span[] | null {
  const { layout, lexicon } = segmented;
  const [before, statement] = [statements[at - 1], statements[at]];
  if (!before || !statement?.unit.first || !lacksSubject(statement.unit.folded, lexicon)) return null;
  const quoted = quotedAbove(layout.text, statements, at);
  if (quoted) return [quoted];
  const isAll = before.kind === 'other' && before.unit.first && statements[at - 2]?.kind !== 'other';
  return isAll && saysWhat(segmented, before) && decidesAtOnce(segmented, statement) ? [before.unit] : null;
}

/** A full sentence that reports neither procedure nor the outcome of another matter. */
function saysWhat({ lexicon }: Segmented, { unit }: Statement): boolean {
  const { treating, outcomes, reported } = decisionMatchers(lexicon);
  if (unit.words < t.wordingWords || !/[.!»”"]$/u.test(unit.folded)) return false;
  if ([treating, reported].some((matcher) => hasPhrase(matcher, unit.folded, unit.keys))) return false;
  return !findPhrases(outcomes, unit.folded, unit.keys).some(({ meaning }) => meaning === 'adopted');
}

/** "Adopted …", not "Vote: unanimous". */
function decidesAtOnce({ lexicon }: Segmented, { unit }: Statement): boolean {
  return findPhrases(decisionMatchers(lexicon).outcomes, unit.folded, unit.keys).some(({ start }) => start === 0);
}

/** The index of the first statement in the paragraph. */
function paragraphStart(statements: readonly Statement[], at: number): number {
  let start = at;
  while (start > 0 && !statements[start]?.unit.first) start--;
  return start;
}

/** Quotation marks are at both ends, within the span or beside it. */
function isQuoted(text: string, { start, end }: Span): boolean {
  const [opening, closing] = [text.slice(Math.max(0, start - 1), start + 1), text.slice(end - 2, end + 2)];
  return /["“„”«]/u.test(opening) && /["“”»]/u.test(closing);
}

/**
 * An anaphor near the start ("agreed to fund this expense") with few words after it; more would name the
 * subject.
 */
function refersBack({ lexicon }: Segmented, { unit }: Statement): boolean {
  if (decidesOnAll(unit.folded, lexicon)) return true;
  const early = unit.folded.split(' ').slice(0, t.anaphorWindow).join(' ');
  const found = findPhrases(decisionMatchers(lexicon).leaning, early, unit.keys);
  return found.some(({ end }) => wordCount(unit.folded.slice(end)) <= t.wordsAfterAnaphor);
}

function wordCount(text: string): number {
  return text.match(/[\p{L}\p{N}]+/gu)?.length ?? 0;
}

/** "Valgt ved akklamasjon", on a line below the sentence that says who: nothing of its own. */
function isMere({ unit }: Statement): boolean {
  return unit.words <= t.mereWords && !/[,:]\s*$/u.test(unit.folded);
}

/** "Enstemmigt vedtaget!", "The committee agreed."; a result on a line of its own refers to the item. */
function isSubjectless(segmented: Segmented, { kind, unit }: Statement): boolean {
  if (kind === 'soft') return unit.words <= t.subjectlessSoftWords;
  if (unit.first) return false;
  const { bare } = decisionMatchers(segmented.lexicon);
  if (unit.words <= 1 || wholeIn(bare, unit.folded.replace(/[\s.!]{1,3}$/u, '')) !== null) return true;
  return unit.words <= t.subjectlessWords && findPhrases(bare, unit.folded).some(({ start }) => start === 0);
}
