// What the site states of a record: no doubtful outcomes, and no paragraphs as titles. Its JSON files are not affected.
import { uncertainFacts } from '#catalogue/uncertainty.ts';
import { withoutDissentFrom } from '#pipeline/public/unreviewed-ballots.ts';
import { undecidedDisputes } from '#schemas/dispute.ts';
import type { MinutesRecord } from '#schemas/record.ts';

/** Characters. A longer title is a paragraph, as in old minutes, which have no headings. */
const maxTitle = 160;
const shortenedTitle = 70;

const noCounts = { yes: null, no: null, abstain: null, absent: null };

export function withoutGuesses(record: MinutesRecord): MinutesRecord {
  const disputed = new Set(undecidedDisputes(record).map(({ fact }) => fact));
  const uncertain = uncertainFacts(record);
  const disputedVotes = record.items.flatMap(({ votes }) => votes.filter(({ id }) => disputed.has(id)));
  const items = record.items.map((item) => ({
    ...item,
    decisions: item.decisions
      .map((decision) => withoutDissentFrom(disputedVotes, decision))
      .map((decision) => (uncertain.has(decision.id) ? { ...decision, outcome: 'unknown' as const } : decision)),
    votes: item.votes.map((vote) => {
      if (disputed.has(vote.id)) return { ...vote, result: null, majority: null, counts: noCounts, ballots: [] };
      return uncertain.has(vote.id) ? { ...vote, result: null } : vote;
    }),
  }));
  const attendance = record.attendance.map((person) =>
    disputed.has(person.id) ? { ...person, status: 'unknown' as const } : person,
  );
  return { ...record, attendance, items };
}

export const isParagraph = (title: string): boolean => title.length > maxTitle;

export const shortTitle = (title: string): string => (isParagraph(title) ? shortened(title, shortenedTitle) : title);

/** Cuts a text of more than `length` characters at a word. */
export function shortened(text: string, length: number): string {
  if (text.length <= length) return text;
  const start = Array.from(text).slice(0, length).join('');
  return `${start.replace(/[,;:]?\s\S{0,40}$/, '')} …`;
}

const letters = (text: string): string => text.replaceAll(/[\s.…]/g, '');

/** Whether a text says no more than a title that is shown whole. */
export const repeatsTitle = (text: string, title: string): boolean =>
  !isParagraph(title) && letters(text) === letters(title);
