// Says what a cited answer lacks and what it covers, in the same words for the command line and the app.

import type { CitedAnswer } from '#schemas/assist/answer.ts';
import { missingList } from '#schemas/missing-meeting.ts';
import { bodyText } from '#schemas/organization.ts';
import { moneyText } from './money.ts';

const wording = {
  en: {
    rounds: 'The model did not reach an answer in five rounds. Ask a narrower question.',
    budget: 'The budget was spent before the model had answered.',
    nothing: 'No answer was found in the minutes. That does not mean that it did not happen.',
    partly: 'The answer may be incomplete. What was not found may still have happened.',
    leftOut: (count: number) => `Statements left out because the minutes do not support them: ${count}.`,
    spending:
      'Totals of spending can include unchecked sums, which may be wrong. See how much is confirmed before you quote one.',
    lacksWithheld: 'This leaves out the text that is withheld from the model.',
    gap: (text: string) => `The model notes, unchecked: ${text}`,
    covers: (bodies: string) => `Covers ${bodies || 'no meetings'}.`,
    meetings: (count: number) => (count === 1 ? '1 meeting' : `${count} meetings`),
    moreBodies: (count: number) => `${count} more`,
    noBody: 'no body',
    to: 'to',
    missingMeetings: 'Meetings that seem to be missing',
    unreadDocuments: 'Documents not fully read',
    withheldMeetings: 'Meetings withheld',
    withheldItems: 'Items withheld',
  },
  da: {
    rounds: 'Modellen nåede ikke frem til et svar på fem runder. Stil et snævrere spørgsmål.',
    budget: 'Budgettet blev brugt op, før modellen havde svaret.',
    nothing: 'Der blev ikke fundet et svar i referaterne. Det betyder ikke, at det ikke er sket.',
    partly: 'Svaret kan være ufuldstændigt. Det, der ikke blev fundet, kan godt være sket.',
    leftOut: (count: number) => `Udsagn, der er udeladt, fordi referaterne ikke underbygger dem: ${count}.`,
    spending:
      'Samlede udgifter kan indeholde ukontrollerede beløb, som kan være forkerte. Se, hvor meget der er bekræftet, før du citerer dem.',
    lacksWithheld: 'Den tekst, der holdes tilbage for modellen, er ikke talt med.',
    gap: (text: string) => `Modellen bemærker, uden kontrol: ${text}`,
    covers: (bodies: string) => `Dækker ${bodies || 'ingen møder'}.`,
    meetings: (count: number) => (count === 1 ? '1 møde' : `${count} møder`),
    moreBodies: (count: number) => `${count} andre`,
    noBody: 'uden organ',
    to: 'til',
    missingMeetings: 'Møder, der ser ud til at mangle',
    unreadDocuments: 'Dokumenter, der ikke er læst helt',
    withheldMeetings: 'Tilbageholdte møder',
    withheldItems: 'Tilbageholdte punkter',
  },
} as const;

const maxBodies = 5;

/** Stands beside a statement that `lacksWithheld`. */
export const withheldNote = (language: 'en' | 'da'): string => wording[language].lacksWithheld;

export const gapNotes = ({ gaps }: CitedAnswer, language: 'en' | 'da'): string[] => gaps.map(wording[language].gap);

/** A cell of a query's result. A year or a number of an item has too few digits to be grouped. */
export function cellText(cell: string | number | null, locale: string): string {
  if (typeof cell !== 'number') return cell ?? '';
  return Math.abs(cell) < 10_000 && Number.isInteger(cell) ? String(cell) : moneyText(cell, null, locale);
}

export function answerNotes(
  { statements, leftOut, complete, stop, coverage }: CitedAnswer,
  language: 'en' | 'da',
  dateText: (date: string) => string = String,
): string[] {
  const t = wording[language];
  const bodies = coverage.bodies.slice(0, maxBodies).map(({ name, organization, from, to, meetings }) => {
    const period = [...new Set([from, to])].flatMap((date) => (date ? dateText(date) : [])).join(` ${t.to} `);
    return `${bodyText({ body: name ?? t.noBody, organization })} (${[t.meetings(meetings), period].filter(Boolean).join(', ')})`;
  });
  const more = coverage.bodies.length - maxBodies;
  // Nothing shows that no meeting is missing, so that count is never stated as 0.
  const lacking = (['missingMeetings', 'withheldMeetings', 'withheldItems', 'unreadDocuments'] as const).filter(
    (name) => name === 'withheldMeetings' || coverage[name] > 0,
  );
  const known = coverage.knownMissing ? ` (${missingList(coverage.knownMissing, language)})` : '';
  const cited = statements.flatMap(({ citations }) => citations);
  return [
    ...(complete ? [] : [t[stop ?? (statements.length === 0 ? 'nothing' : 'partly')]]),
    ...(leftOut > 0 ? [t.leftOut(leftOut)] : []),
    ...(cited.some((each) => each.type === 'query' && each.tool === 'spending') ? [t.spending] : []),
    t.covers([...bodies, ...(more > 0 ? [t.moreBodies(more)] : [])].join('; ')),
    lacking.map((name) => `${t[name]}: ${coverage[name]}${name === 'missingMeetings' ? known : ''}.`).join(' '),
  ];
}
