// The thread of a case into text for people.

import pc from 'picocolors';
import type { CaseStep } from '#catalogue/browse/cases.ts';
import type { OpenMatter } from '#catalogue/browse/open-matters.ts';
import type { CaseThread, Step, StepAmount, Way } from '#catalogue/case-thread.ts';
import { markedOutcome } from '#exports/labels.ts';
import { moneyText } from '#exports/money.ts';
import { counted, oneLine, printable } from '../terminal.ts';
import { wrapped } from '../wrapping.ts';
import { shownDigits } from './report-view.ts';

/** Characters of a decision that are shown; `minutebook show` has all of it. */
const longestDecision = 600;

export function threadText({ number, title, steps }: CaseThread): string {
  const head = `${pc.bold(number === null ? 'A case without a number' : oneLine(number))}  ${oneLine(title)}  ${pc.dim(counted(steps.length, 'step'))}`;
  return [head, ...steps.map(stepText)].join('\n\n');
}

export function openMattersText(matters: readonly OpenMatter[]): string {
  const texts = matters.map((matter) => {
    const { item, page, caseNumber, laterMeetings, unconfirmed, likeliest } = matter;
    const facts = [
      `${shortId(item)}${page === null ? '' : ` p. ${page}`}`,
      ...(caseNumber === null ? [] : [`case ${oneLine(caseNumber)}`]),
      `${counted(laterMeetings, 'meeting')} of the body since`,
    ];
    const later = likeliest && `${likeliest.date} ${oneLine(likeliest.title)} (${shortId(likeliest.item)})`;
    return [
      ...headLines(matter),
      ...decisionLines(matter),
      ...(unconfirmed ? [`    ${pc.yellow('unconfirmed: the outcome may be misread')}`] : []),
      `    ${pc.yellow('no later mention found')}`,
      ...(later ? [wrapped(`${pc.yellow('may have come back; likeliest later item')} ${later}`, 4)] : []),
      `  ${pc.dim(facts.join(' · '))}`,
    ].join('\n');
  });
  return texts.join('\n\n') || 'No postponed or referred matter is still pending.';
}

const shortId = (item: string): string => item.slice(0, shownDigits) + item.slice(item.indexOf('.'));

function headLines(step: Step | CaseStep | OpenMatter): string[] {
  const body = [step.body, step.organization].filter((part) => part !== null).map((part) => oneLine(part));
  const where = [step.date ?? 'no date', body.join(', '), step.number === null ? '' : `item ${oneLine(step.number)}`];
  return [
    `${pc.cyan(where.filter((part) => part !== '').join(' · '))}${step.closed ? ` ${pc.magenta('closed')}` : ''}`,
    wrapped(pc.bold(oneLine(step.title, longestDecision)), 2),
  ];
}

function decisionLines(
  { outcome, text, operative }: Pick<OpenMatter, 'outcome' | 'text' | 'operative'>,
  isUncertain = false,
): string[] {
  const points = operative?.split('\n') ?? [];
  return [
    wrapped(`${pc.green(markedOutcome(outcome, isUncertain))} ${cut(printable(text))}`, 4),
    ...points.map((point) => wrapped(`→ ${cut(printable(point))}`, 6)),
  ];
}

function amountText({ value, currency, kind, counted: isCounted }: StepAmount): string {
  const note = kind === 'expenditure' && !isCounted ? 'expenditure, not counted in sums' : (kind ?? '');
  return `      ${moneyText(value, oneLine(currency ?? '(unknown currency)'), 'en')} ${pc.dim(note)}`.trimEnd();
}

/** Also takes a step of a followed search, which needs no reason. */
export function stepText(step: Step | CaseStep): string {
  const reason = 'reason' in step ? ` · linked: ${oneLine(step.reason)}` : '';
  const lines = [
    ...headLines(step),
    ...step.decisions.flatMap((decision) => [
      ...decisionLines(decision, decision.uncertain),
      ...decision.amounts.map(amountText),
    ]),
    ...('ways' in step ? step.ways : step.references).map((way) => wrapped(wayText(way), 4)),
    ...(step.next ? [`    ${pc.dim('taken up again')} ${oneLine(step.next.body ?? '')} ${step.next.date}`] : []),
    ...(step.open ? [`    ${pc.yellow('no later mention found')}`] : []),
    ...(step.settled ? [`    ${pc.dim('marked as settled')}`] : []),
    `  ${pc.dim(`${step.item.slice(0, shownDigits)} p. ${step.page}${reason}`)}`,
  ];
  return lines.join('\n');
}

function wayText({ kind, body, date, item, reason }: CaseStep['references'][number] & Partial<Way>): string {
  const what = kind === 'referral' ? 'referred to' : 'previously handled by';
  const link = item === null ? pc.dim(`(${oneLine(reason ?? 'not linked')})`) : pc.dim('→ in this thread');
  return `${pc.dim(what)} ${oneLine(body ?? 'the same body')}${date === null ? '' : ` ${date}`} ${link}`;
}

function cut(text: string): string {
  return text.length <= longestDecision ? text : `${text.slice(0, longestDecision)} …`;
}
