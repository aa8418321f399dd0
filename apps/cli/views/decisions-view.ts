// Formats a list of decisions, and its counts.

import pc from 'picocolors';
import { addsToTitle } from '#catalogue/decisions/citation.ts';
import { noTopic } from '#catalogue/decisions/filter-names.ts';
import type { CountKey } from '#catalogue/decisions/options.ts';
import type { Count, DecisionPage, ListedDecision } from '#catalogue/decisions/schema.ts';
import type { Cell } from '#exports/csv/csv.ts';
import { factsOf, rejectionText, unreadText } from '#exports/decisions/facts.ts';
import { markedOutcome } from '#exports/labels.ts';
import { bodyText } from '#schemas/organization.ts';
import { counted, oneLine } from '../terminal.ts';
import { wrapped } from '../wrapping.ts';
import { missingNote } from './news-view.ts';

/** Characters of a text that are shown. The other formats have all of it. */
const longestText = 600;

/** Empty unless the list is filtered or counted by topic. */
export function topicNote({ withoutTopic, hasTopics }: Pick<DecisionPage, 'withoutTopic' | 'hasTopics'>): string {
  if (hasTopics === false)
    return 'No decision has a topic yet. Run `minutebook assist` to have a language model give them, or `minutebook assist --ask-again` if one has read the minutes before.';
  return withoutTopic === undefined ? '' : `Without a topic: ${counted(withoutTopic, 'decision')}.`;
}

export function decisionsText(page: DecisionPage): string {
  const { decisions, total, business = total, next, unreadMeetings } = page;
  const notes = [unreadMeetings && unreadText(unreadMeetings, 'en'), missingNote(page), topicNote(page)];
  const warning = notes.map((note) => (note ? `\n${pc.yellow(note)}` : '')).join('');
  if (total === 0) return `No decision passes these filters.${warning}`;
  const rest = next === null ? '' : ` --cursor ${next} shows the next ones, and --format csv gives all.`;
  const share = business < total ? `, ${business.toLocaleString('en')} of them business` : '';
  return [...decisions.map(decisionText), pc.dim(`${counted(total, 'decision')}${share}.${rest}`) + warning].join(
    '\n\n',
  );
}

function decisionText(decision: ListedDecision): string {
  const { date, itemNumber, title, text, operative, outcome, uncertain, file, page } = decision;
  const where = [date ?? 'no date', bodyText(decision), itemNumber && `item ${itemNumber}`];
  const marks = [
    markedOutcome(outcome, uncertain),
    rejectionText(decision, 'en')?.toLowerCase(),
    decision.kind !== 'business' && decision.kind,
    decision.topic,
    decision.confirmed && 'confirmed',
    decision.closed && pc.magenta('closed'),
  ];
  const attachments = decision.attachments.map(({ name }) => name).join('; ');
  const facts = [...factsOf(decision, 'en'), ...(attachments ? [['Attachments', attachments]] : [])];
  const lines = [
    pc.bold(oneLine(title, longestText)),
    oneLine(text, longestText),
    ...(addsToTitle(decision) ? [`→ ${oneLine(operative ?? '', longestText)}`] : []),
    ...facts.map(([label, value = '']) => `${pc.dim(`${label}:`)} ${oneLine(value, longestText)}`),
    pc.dim(`${oneLine(file)} p. ${page}`),
  ];
  const head = `${pc.cyan(oneLine(where.filter(Boolean).join(' · '), longestText))}  ${marks.filter(Boolean).join(' · ')}`;
  return [head, ...lines.map((line) => wrapped(line, 2))].join('\n');
}

export function countTable(
  key: CountKey,
  { counts = {}, business }: DecisionPage,
): { columns: string[]; rows: Cell[][] } {
  if (key === 'person')
    return {
      columns: ['person', 'moved', 'opposed', 'abstained', 'absent', 'id'],
      rows: (counts.person ?? []).map((row) => [
        row.name ?? null,
        row.moved,
        row.opposed,
        row.abstained,
        row.absent,
        row.value,
      ]),
    };
  const figures = ['decisions', ...(business === undefined || key === 'kind' ? [] : ['business'])];
  const figuresOf = (row: Count): Cell[] => [row.count, row.business ?? null].slice(0, figures.length);
  if (key === 'body')
    return {
      columns: ['body', 'organization', ...figures],
      rows: (counts.body ?? []).map((row) => [row.name ?? null, row.organization ?? null, ...figuresOf(row)]),
    };
  const missing = key === 'topic' ? noTopic : null;
  return {
    columns: [key, ...figures],
    rows: (counts[key] ?? []).map((row) => [row.value ?? missing, ...figuresOf(row)]),
  };
}
