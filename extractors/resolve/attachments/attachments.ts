// Chooses the attachments. The network proposes names, and the lists that the rules have read row by row overrule it.

import type { AttachmentAnnotation } from '#extractors/annotations/annotation.ts';
import { ruleAnnotations } from '#extractors/annotations/merge.ts';
import { textKey } from '#extractors/annotations/quotes.ts';
import { indexAfter, overlapIndex, spansIn } from '#extractors/annotations/spans.ts';
import { attachmentMatchers } from '#extractors/languages/matchers/attachments.ts';
import { meetingMatchers } from '#extractors/languages/matchers/meeting.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { citedNumbers } from '#extractors/parse/attachments/citations.ts';
import { isCount } from '#extractors/parse/attachments/entry.ts';
import { accepted, type Outlined, sameVerdict, sourced } from '#extractors/tagger/decode/choice.ts';
import { hasPhrase, startsWithPhrase, wholeIn } from '#extractors/text/phrases/matcher.ts';
import { type Span, sliceOf, trimmed } from '#extractors/text/span.ts';
import { type Constraints, constrained, type Reading, type Resolved } from '../constraints.ts';
import { linkIsEntry } from './links.ts';
import {
  appendixIsNamedOnce,
  citedAnnexIsNotOwn,
  indexIsNoList,
  mustStay,
  sentenceAround,
  sentenceReach,
} from './references.ts';

type Attachment = Reading<AttachmentAnnotation>;

export const attachmentConstraints: Constraints<AttachmentAnnotation, Outlined> = {
  entryInOneRow,
  listsHaveRows,
  linkIsEntry,
  namesDocument,
  citedAnnexIsNotOwn,
  indexIsNoList,
  appendixIsNamedOnce,
  leadIsNoName,
  headingIsNoName,
  listIsComplete,
  listedOnce,
};

/** In an item with a list of attachments, a name outside the list needs this probability. */
const minUnlisted = 0.6;

export function resolveAttachments(context: Outlined): Resolved<AttachmentAnnotation> {
  const proposed = accepted(context, 'attachment').map(
    (candidate): Attachment => ({
      ...sourced(candidate, sameVerdict(candidate)?.entry),
      candidate,
      role: 'attachment',
    }),
  );
  return constrained(proposed, attachmentConstraints, context);
}

/** "Lease⏎Site map": a paragraph that begins with a capital begins another name. */
function entryInOneRow(readings: readonly Attachment[], { rules }: Outlined): Attachment[] {
  const { text } = rules.segmented.layout;
  return readings.flatMap((each) => {
    const rows = [...text.slice(each.start, each.end).matchAll(/(?:[^\n]|\n(?!\p{Lu})){1,2000}/gu)];
    if (rows.length < 2) return [each];
    return rows.map(({ index, 0: row }) => ({
      ...each,
      ...trimmed(text, { start: each.start + index, end: each.start + index + row.length }),
    }));
  });
}

/** Each entry of a list is one attachment, which the network may miss, or take in pieces or with its number. */
function listsHaveRows(readings: readonly Attachment[], { rules, isAdapted }: Outlined): Attachment[] {
  const namesAt = overlapIndex(readings);
  const entries = ruleAnnotations(rules.annotations, 'attachment').filter(({ rule }) => rule === 'attachment-list');
  const listed = entries.flatMap(({ start, end, entry, under, confidence: ruled }): Attachment[] => {
    const [best] = namesAt({ start, end }).sort((a, b) => b.confidence - a.confidence);
    if (!best && isAdapted) return [];
    const confidence = Math.max(best?.confidence ?? 0, ((best?.confidence ?? 0) + ruled) / 2);
    return [
      {
        start,
        end,
        role: 'attachment',
        source: 'tagger',
        confidence,
        candidate: best?.candidate,
        entry,
        under,
      },
    ];
  });
  const entryAt = overlapIndex(entries.map((each): Span => each.entry ?? each));
  return [...listed, ...readings.filter((each) => entryAt(each).length === 0)];
}

/** "See the attached appendix.", "attached ~on page three~" and "Appendices: There are no appendices." name no document. */
function namesDocument(readings: readonly Attachment[], { rules }: Outlined): Attachment[] {
  const { layout, folded, lexicon } = rules.segmented;
  const { notListed, negations } = attachmentMatchers(lexicon);
  const unnamed = new Set(['', ...lexicon.language.attachments.nouns.map(textKey)]);
  const isDenied = ({ start, end }: Span): boolean => {
    const from = layout.text.lastIndexOf('\n', start) + 1;
    const line = folded.slice(from, layout.text.indexOf('\n', end)).replace(/^[^:]{1,40}:\s/u, '');
    const above = folded.slice(layout.text.lastIndexOf('\n', from - 2) + 1, from);
    const isNone =
      wholeIn(notListed, line.replace(/\.$/u, '')) !== null ||
      [line, above.trim()].some((each) => isCount(each, lexicon));
    return isNone || (/^.{1,60}\):?\s$/u.test(above) && hasPhrase(negations, above));
  };
  const isPlace = (name: Span): boolean =>
    meetingMatchers(lexicon).placeLinks.has(sliceOf(layout.text, name).split(' ')[0] ?? '') &&
    /\p{L} $/u.test(layout.text.slice(name.start - 2, name.start));
  const isUnnamed = (name: Span): boolean => unnamed.has(textKey(sliceOf(layout.text, name)));
  return readings.filter(
    (each) => each.entry || !(isUnnamed(each) || isDenied(each) || isPlace(each) || isPredicate(each, rules.segmented)),
  );
}

