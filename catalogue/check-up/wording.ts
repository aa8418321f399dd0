// The check-up in English sentences, for the terminal and the app. The caller makes the document's text safe to show.
import type { CheckUp, Doubt } from './schema.ts';

const counted = (count: number, one: string, several = `${one}s`): string =>
  `${count.toLocaleString('en')} ${count === 1 ? one : several}`;

/** "1 organisation, 3 bodies, 181 meetings from 2001 to 2015, 23 members" */
export function summaryText({ organizations, bodies, meetings, firstDate, lastDate, members }: CheckUp): string {
  const [first, last] = [firstDate?.slice(0, 4), lastDate?.slice(0, 4)];
  const years = first === last ? ` in ${first}` : ` from ${first} to ${last}`;
  return [
    counted(organizations, 'organisation'),
    counted(bodies, 'body', 'bodies'),
    counted(meetings, 'meeting') + (first ? years : ''),
    counted(members, 'member'),
  ].join(', ');
}

/** Empty if there are no papers. */
export function papersText({ minutes, papers }: CheckUp): string {
  if (papers === 0) return '';
  return `Its documents are ${counted(minutes, 'set of minutes', 'sets of minutes')} and ${counted(papers, 'paper')}. Papers, such as agendas and reports, can be searched but give no meetings or decisions.`;
}

const askedFirst: readonly (readonly Doubt['kind'][])[] = [
  ['same-day'],
  ['missing-date', 'overruled-date', 'doubtful-date', 'inferred-dates'],
  ['duplicate-person', 'ambiguous-name', 'unknown-voter', 'conflicting-office', 'unknown-chair'],
];

/** Copies, dates, people, and then the others. */
export function inAskingOrder({ doubts }: CheckUp): Doubt[] {
  return [...new Set([...askedFirst.flatMap((kinds) => doubts.filter(({ kind }) => kinds.includes(kind))), ...doubts])];
}

/** `dates` are those of the doubt, as they are to be shown. */
export function doubtText(doubt: Doubt, dates: readonly string[]): string {
  const [date, otherDate] = dates;
  const [name, otherName] = doubt.names.map((each) => `“${each}”`);
  const [file, otherFile] = doubt.documents.map((document) => document.path ?? document.name);
  const body = doubt.body === null ? 'an unknown body' : `“${doubt.body}”`;
  const meetings = counted(doubt.meetings, 'meeting');
  const texts: Record<Doubt['kind'], string> = {
    'unknown-organization': `The organisation of ${body} is unknown (${meetings}).`,
    'inferred-organization': `The organisation's name ${name} is inferred, not read from a heading (${meetings}).`,
    'unnamed-body': `The body of ${meetings} has no name of its own, and is listed as ${name}.`,
    'duplicate-body': `The body ${otherName} (${meetings}) may be the same as ${name}${doubt.reason ? `, but ${doubt.reason}` : ''}.`,
    'duplicate-person': `${name} and ${otherName} in ${body} may be one person (${meetings}).`,
    'ambiguous-name': `It is uncertain who ${name} is in ${meetings} of ${body}.`,
    'unknown-voter': `${name} votes or moves a motion in ${meetings} of ${body}, but is not linked to a member or attendee.`,
    'conflicting-office': `${name} is elected ${doubt.reason} in ${body} on ${date}, but the minutes also give this office to ${otherName}. Is the election misread, or is the office in another body?`,
    'unknown-chair': `Does ${name} or ${otherName} chair ${body}? Open a meeting that both attend, and correct or confirm the roles so that only one is its chair.`,
    'missing-date': `A meeting in ${file} has no date.`,
    'inferred-dates': `The date or year of ${meetings} of ${body} is inferred from file names or other meetings.`,
    'overruled-date': `${file} is dated ${date} by its name or series, but prints ${otherDate}.`,
    'doubtful-date': `A meeting in ${file} is dated ${date}, but ${doubt.reason}.`,
    'same-day': otherDate
      ? `${file} of ${date} may be a corrected copy of ${otherFile} of ${otherDate}, but both count as meetings of ${body}. Is one a copy?`
      : `${file} and ${otherFile} both count as meetings of ${body} on ${date}. Is either misdated, or is one a copy?`,
    'doubtful-minutes': `${file} is counted as minutes, but shows few signs of a meeting. Is it a paper, such as an agenda or a report?`,
    'doubtful-paper': `${file} is taken for a paper, so it gives no meeting or decision. Is it minutes?`,
    'enclosed-minutes': `The agenda ${file} encloses minutes${date ? ` of ${dates.join(' and ')}` : ''}, and the archive has no other copy. They give no facts until you mark where they begin.`,
    'missing-meeting': otherDate
      ? `The archive lacks ${meetings} of ${body} between ${date} and ${otherDate}: no. ${doubt.names.join(', ')}.`
      : `The archive lacks the minutes of ${body} of ${date}, which come up for approval in ${file}.`,
    gap: `There are no minutes of ${body} between ${date} and ${otherDate}. About ${meetings} may be missing.`,
  };
  return texts[doubt.kind];
}
