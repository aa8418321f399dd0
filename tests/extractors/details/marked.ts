// Assembles short minutes whose decisions are marked, so that the tests do not depend on who finds them.
import { type Annotation, rejectOthers, type Source } from '../../../extractors/annotations/annotation.ts';
import { findQuote, tokensOf, withPunctuation } from '../../../extractors/annotations/quotes.ts';
import { assemble } from '../../../extractors/assemble/assemble.ts';
import { withSource } from '../../../extractors/sources/contribution.ts';
import { evidenceIssues } from '../../../extractors/validation/evidence-checks.ts';
import { extractRuleFacts } from '../../../pipeline/run/extract-pages.ts';
import type { Decision, Outcome } from '../../../schemas/record.ts';
import type { Code } from '../decided.ts';
import { minutesOf } from '../recorded.ts';

/** `text` is an item, in which «…» is a decision. Ann Ek, Bo Holm and Eva Lund are present. */
export async function draftWith(code: Code, text: string, outcome: Outcome = 'adopted', source: Source = 'model') {
  const rules = await extractRuleFacts(minutesOf(code, 'Ann Ek, Bo Holm, Eva Lund', [text.replaceAll(/[«»]/gu, '')]));
  const { layout } = rules.segmented;
  const decisions = Array.from(text.matchAll(/«([^»]{1,900})»/gu), ([, quote = '']): Annotation => {
    const match = findQuote(tokensOf(layout), quote, 1).at(-1);
    if (!match) throw new Error(`Not printed: ${quote}`);
    return { ...withPunctuation(layout.text, match), role: 'decision', source, confidence: 1, outcome };
  });
  const draft = assemble(withSource(rules, source, [rejectOthers('decision', source), ...decisions]));
  const [issue] = evidenceIssues(draft);
  if (issue) throw new Error(`${issue.path}: ${issue.message}`);
  return draft;
}

/** The last of the marked decisions. */
export async function decisionIn(code: Code, text: string, outcome?: Outcome, source?: Source): Promise<Decision> {
  const decision = (await draftWith(code, text, outcome, source)).items.flatMap(({ decisions }) => decisions).at(-1);
  if (!decision) throw new Error('No decision is marked.');
  return decision;
}
