// What is new, in a few lines however much has come, and what is missing.

import pc from 'picocolors';
import type { News } from '#catalogue/news/schema.ts';
import { markedOutcome } from '#exports/labels.ts';
import { type MissingMeeting, missingText } from '#schemas/missing-meeting.ts';
import { bodyText } from '#schemas/organization.ts';
import type { LostCorrection, UnorderedVersions } from '#schemas/replacement.ts';
import { counted, oneLine } from '../terminal.ts';
import { shownDigits } from './report-view.ts';

const shown = { meetings: 5, business: 4, files: 3, corrections: 10, searches: 5, hits: 3 } as const;

type Item = News['meetings']['listed'][number]['business'][number];

/** With `failed` sources, nobody knows that nothing is new. `changed` counts the outputs that were written. */
export function newsText(news: News, failed = 0, changed = 0): string {
  const { meetings, papers, replaced, vanished, shortened, unordered, lostCorrections, waiting, searches } = news;
  const lines = [
    ...section(counted(meetings.total, 'new meeting'), meetings, shown.meetings, ({ business, ...meeting }) => [
      `  ${meetingText(meeting)}  ${pc.dim(oneLine(meeting.file, 40))}`,
      ...business.slice(0, shown.business).map((item) => `    ${itemText(item, 70)}`),
      ...more(business.length - shown.business, '    '),
    ]),
    ...(papers > 0 ? [pc.bold(counted(papers, 'new paper'))] : []),
    ...section(counted(replaced.total, 'replaced document'), replaced, shown.files, ({ earlier, ...meeting }) => {
      const others = earlier.filter((path) => path !== meeting.file).join(', ');
      return [`  ${meetingText(meeting)}  ${oneLine(meeting.file, 40)}${others && ` replaces ${oneLine(others, 40)}`}`];
    }),
    ...section(
      counted(vanished.total, 'file is gone from its source', 'files are gone from their sources'),
      vanished,
      shown.files,
      ({ file, isWithdrawn }) => [`  ${oneLine(file, 60)}${isWithdrawn ? '  no longer public' : ''}`],
    ),
    ...searches
      .slice(0, shown.searches)
      .flatMap(({ name, problem, ...hits }) =>
        problem
          ? pc.yellow(`The search “${oneLine(name)}” cannot be run. ${oneLine(problem, 300)}`)
          : section(`${counted(hits.total, 'new hit')} for “${oneLine(name)}”`, hits, shown.hits, (hit) => [
              `  ${meetingText(hit)}  ${itemText(hit, 50)}`,
            ]),
      ),
    ...(searches.length > shown.searches
      ? [`New hits for ${counted(searches.length - shown.searches, 'more search', 'more searches')} are in --json.`]
      : []),
  ];
  const nothing =
    changed > 0
      ? `No minutes are new, but ${counted(changed, 'output was', 'outputs were')} brought up to date.`
      : 'Nothing is new.';
  const title = `${counted(waiting.total, 'document waits', 'documents wait')} for approval before publication`;
  return [
    ...(lines.length > 0 || failed > 0 ? lines : [nothing]),
    ...(failed > 0 ? [pc.yellow(`${counted(failed, 'source')} failed, so new minutes may be missing.`)] : []),
    ...section(
      `${counted(unordered.total, 'meeting waits', 'meetings wait')} for a choice between versions`,
      unordered,
      shown.corrections,
      (one) => [`  ${unorderedText(one)}`],
    ),
    ...section(
      `${counted(shortened.total, 'new version has', 'new versions have')} lost half of the items`,
      shortened,
      shown.files,
      (one) => [`  ${meetingText(one)}  ${oneLine(one.file, 40)} has ${one.now} of ${one.before}  ${advice(one.id)}`],
    ),
    ...section(
      `${counted(lostCorrections.total, 'correction')} did not carry over to a new version`,
      lostCorrections,
      shown.corrections,
      (one) => [`  ${oneLine(one.file, 40)}  ${lostCorrectionText(one)}  ${advice(one.id)}`],
    ),
    ...section(title, waiting, shown.files, (one) => [`  ${meetingText(one)}  ${pc.dim(oneLine(one.file, 40))}`]),
    ...(waiting.total > 0 ? [pc.dim('  Approve in `minutebook review`, or see `minutebook publication --help`.')] : []),
  ].join('\n');
}

const advice = (id: string): string => pc.dim(`minutebook versions ${id.slice(0, shownDigits)}`);

export const unorderedText = ({ id, path, others }: UnorderedVersions): string =>
  `Nothing tells whether ${[{ id, path }, ...others].map((each) => `${oneLine(each.path)} (${each.id.slice(0, shownDigits)})`).join(' or ')} is the last version, so neither is public. Choose one: minutebook versions order ID`;

export const lostCorrectionText = ({ subject, quote, values }: LostCorrection): string =>
  [subject, quote && `“${oneLine(quote, 60)}”`, values.length > 0 && `→ ${oneLine(values.join(', '), 60)}`]
    .filter(Boolean)
    .join(' ');

/** Stands beside a count. Empty if no meeting is missing. */
export function missingNote({
  missingMeetings,
}: {
  readonly missingMeetings?: readonly MissingMeeting[] | undefined;
}): string {
  return oneLine(missingText(missingMeetings), 500);
}

function section<Entry>(
  title: string,
  { total, listed }: { readonly total: number; readonly listed: readonly Entry[] },
  most: number,
  linesOf: (entry: Entry) => string[],
): string[] {
  const first = listed.slice(0, most);
  return total === 0 ? [] : [pc.bold(title), ...first.flatMap(linesOf), ...more(total - first.length, '  ')];
}

const more = (count: number, indent: string): string[] =>
  count > 0 ? [pc.dim(`${indent}and ${count.toLocaleString('en')} more`)] : [];

const meetingText = ({
  date,
  ...names
}: Pick<News['waiting']['listed'][number], 'date' | 'body' | 'organization'>): string =>
  pc.cyan(`${date ?? 'no date'} ${oneLine(bodyText(names), names.organization ? 80 : 40)}`.trim());

const itemText = ({ title, outcomes, uncertainOutcomes }: Item, most: number): string =>
  [
    oneLine(title, most),
    ...outcomes.flatMap((one) =>
      one === 'unknown' ? [] : pc.green(markedOutcome(one, uncertainOutcomes.includes(one))),
    ),
  ].join('  ');
