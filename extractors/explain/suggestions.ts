// Lists the tagger's near misses: the candidates that gave no fact, but are likely enough to show to a reviewer.
import type { FactRole, FactValues, Suggestion } from '#schemas/edits/correction.ts';
import { meetingFields } from '../annotations/annotation.ts';
import { textKey } from '../annotations/quotes.ts';
import { byStart, overlapIndex } from '../annotations/spans.ts';
import type { Found } from '../annotators/annotators.ts';
import { evidenceOf } from '../layout/evidence.ts';
import { valueAround } from '../parse/meeting/field-values.ts';
import { likelyOutcome } from '../resolve/decisions/proposals.ts';
import { bestValue, type Candidate } from '../tagger/decode/candidates.ts';
import { sameVerdict } from '../tagger/decode/choice.ts';
import { attributes } from '../tagger/labels.ts';
import { sliceOf } from '../text/span.ts';

/** Less likely candidates are so often wrong that passing them costs as many keys as the right ones save. */
const minProbability = 0.2;

const roles: readonly FactRole[] = ['heading', 'decision', 'vote', 'attendee', 'attachment', ...meetingFields];

/** They do not depend on corrections, so a client asks once and leaves out what the record has by now. */
export function suggestionsOf({ rules, tagged, candidates }: Found): Suggestion[] {
  const { layout } = rules.segmented;
  const suggestions = roles.flatMap((role) => {
    const taggedAt = overlapIndex(tagged.filter((each) => each.role === role));
    const seen = new Set<string>();
    return candidates
      .filter((each) => each.role === role && each.probability >= minProbability && taggedAt(each).length === 0)
      .sort((a, b) => b.probability - a.probability)
      .flatMap((candidate): Suggestion[] => {
        const { start, end } = (role !== 'attendee' && sameVerdict(candidate)?.entry) || candidate;
        const selection = { start, end };
        const text = sliceOf(layout.text, selection);
        const values = valuesOf(role, candidate, rules);
        // A person or a field is suggested at its likeliest mention only.
        const key = role === 'attendee' || values?.value ? textKey(values?.value ?? text) : String(start);
        if (!values || seen.has(key) || textKey(text) === '' || (end > layout.bodyEnd && !values.value)) return [];
        seen.add(key);
        const probability = Number(candidate.probability.toFixed(3));
        return [{ role, selection, values, text, probability, evidence: evidenceOf(layout, selection, 'suggestion') }];
      });
  });
  return suggestions.sort((a, b) => byStart(a.selection, b.selection));
}

/** Null for a date or time that cannot be parsed. */
function valuesOf(role: FactRole, candidate: Candidate, { segmented, reading }: Found['rules']): FactValues | null {
  const { level, status, office } = candidate.values;
  switch (role) {
    case 'heading':
      return { level: Number(bestValue(attributes.level.values, level).value ?? 1) };
    case 'decision':
      return { outcome: likelyOutcome(candidate, [candidate], segmented) };
    case 'attendee':
      return {
        status: bestValue(attributes.status.values, status).value ?? 'unknown',
        role: bestValue(attributes.office.values, office).value ?? 'unknown',
      };
    case 'vote':
    case 'attachment':
      return {};
    default: {
      const found = valueAround(segmented, role, candidate, reading.context.meetingDate);
      return found ? { value: found.value } : null;
    }
  }
}
