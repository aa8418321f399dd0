// Keeps the status of a label to its own list.
import type { AttendeeAnnotation } from '#extractors/annotations/annotation.ts';
import { spansIn } from '#extractors/annotations/spans.ts';
import { isJointLabel, labelOf, partyLabel, statesPresence } from '#extractors/languages/attendance/labels.ts';
import { attendanceThresholds as t } from '#extractors/languages/attendance/thresholds.ts';
import { linesIn } from '#extractors/layout/evidence.ts';
import type { Line } from '#extractors/layout/model.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { absencesIn } from '#extractors/parse/people/absences.ts';
import { remarksIn } from '#extractors/parse/people/remarks.ts';
import { accepted, type Tagging } from '#extractors/tagger/decode/choice.ts';
import { hasPhrase } from '#extractors/text/phrases/matcher.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { overlaps, type Span, sliceOf } from '#extractors/text/span.ts';
import type { Reading } from '../constraints.ts';
import { isAway, presenceMatchers } from './clause-findings.ts';
import { nameSpanOf } from './names.ts';
import { openingIn } from './opening.ts';

type Attendee = Reading<AttendeeAnnotation>;

interface Label extends Span {
  readonly line: Line;
  /** Folded, without a number or colon. */
  readonly words: string;
  readonly status: string | undefined;
}

