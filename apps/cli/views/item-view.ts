// An item of a record into readable text: heading, decisions, votes, attachments, where it goes next.

import pc from 'picocolors';
import { uncertainFacts } from '#catalogue/uncertainty.ts';
import { markedOutcome } from '#exports/labels.ts';
import { moneyText } from '#exports/money.ts';
import { withCutsMarked } from '#schemas/cut-quotes.ts';
import type {
  Action,
  Attachment,
  Ballot,
  Decision,
  Item,
  MinutesRecord,
  Outcome,
  Referral,
  Vote,
} from '#schemas/record.ts';
import { oneLine, printable } from '../terminal.ts';
import { wrapped } from '../wrapping.ts';

/** Longest text that is shown whole; the record has all of it. */
const longestText = 1_500;

/** Spaces before the facts of an item, and by which a sub-item stands further in. */
const factIndent = 4;
const levelIndent = 2;

/** An item with its facts; the record tells the number of the item it belongs to. `withheld` says why it is not public. */
export function itemText(item: Item, record: MinutesRecord, withheld?: string): string {
  const indent = (item.level - 1) * levelIndent;
  const fact = (text: string): string => wrapped(text, indent + factIndent);
  const below = (text: string): string => wrapped(text, indent + factIndent + levelIndent);
  const uncertain = uncertainFacts(record);
  // A vote on several decisions follows the last of them.
  const votesOf = Map.groupBy(item.votes, ({ id }) => item.decisions.findLast(({ votes }) => votes.includes(id)));
  const voteLines = (decision?: Decision): string[] =>
    (votesOf.get(decision) ?? []).flatMap((vote) => [fact(voteText(vote)), ...ballotLines(vote.ballots).map(below)]);
  return [
    wrapped(headingText(item, record), indent),
    ...(withheld ? [fact(`${pc.magenta('withheld from the public:')} ${withheld}`)] : []),
    ...record.attendance
      .filter(({ id }) => item.participantIds?.includes(id))
      .map(({ name }) => fact(`${pc.dim('took part')} ${oneLine(name)}`)),
    ...item.decisions.flatMap((decision) => {
      const [lead = '', ...parts] = decisionLines(withCutsMarked(decision, item));
      return [
        fact(decisionText({ ...decision, text: lead }, uncertain.has(decision.id))),
        ...parts.map((part) => below(cut(printable(part)))),
        ...detailLines(decision).map(below),
        ...voteLines(decision),
      ];
    }),
    ...voteLines(),
    ...record.items
      .filter(({ votes }) => votes.some(({ appliesTo }) => appliesTo.includes(item.id)))
      .map(({ number, title }) => fact(`${pc.blue('vote')} under ${oneLine(number ?? title)}`)),
    ...item.attachments.map((attachment) => fact(`${pc.dim('attachment')} ${attachmentLine(attachment)}`)),
    ...item.referrals.map(referralText).map(fact),
    ...item.actions.map(actionText).map(fact),
    ...item.recusals.map((name) => fact(`${pc.dim('recused')} ${oneLine(name)}`)),
  ].join('\n');
}

/** `1 Site plan (ref. 123/45)` */
export function attachmentLine({ number, name, reference, public: open }: Attachment): string {
  const printed = [number, name].filter((part) => part !== null).map((part) => oneLine(part));
  const known = [reference === null ? null : `ref. ${oneLine(reference)}`, open === false ? 'closed' : null];
  const remarks = known.filter((remark) => remark !== null);
  return printed.join(' ') + (remarks.length === 0 ? '' : pc.dim(` (${remarks.join(', ')})`));
}

function headingText(item: Item, { items }: MinutesRecord): string {
  const number = item.number === null ? '–' : oneLine(item.number);
  const parent = item.level > 1 ? items.find(({ id }) => id === item.parent) : undefined;
  const pages = item.pageStart === item.pageEnd ? `p. ${item.pageStart}` : `p. ${item.pageStart}–${item.pageEnd}`;
  const marks = [
    item.public === false ? pc.magenta('closed') : null,
    item.offAgenda ? pc.magenta('added at the meeting') : null,
    item.caseNumber === null ? null : pc.dim(`case ${oneLine(item.caseNumber)}`),
    parent?.number == null ? null : pc.dim(`under ${oneLine(parent.number)}`),
    pc.dim(pages),
  ];
  return `${pc.bold(pc.cyan(number))}  ${pc.bold(oneLine(item.title, longestText))}  ${marks.filter((mark) => mark !== null).join(' ')}`;
}

