// Takes an item's links to files as its attachments.
import type { AttachmentAnnotation } from '#extractors/annotations/annotation.ts';
import { hull, indexAfter, overlap, overlapIndex } from '#extractors/annotations/spans.ts';
import { meetingMatchers } from '#extractors/languages/matchers/meeting.ts';
import type { LinkedSpan } from '#extractors/layout/links.ts';
import { readLists } from '#extractors/parse/attachments/entry.ts';
import { linkedFilesIn } from '#extractors/parse/attachments/linked-files.ts';
import { rowOf } from '#extractors/parse/attachments/rows.ts';
import { attachmentThresholds as t } from '#extractors/parse/attachments/thresholds.ts';
import type { Outlined } from '#extractors/tagger/decode/choice.ts';
import { findPhrases, hasPhrase } from '#extractors/text/phrases/matcher.ts';
import { sliceOf } from '#extractors/text/span.ts';
import type { Reading } from '../constraints.ts';

type Attachment = Reading<AttachmentAnnotation>;

/** A link with one address under this many items is a control of the site. */
const navigationItems = 3;

/** A link also shows where its entry ends, so it replaces the names that cut it or join it with another. */
export function linkIsEntry(readings: readonly Attachment[], context: Outlined): Attachment[] {
  const { segmented } = context.rules;
  const links = ownLinks(context);
  const [linksAt, namesAt] = [overlapIndex(links), overlapIndex(readings)];
  const listed = readings.filter(({ entry }) => {
    const [link, another] = entry ? linksAt(entry) : [];
    return entry && link && !another && namesAt(link).length === 1 && link.end <= entry.end;
  });
  const listedAt = overlapIndex(listed.map((each) => each.entry ?? each));
  const rows = links.map((link) => rowOf(segmented.layout.text, link));
  const lists = [...Map.groupBy(rows, ({ start }) => indexAfter(context.headings, start)).values()];
  const entries = readLists(
    segmented,
    lists.map((own) => ({ rows: own })),
  );
  const added = entries.flat().flatMap((entry): Attachment[] => {
    const [best] = namesAt(entry);
    if (listedAt(entry).length > 0 || (!best && context.isAdapted)) return [];
    const confidence = Math.max(best?.confidence ?? 0, t.listed);
    return [
      { ...hull(entry.name), role: 'attachment', source: 'tagger', confidence, candidate: best?.candidate, entry },
    ];
  });
  const addedAt = overlapIndex(added);
  return [...added, ...readings.filter((each) => addedAt(each).length === 0)];
}

/** Without the links on headings, and those that lead to other meetings or to a copy of these minutes. */
function ownLinks({ headings, rules: { segmented } }: Outlined): LinkedSpan[] {
  const all = linkedFilesIn(segmented);
  const last = headings.at(-1);
  if (all.length === 0 || !last) return [];
  const { closed, titleWords, next, previous } = meetingMatchers(segmented.lexicon);
  const [close] = findPhrases(closed, segmented.folded.slice(last.end, segmented.layout.bodyEnd));
  const end = close ? last.end + close.start : (segmented.appendedFrom ?? Infinity);
  const byUrl = Map.groupBy(all, ({ url }) => url);
  return all.filter((link) => {
    const item = indexAfter(headings, link.start);
    const isTitle = headings
      .slice(Math.max(0, item - 1), item + 1)
      .some((each) => overlap(hull([each.number ?? each, each]), link) > 0);
    if (item === 0 || isTitle || link.start >= end) return false;
    const words = sliceOf(segmented.folded, link);
    const isOfMeeting = hasPhrase(titleWords, words) || hasPhrase(next, words) || hasPhrase(previous, words);
    if (link.start >= last.end && isOfMeeting) return false;
    return new Set(byUrl.get(link.url)?.map(({ start }) => indexAfter(headings, start))).size < navigationItems;
  });
}