/** Words before a colon, or a line that is a known label or is set as the label before it. */
function labelsIn(tagging: Tagging): Label[] {
  const { layout, folded, lexicon } = tagging.rules.segmented;
  const labels: Label[] = [];
  for (const line of openingIn(tagging).paragraphs.flatMap((block) => linesIn(layout, block))) {
    const [start = 0, end = 0] = [line.words[0]?.start, line.words.at(-1)?.end];
    const add = (span: Span, isMarked: boolean): void => {
      const words = sliceOf(folded, span).replace(/^[\d. ]{1,6}/u, '');
      const known = labelOf(words, lexicon, isMarked);
      const status = known?.kind === 'list' ? known.status : undefined;
      if (isMarked || known) labels.push({ ...span, line, words, status });
    };
    const marked = [...layout.text.slice(start, end).matchAll(/(?<=^|[.;] )\p{Lu}[\p{L} /&'’-]{2,40}(?=:(?!\S))/gu)];
    for (const { index, 0: words } of marked) add({ start: start + index, end: start + index + words.length }, true);
    if (marked.length > 0 || !/^[\d. ]{0,6}\p{Lu}[\p{L} /&'’-]{2,40}$/u.test(line.text)) continue;
    const before = labels.at(-1);
    const isCell = (span: Span): boolean => layout.text[span.end + Number(layout.text[span.end] === ':')] === '\t';
    const isAlike = before && isAligned(before.line, line) && isCell(before) && isCell({ start, end });
    add({ start, end }, line.bold || Boolean(isAlike));
  }
  return labels;
}

const isAligned = (one: Line, other: Line): boolean => Math.abs(one.box[0] - other.box[0]) < t.sameLeftPt;

/** The text from a label to the next one, or to the next heading. */
function listBelow(label: Label, next: Label | undefined, tagging: Tagging): Span {
  const heading = accepted(tagging, 'heading').find(({ start }) => start >= label.end);
  const last = openingIn(tagging).paragraphs.at(-1);
  return { start: label.end, end: Math.min(next?.start ?? Infinity, heading?.start ?? Infinity, last?.end ?? 0) };
}

/**
 * A label that is set as the one above it begins another list, also if we do not know it. Directly below that label,
 * or if it also divides the list of those present, it only names a group of the absentees.
 *
 *   Absent: Bo Ek
 *   Site wardens: ~Ann Holm~      <- unknown
 */
export function labelEndsList(readings: readonly Attendee[], tagging: Tagging): readonly Attendee[] {
  if (tagging.isAdapted || !readings.some(({ status }) => isAway(status))) return readings;
  const { segmented } = tagging.rules;
  const { layout, lexicon } = segmented;
  const labels = labelsIn(tagging);
  const changed = new Map<Attendee, Attendee[]>();
  let absent: Label | undefined;
  for (const [i, label] of labels.entries()) {
    const list = listBelow(label, labels[i + 1], tagging);
    const names = spansIn(readings, list);
    if (label.status && label.status !== 'same') absent = isAway(label.status) && names[0] ? label : undefined;
    if (!absent || absent === label || !isAligned(absent.line, label.line) || names.length === 0) continue;
    const isBold = ({ line }: Label): boolean => line.bold || line.boldLead > 0;
    const isHeading = layout.text[label.end] === '\n';
    const isAlike =
      isBold(absent) === isBold(label) && (layout.text[absent.end] === ':') === (layout.text[label.end] === ':');
    if (!isAlike || (isHeading && linesIn(layout, names[0] ?? label)[0]?.bold)) continue;
    const isGroup = labels.slice(0, i).some(({ words }) => words === label.words) || partyLabel(label.words, lexicon);
    const own = readings.filter((each) => overlaps(nameSpanOf(each), label));
    // "Bo Ek: on holiday" is an entry.
    if (isGroup || saysAway(label, segmented) || (own.length > 0 && !isHeading)) continue;
    for (const each of own) changed.set(each, []);
    for (const each of names.filter((name) => !isSaidAway(name, list, readings, segmented))) {
      const status = isAway(each.status) ? 'unknown' : each.status;
      const office = each.office === 'member' && !label.status && !each.entry ? 'unknown' : each.office;
      if (status !== each.status || office !== each.office) changed.set(each, [{ ...each, status, office }]);
    }
  }
  return readings.flatMap((each) => changed.get(each) ?? each);
}

const saysAway = (span: Span, segmented: Segmented): boolean =>
  hasPhrase(presenceMatchers(segmented.lexicon).absences, sliceOf(segmented.folded, span)) ||
  remarksIn(segmented.layout.text, span, segmented.lexicon).some(({ meaning }) => isAway(meaning));

/** By a remark after the name, by its sentence, or where the minutes name the person again. */
function isSaidAway(name: Attendee, list: Span, readings: readonly Attendee[], segmented: Segmented): boolean {
  const { layout, lexicon } = segmented;
  const { end } = nameSpanOf(name);
  const sentence = spansIn(sentencesIn(layout.text, list, lexicon), name)[0] ?? name;
  const next = readings.find(({ start }) => start >= name.end)?.start ?? Infinity;
  const [remark = ''] = /^ ?(?:\([^()]{1,60}\)|[\t,–-][^.\n]{1,40})/u.exec(layout.text.slice(end, end + 64)) ?? [];
  return (
    saysAway({ start: end, end: Math.min(end + remark.length, next) }, segmented) ||
    absencesIn(sentence, segmented).some(({ people }) => people.some(({ nameSpan }) => overlaps(nameSpan, name)))
  );
}

/**
 * Below "Present and absent", each name needs words of its own. Where only the absentees have some, the others came.
 * The sentences that report absences are applied after this.
 */
export function jointLabelGivesNoStatus(readings: readonly Attendee[], tagging: Tagging): readonly Attendee[] {
  const { segmented } = tagging.rules;
  const { folded, lexicon } = segmented;
  const labels = tagging.isAdapted ? [] : labelsIn(tagging);
  const statuses = new Map<Attendee, Attendee['status']>();
  for (const [i, label] of labels.entries()) {
    if (!isJointLabel(label.words, lexicon)) continue;
    const list = listBelow(label, labels[i + 1], tagging);
    const words = folded.slice(list.start, labels[i + 1]?.end ?? list.end);
    const isTold =
      saysAway({ start: list.start, end: list.start + words.length }, segmented) ||
      statesPresence(words, lexicon) ||
      hasPhrase(presenceMatchers(lexicon).attending, words);
    for (const each of spansIn(readings, list)) {
      const isOpen = each.status === 'present' || (isAway(each.status) && !each.entry);
      if (isOpen && !isSaidAway(each, list, readings, segmented)) statuses.set(each, isTold ? 'present' : 'unknown');
    }
  }
  return readings.map((each) => {
    const status = statuses.get(each) ?? each.status;
    return status === each.status ? each : { ...each, status };
  });
}