const outcomeColours: Partial<Record<Outcome, (text: string) => string>> = {
  adopted: pc.green,
  'adopted-amended': pc.green,
  elected: pc.green,
  recommended: pc.green,
  rejected: pc.red,
  postponed: pc.yellow,
  referred: pc.yellow,
  returned: pc.yellow,
  withdrawn: pc.yellow,
};

/** The text before the first part, then a line for each part and for any text between or after them. */
function decisionLines({ text, parts = [] }: Decision): string[] {
  const lines: string[] = [];
  let at = 0;
  for (const part of parts) {
    const start = text.indexOf(part.text, at);
    if (start < 0) return [text];
    const before = text.slice(at, start).trim();
    const marker = /(?<!\S)(?:\(?(?:\d{1,2}|[a-z]|[ivx]{2,4})[.)]|[^\p{L}\d])$/iu.exec(before);
    lines.push(before.slice(0, marker?.index), `${marker?.[0] ?? '•'} ${part.text}`);
    at = start + part.text.length;
  }
  return [...lines, text.slice(at)].map((line) => line.trim()).filter((line, i) => i === 0 || line !== '');
}

function decisionText({ outcome, text, number }: Decision, isUncertain: boolean): string {
  const label = (outcomeColours[outcome] ?? pc.dim)(`decision: ${markedOutcome(outcome, isUncertain)}`);
  const printed = number === null ? '' : `${oneLine(number)} `;
  return `${label} ${printed}${cut(printable(text))}`.trimEnd();
}

function detailLines({ operative = [], amounts, dissent, elected = [] }: Decision): string[] {
  const line = (label: string, entries: readonly string[]): string[] =>
    entries.length === 0 ? [] : [`${pc.dim(label)} ${cut(printable(entries.join('; ')))}`];
  const withNote = (main: string, note: string | null | undefined): string => (note ? `${main} (${note})` : main);
  return [
    ...operative.flatMap(({ text }) => line('operative', [text])),
    ...line(
      'amounts',
      amounts.map(({ value, currency, kind, period, payee }) =>
        withNote(
          [moneyText(value, currency, 'en'), period && `a ${period}`, payee && `to ${payee.name}`]
            .filter(Boolean)
            .join(' '),
          kind,
        ),
      ),
    ),
    ...line(
      'dissent',
      dissent.map(({ person, group, text }) => (person ? withNote(person, group) : (group ?? text))),
    ),
    ...line(
      'elected',
      elected.map(({ name, office }) => withNote(name, office)),
    ),
  ];
}

function voteText({ counts, result, method, mover, seconder }: Vote): string {
  const tally = (['yes', 'no', 'abstain', 'absent'] as const).flatMap((option) =>
    counts[option] === null ? [] : [`${counts[option]} ${option}`],
  );
  const known = [result, method, mover && `moved by ${oneLine(mover)}`, seconder && `seconded by ${oneLine(seconder)}`];
  const remarks = known.filter((remark) => remark !== null && remark !== '');
  return `${pc.blue('vote')} ${[tally.join(', '), ...remarks].filter((part) => part !== '').join(' · ')}`;
}

function ballotLines(ballots: readonly Ballot[]): string[] {
  return [...Map.groupBy(ballots, ({ option }) => option)].map(
    ([option, cast]) => `${option}: ${pc.dim(cast.map(({ name }) => oneLine(name)).join(', '))}`,
  );
}

function referralText({ body, date }: Referral): string {
  return `${pc.dim('referred to')} ${oneLine(body)}${date === null ? '' : ` ${date}`}`;
}

function actionText({ text, responsible }: Action): string {
  const person = responsible === null ? '' : `${oneLine(responsible)}: `;
  return `${pc.dim('action')} ${person}${oneLine(text, longestText)}`;
}

function cut(text: string): string {
  return text.length <= longestText ? text : `${text.slice(0, longestText)} …`;
}
