// The text of an item → the tasks it hands out: lists, tables and sentences.
//
//   Aktion: Bestille maling     Ansvarlig: Anna     Frist: 1. maj      ← labels or columns
//   The Clerk was asked to write to the owner by 3 May.                ← sentence

import { firstOffset, sharedLength, spansIn } from '#extractors/annotations/spans.ts';
import { meetingMatchers } from '#extractors/languages/matchers/meeting.ts';
import type { ActionLabel } from '#extractors/languages/word-lists/handling-words.ts';
import { evidenceOf } from '#extractors/layout/evidence.ts';
import type { Block } from '#extractors/layout/model.ts';
import { rowsOf, tablesOf } from '#extractors/layout/tables/table-view.ts';
import type { ItemSegment, SectionSegment, Segmented } from '#extractors/outline/model.ts';
import { nextDayAfter } from '#extractors/text/dates.ts';
import { findPhrases } from '#extractors/text/phrases/matcher.ts';
import { wordKeysWithin } from '#extractors/text/phrases/word-keys.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { overlaps, type Span, sliceOf, trimmed } from '#extractors/text/span.ts';
import type { Action } from '#schemas/record.ts';
import { headDatesIn } from '../meeting/printed-dates.ts';
import { handlingMatchers } from './matchers.ts';
import { isEmpty, labelledTasks } from './task-fields.ts';
import { handlingThresholds as t } from './thresholds.ts';

/** Given an item and the meeting's ISO day, returns the tasks in printed order. */
export function actionsOf(item: ItemSegment, segmented: Segmented, meetingDate: string | null): Action[] {
  const found = item.sections.flatMap((section) => {
    if (section.role === 'history' || section.role === 'attachments' || section.role === 'recommendation') return [];
    const tasks = labelledTasks(segmented).filter(({ text }) => overlaps(text, section.body));
    const labelled = tasks.map(({ text, responsible, deadline }) =>
      actionOf(segmented, text, responsible ?? null, meetingDate, 'action-label', deadline),
    );
    const others =
      section.role === 'next-steps'
        ? listed(section, segmented, meetingDate)
        : [...inTables(section.body, segmented, meetingDate), ...inSentences(section.body, segmented, meetingDate)];
    // "Action: Ek was asked to write." names who is to do it in other words.
    const kept = others.filter(({ evidence, responsible }) =>
      tasks.every((task) => sharedLength(evidence, [task]) === 0 || (responsible && !task.responsible)),
    );
    const rest = labelled.filter(({ evidence }) => kept.every((each) => sharedLength(each.evidence, evidence) === 0));
    return [...rest, ...kept].sort((a, b) => firstOffset(a.evidence) - firstOffset(b.evidence));
  });
  return found.filter((action, i) => !found.some((other, k) => k < i && other.text === action.text));
}

/** Every entry of a list of tasks is one. */
function listed(section: SectionSegment, segmented: Segmented, meetingDate: string | null): Action[] {
  const tables = inTables(section.body, segmented, meetingDate);
  if (tables.length > 0) return tables;
  const blocks = spansIn(segmented.layout.blocks, section.body);
  const marked = blocks.filter((block) =>
    /^(?:\(?(?:\d{1,3}|\p{L})[.)]|[•●▪*–-])\s/u.test(segmented.layout.text.slice(block.start, block.end)),
  );
  if (marked.length === 0 && blocks.length > t.plainActions) return [];
  return (marked.length > 0 ? marked : blocks)
    .map((block) => ({ start: Math.max(block.start, section.body.start), end: Math.min(block.end, section.body.end) }))
    .filter(
      (span) =>
        span.end - span.start <= t.actionChars && /\p{L}{2}/u.test(segmented.layout.text.slice(span.start, span.end)),
    )
    .map((span) => actionOf(segmented, span, labelledPart(segmented, span, 'responsible'), meetingDate, 'action-list'));
}

/** Tables with a column of tasks and one of persons. */
function inTables(span: Span, segmented: Segmented, meetingDate: string | null): Action[] {
  return tablesOf(spansIn(segmented.layout.blocks, span)).flatMap((table) => {
    const heads = new Map<number | undefined, ActionLabel>();
    return rowsOf(table).flatMap((row) => {
      const labels = row.map((block) => headLabel(segmented, block));
      if (labels.includes('text') && labels.includes('responsible')) {
        for (const [i, label] of labels.entries()) if (label) heads.set(row[i]?.cell?.column, label);
        return [];
      }
      const cellOf = (label: ActionLabel) => row.find(({ cell }) => heads.get(cell?.column) === label);
      const [text, who] = [cellOf('text'), cellOf('responsible')];
      return text && who ? actionOf(segmented, text, who, meetingDate, 'action-table', cellOf('deadline')) : [];
    });
  });
}

/** A cell that holds nothing but the head of a column. */
function headLabel({ folded, lexicon }: Segmented, block: Block): ActionLabel | null {
  const text = folded.slice(block.start, block.end).replace(/[\s:]{1,3}$/u, '');
  const match = findPhrases(handlingMatchers(lexicon).actions, text).find(
    (found) => found.start === 0 && found.end === text.length,
  );
  return match?.meaning ?? null;
}