/** "The policy is ~sent to the unions in May and then~ attached": a clause after the verb, unlike in "Attached is ~…~". */
function isPredicate(name: Span, segmented: Segmented): boolean {
  const { layout, folded, lexicon } = segmented;
  const { actives, articles, attached, bracketed, verbs } = attachmentMatchers(lexicon);
  const sentence = sentenceAround(name, segmented) ?? name;
  const before = folded.slice(sentence.start, name.start).trimEnd();
  const verb = before.slice(before.lastIndexOf(' ') + 1);
  if (!/^\p{Ll}\S{0,40}(?: \S{1,40}){3}/u.test(sliceOf(layout.text, name)) || !wholeIn(verbs, verb)) return false;
  if (wholeIn(actives, verb) || wholeIn(articles, verb) || startsWithPhrase(articles, sliceOf(folded, name)))
    return false;
  // After an adverb alone, the subject follows the verb: "Then was ~the report~ attached" in many languages.
  return before.split(' ').length > 2 && !hasPhrase(attached, before) && !hasPhrase(bracketed, before);
}

/** The text of an item refers to the documents that its list names, unless it cites a number that the list lacks. */
function listIsComplete(readings: readonly Attachment[], { headings, rules: { segmented } }: Outlined): Attachment[] {
  // `under` is the last character of the heading to which an entry at the end of the minutes belongs.
  const lists = Map.groupBy(
    readings.filter(({ entry }) => entry),
    ({ start, under }) => indexAfter(headings, under ? under + 1 : start),
  );
  return readings.filter((each) => {
    const list = lists.get(indexAfter(headings, each.start));
    if (!list || mustStay(each, segmented)) return true;
    const sentence = sentenceAround(each, segmented) ?? each;
    const listed = list.map(({ entry }, i) => entry?.number?.toLowerCase() ?? String(i + 1));
    const cited = citedNumbers(segmented, sentence);
    const isListed = cited.length > 0 ? cited.every((number) => listed.includes(number)) : isSaidToBeAttached(sentence);
    return each.confidence >= minUnlisted && !isListed;
  });
  function isSaidToBeAttached(sentence: Span): boolean {
    const { attached, bracketed } = attachmentMatchers(segmented.lexicon);
    return [attached, bracketed].some((matcher) => hasPhrase(matcher, sliceOf(segmented.folded, sentence)));
  }
}

/** An item that names a document again, as the history of a case does body by body, has it once. */
function listedOnce(readings: readonly Attachment[], { headings, rules }: Outlined): Attachment[] {
  const same = Map.groupBy(
    readings,
    (each) => `${indexAfter(headings, each.start)} ${textKey(sliceOf(rules.segmented.layout.text, each))}`,
  );
  return [...same.values()].flatMap((all) =>
    all.some(({ entry }) => entry) ? all.filter(({ entry }) => entry) : all.slice(0, 1),
  );
}

/** "The ~following documents~ are attached:" above their names, and a second name for one document: "the ~plan~ (Exhibit B)". */
function leadIsNoName(readings: readonly Attachment[], { rules: { segmented } }: Outlined): Attachment[] {
  const { text } = segmented.layout;
  return readings.filter((each, i) => {
    if (each.entry) return true;
    const next = readings[i + 1];
    if (/^[^\n.]{0,60}:\n(?:\(?[a1][.)]|[-–•]) /u.test(text.slice(each.end, each.end + sentenceReach))) return false;
    // "~Appendix 1~: Estimate"
    if (next && /^\S{1,20}(?: \S{1,6})?(?::| [-–]) $/u.test(text.slice(each.start, next.start))) return false;
    if (next && /^[^\n.]{0,60}:\n.{0,12}$/u.test(text.slice(each.end, next.start))) return false;
    const ruled = spansIn(readings, sentenceAround(each, segmented) ?? each).filter(
      ({ candidate }) => candidate?.agreement,
    );
    return ruled.length !== 1 || ruled[0] === each || each.confidence > (ruled[0]?.confidence ?? 0);
  });
}

/** "Bilag til Punkt 2: ~Broen over åen~" above the list: its label repeats the number and title of the item. */
function headingIsNoName(readings: readonly Attachment[], { headings, rules }: Outlined): Attachment[] {
  const { text } = rules.segmented.layout;
  return readings.filter((each) => {
    const heading = headings[indexAfter(headings, each.start) - 1];
    if (!heading?.number) return true;
    const line = text.slice(text.lastIndexOf('\n', each.start) + 1, each.end);
    const repeated = textKey(`${sliceOf(text, heading.number)} ${sliceOf(text, heading)}`);
    // "Bilag 2: Broen over åen" is an entry.
    return !(/^\p{L}{1,30} \p{L}/u.test(line) && textKey(line).endsWith(` ${repeated}`));
  });
}
