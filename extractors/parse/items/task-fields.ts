// Reads the tasks that a label announces, whatever their verbs.
//
//   ACTION: CW to chase the owner.        Action: Buy paint. Owner: Cllr Ek. Due: 3 May
//
// Some councils print their decisions under the same label: "Action: Approved."
import { spansIn } from '#extractors/annotations/spans.ts';
import type { ActionLabel } from '#extractors/languages/word-lists/handling-words.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { memoised } from '#extractors/text/memoised.ts';
import { findPhrases, firstPhrase, hasPhrase } from '#extractors/text/phrases/matcher.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { type Span, sliceOf, trimmed } from '#extractors/text/span.ts';
import { outcomeIn } from '../decisions/outcome.ts';
import { voteMatchers } from '../votes/matchers.ts';
import { isTitle } from '../votes/names.ts';
import { handlingMatchers } from './matchers.ts';
import { handlingThresholds as t } from './thresholds.ts';

/** The span includes the labels. */
export interface LabelledTask extends Span {
  readonly text: Span;
  /** A task that names who is to do it is never a decision. */
  readonly responsible: Span | undefined;
  readonly deadline: Span | undefined;
}

interface Field extends Span {
  readonly label: ActionLabel;
  readonly value: Span;
}

/** A document keeps one notation, so a line that names nobody is no task where the label mostly states results. */
export const labelledTasks = memoised((segmented: Segmented): LabelledTask[] => {
  const fields = fieldsIn(segmented);
  const lines = fields.flatMap((field, i): LabelledTask[] => {
    if (field.label !== 'text') return [];
    const own = [field];
    for (const next of fields.slice(i + 1, i + 3))
      if (next.label !== 'text' && next.start - (own.at(-1)?.end ?? 0) <= maxGap) own.push(next);
    const fieldOf = (label: ActionLabel): Span | undefined => own.find((each) => each.label === label)?.value;
    const responsible = fieldOf('responsible') ?? assigneeOf(field.value, segmented);
    const [start, end] = [field.start, own.at(-1)?.end ?? field.end];
    return [{ start, end, text: field.value, responsible, deadline: fieldOf('deadline') }];
  });
  const results = lines.filter((line) => !line.responsible && statesResult(line.text, segmented));
  const isForTasks = lines.filter(({ responsible }) => responsible).length >= results.length;
  return lines.filter(
    (line) => line.responsible || (isForTasks && !results.includes(line) && !isEmpty(line.text, segmented)),
  );
});

/** Characters between two fields of one task. */
const maxGap = 3;

/** Each value runs to the next label, or to the end of its paragraph. A task's text is one sentence. */
function fieldsIn(segmented: Segmented): Field[] {
  const { layout, folded, lexicon } = segmented;
  const labels = [...folded.slice(0, layout.bodyEnd).matchAll(/ ?:\s/gu)].flatMap(({ index, 0: colon }) => {
    const from = Math.max(0, index - maxLabelLength);
    const match = findPhrases(handlingMatchers(lexicon).actions, folded.slice(from, index)).find(
      ({ end }) => from + end === index,
    );
    const start = from + (match?.start ?? 0);
    // "Recommended action:" is another label, but an owner may follow the task without a stop.
    const isInPhrase = match?.meaning === 'text' && /[\p{L}\d] ?$/u.test(layout.text.slice(from, start));
    return match && !isInPhrase ? { label: match.meaning, start, from: index + colon.length } : [];
  });
  return labels.flatMap(({ label, start, from }, i) => {
    const [block] = spansIn(layout.blocks, { start: from, end: from + 1 });
    const rest = trimmed(layout.text, {
      start: from,
      end: Math.min(block?.end ?? from, labels[i + 1]?.start ?? Infinity),
    });
    const [value] = sentencesIn(layout.text, rest, lexicon);
    // Below a label on a line of its own is a list, which its section gives.
    const isList = label === 'text' && layout.text[from - 1] === '\n';
    return value && !isList && value.end - value.start <= t.actionChars ? { label, start, end: rest.end, value } : [];
  });
}

const maxLabelLength = 30;

/** "~Cllr Ek~ to chase", "~CW/PN~ will measure": names, initials or offices, and a word that gives them the task. */
function assigneeOf(text: Span, segmented: Segmented): Span | undefined {
  const { layout, folded, lexicon } = segmented;
  const { assigning, nobody } = handlingMatchers(lexicon);
  const link = firstPhrase(assigning, sliceOf(folded, text));
  const who = trimmed(layout.text, { start: text.start, end: text.start + (link?.start ?? 0) });
  const words = sliceOf(layout.text, who).match(/\p{L}[\p{L}'’-]{0,40}/gu) ?? [];
  const isName = (word: string): boolean => /^\p{Lu}/u.test(word) || isTitle(word, lexicon);
  if (words.length === 0 || words.length > t.responsibleWords || !words.every(isName)) return undefined;
  if (
    words.every(
      (word) => nobody.has(word.toLowerCase()) || lexicon.language.meeting.articles.includes(word.toLowerCase()),
    )
  )
    return undefined;
  // "Referred to", "Motion to"
  const isInitials = /^\p{Lu}{2,3}(?:[ /,&]{1,3}\p{Lu}{2,3}){0,5}$/u.test(sliceOf(layout.text, who));
  const opening = { start: text.start, end: text.start + (link?.end ?? 0) };
  if (isInitials) return who;
  const isPerson = words.some((word) => isTitle(word.toLowerCase(), lexicon)) || isInHead(words, segmented);
  return isPerson && !statesResult(opening, segmented) && !isVoted(text, segmented) ? who : undefined;
}

/** The header lists those who attend. */
function isInHead(words: readonly string[], { layout, head }: Segmented): boolean {
  const listed = new Set(sliceOf(layout.text, head).split(/[^\p{L}'’-]/u));
  return words.some((word) => listed.has(word));
}

function isVoted(span: Span, { folded, lexicon }: Segmented): boolean {
  const { motions, moving, results, held, counts } = voteMatchers(lexicon);
  const words = sliceOf(folded, span);
  return [motions, moving, results, held, counts].some((each) => hasPhrase<unknown>(each, words));
}

const statesResult = (span: Span, segmented: Segmented): boolean =>
  outcomeIn(segmented, [span]) !== null || isVoted(span, segmented);

/** "None", "Nothing to report" */
export function isEmpty(span: Span, { folded, lexicon }: Segmented): boolean {
  return firstPhrase(handlingMatchers(lexicon).nothing, sliceOf(folded, span))?.start === 0;
}