function inSentences(span: Span, segmented: Segmented, meetingDate: string | null): Action[] {
  const { folded, layout, lexicon } = segmented;
  const matchers = handlingMatchers(lexicon);
  const keys = wordKeysWithin(folded, span.start, span.end);
  const text = keys.folded;
  const labels = (text.includes(':') ? findPhrases(matchers.actions, text, keys) : []).filter((match) =>
    /^\s?:/u.test(text.slice(match.end, match.end + 2)),
  );
  const marks = [...findPhrases(matchers.tasked, text, keys), ...labels].map((match) => span.start + match.start);
  if (marks.length === 0) return [];
  return sentencesIn(layout.text, span, lexicon).flatMap((sentence) => {
    const marked = marks.some((mark) => mark >= sentence.start && mark < sentence.end);
    if (!marked || sentence.end - sentence.start > t.actionChars) return [];
    const labelled = labelledPart(segmented, sentence, 'text');
    const who = labelledPart(segmented, sentence, 'responsible');
    if (labelled || who) return [actionOf(segmented, labelled ?? sentence, who, meetingDate, 'action-label')];
    return tasked(segmented, sentence, meetingDate);
  });
}

/** `1.`, `a)`, `ii.`, `•`: no initial and no "Ms.". */
const listMark = /^(?:\(?(?:\d{1,3}|\p{Ll}|[ivx]{2,4})[.)]\s{1,3}|[•●▪*–-]\s{0,3}){0,2}/u;

/** `The Clerk was asked to …`: who stands before the phrase, if it is short and names someone. */
function tasked(segmented: Segmented, sentence: Span, meetingDate: string | null): Action[] {
  const { folded, layout, lexicon } = segmented;
  const [match] = findPhrases(handlingMatchers(lexicon).tasked, folded.slice(sentence.start, sentence.end));
  if (!match) return [];
  const lead = listMark.exec(layout.text.slice(sentence.start, sentence.end))?.[0].length ?? 0;
  const who = trimmed(layout.text, { start: sentence.start + lead, end: sentence.start + match.start });
  if (isEmpty(who, segmented) && !/^\p{Lu}{2,3}$/u.test(sliceOf(layout.text, who))) return [];
  if (!isSomeone(segmented, who, match.meaning === 'taken' ? t.takerWords : t.responsibleWords)) return [];
  return [actionOf(segmented, sentence, who, meetingDate, 'action-sentence')];
}

/** Names and titles in capitals, or a short "the" and who: no clause, no body that decides, no pronoun. */
function isSomeone({ folded, layout, lexicon }: Segmented, who: Span, most: number): boolean {
  const words = layout.text
    .slice(who.start, who.end)
    .split(/\s+/u)
    .filter((word) => word !== '');
  const plain = folded.slice(who.start, who.end).match(/\p{L}[\p{L}'’.-]{0,40}/gu) ?? [];
  if (words.length === 0 || words.length > most || plain.some((word) => handlingMatchers(lexicon).nobody.has(word)))
    return false;
  const { links, joins, articles } = meetingMatchers(lexicon);
  const small = plain.filter((word, i) => /^\p{Ll}/u.test(words[i] ?? '') && !links.has(word) && !joins.has(word));
  return (
    /^\p{Lu}/u.test(words[0] ?? '') &&
    (small.length === 0 || (articles.has(plain[0] ?? '') && words.length <= t.takerWords))
  );
}

/** The value behind `Ansvarlig:` or `Action:`, up to the next label or the end. */
function labelledPart({ folded, layout, lexicon }: Segmented, span: Span, label: ActionLabel): Span | null {
  const text = folded.slice(span.start, span.end);
  const labels = findPhrases(handlingMatchers(lexicon).actions, text).filter(
    (match) =>
      /^\s?:/u.test(text.slice(match.end, match.end + 2)) && /^$|[\s(,.;|-]$/u.test(text.slice(0, match.start)),
  );
  const own = labels.find((match) => match.meaning === label && (label !== 'text' || match.start <= 2));
  if (!own) return null;
  const next = labels.filter((match) => match.start > own.end).map((match) => match.start);
  const close = text.indexOf(')', own.end);
  const end = Math.min(text.length, ...next, label === 'text' || close < 0 ? text.length : close);
  const value = trimmed(layout.text, { start: span.start + own.end + 1, end: span.start + end });
  return value.start < value.end ? value : null;
}

function actionOf(
  segmented: Segmented,
  text: Span,
  who: Span | null,
  meetingDate: string | null,
  rule: string,
  due: Span = text,
): Action {
  const { layout } = segmented;
  const responsible = who ? sliceOf(layout.text, who).replace(/[.,;:]{1,2}$/u, '') : '';
  return {
    text: sliceOf(layout.text, text),
    responsible: responsible === '' ? null : responsible,
    deadline: deadlineIn(segmented, due, due !== text, meetingDate),
    evidence: evidenceOf(layout, text, rule),
  };
}

/** A date behind "by", "senest" …, or any date of a column of days. */
function deadlineIn(segmented: Segmented, span: Span, column: boolean, meetingDate: string | null): string | null {
  const { folded, lexicon } = segmented;
  for (const date of headDatesIn(segmented, span, false)) {
    const before = folded.slice(Math.max(span.start, date.span.start - t.dateGap), date.span.start).trimEnd();
    const due = findPhrases(handlingMatchers(lexicon).deadlines, before).some(
      (match) => before.length - match.end <= 12,
    );
    if (!column && !due) continue;
    return date.iso ?? (meetingDate === null ? null : nextDayAfter(meetingDate, date.month, date.day));
  }
  return null;
}
