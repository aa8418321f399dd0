// Finds the antecedent of a deciding sentence that does not name its subject: a sentence, list or proposal
// above.
//
//   Ek og Holm stiller op.      Ek foreslog, at der købes to bænke.
//   Begge blev valgt.           Holm var imod. Forslaget blev vedtaget.

import type { Segmented } from '#extractors/outline/model.ts';
import { decisionMatchers } from '#extractors/parse/decisions/matchers.ts';
import { decidesOnAll, lacksSubject } from '#extractors/parse/decisions/subjectless.ts';
import { decisionThresholds as t } from '#extractors/parse/decisions/thresholds.ts';
import { entriesAbove } from '#extractors/parse/statements/lists.ts';
import type { Passage, Statement } from '#extractors/parse/statements/statements.ts';
import { wordCount } from '#extractors/text/characters.ts';
import { findPhrases, hasPhrase, startsWithPhrase, wholeIn } from '#extractors/text/phrases/matcher.ts';
import type { Span } from '#extractors/text/span.ts';

/** The sentence at an index with its antecedent; null if it is self-contained or refers to the whole item. */
export function withAntecedent(segmented: Segmented, statements: readonly Statement[], at: number): Passage | null {
  const statement = statements[at];
  if (!statement) return null;
  const above = sentenceBefore(segmented, statements, at) ?? proposalAbove(segmented, statements, at);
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
