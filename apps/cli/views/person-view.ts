// What is known of a person of a body into text for people.
import pc from 'picocolors';
import type { NamedPeople, PersonAccount } from '#catalogue/person-account.ts';
import { counted, oneLine } from '../terminal.ts';
import { wrapped } from '../wrapping.ts';
import { shownDigits } from './report-view.ts';
import { barText } from './table-view.ts';

const barWidth = 20;

/** Ballots and unlinked entries that are shown; --json has all. */
const mostLines = 20;

export function peopleText({ people, unlinked }: NamedPeople): string {
  const parts = people.map(personText);
  if (unlinked.length > 0) parts.push(unlinkedText(unlinked));
  return parts.join('\n\n\n');
}

function personText(person: PersonAccount): string {
  const { name, parties, body, organization, names, elsewhere } = person;
  const spellings = names.slice(1).map((spelling) => oneLine(spelling));
  const party = parties.map((one) => oneLine(one)).join(', ');
  const span = person.firstDate === null ? '' : `${person.firstDate} to ${person.lastDate}`;
  const links = person.links.map(({ reason, count }) => `${reason} (${count})`).join(', ');
  const facts = [
    [body || 'body unknown', organization]
      .filter((part) => part !== null)
      .map((part) => oneLine(part))
      .join(', '),
    span,
  ];
  return [
    `${pc.bold(oneLine(name))}${party === '' ? '' : ` (${party})`}  ${facts.filter((part) => part !== '').join(' · ')}`,
    ambiguityText(person),
    person.confirmed || person.ambiguous
      ? ''
      : wrapped(`${pc.yellow('unconfirmed')} the name rests on one weak reading`, 2),
    spellings.length === 0 ? '' : wrapped(`${pc.dim('also spelled')} ${spellings.join(', ')}`, 2),
    elsewhere.length === 0 ? '' : wrapped(`${pc.dim('also in')} ${elsewhere.map((id) => oneLine(id)).join(', ')}`, 2),
    links === '' || person.ambiguous ? '' : wrapped(`${pc.dim('linked by')} ${links}`, 2),
    attendanceText(person),
    officesText(person),
    ballotsText(person),
    dissentText(person),
  ]
    .filter((part) => part !== '')
    .join('\n');
}

function ambiguityText({ ambiguous, candidates }: PersonAccount): string {
  if (!ambiguous) return '';
  const who = candidates.map(({ name }) => oneLine(name)).join(' or ') || 'more than one person';
  return wrapped(`${pc.yellow('ambiguous')} may be ${who}; \`minutebook people merge\` or \`rename\` settles it`, 2);
}

function officesText({ offices, body: own }: PersonAccount): string {
  const lines = offices.map(({ office, role, basis, body, firstDate, lastDate, meetings, confirmed, edited }) => {
    const period = firstDate === lastDate ? (firstDate ?? 'no date') : `${firstDate} to ${lastDate}`;
    const read = basis === 'election' ? 'elected' : `listed at ${counted(meetings, 'meeting')}`;
    const source = pc.dim(`(${edited ? 'set by a user' : read})`) + (confirmed ? '' : pc.yellow(' unconfirmed'));
    const where = body === null || body === own ? '' : `, ${oneLine(body)}`;
    return `    ${period.padEnd(24)}  ${oneLine(office ?? role ?? 'office not stated')}${where} ${source}`;
  });
  return lines.length === 0 ? '' : [`  ${pc.dim('offices')}`, ...lines].join('\n');
}

function dissentText({ dissent }: PersonAccount): string {
  if (dissent.length === 0) return '';
  const lines = dissent
    .slice(0, mostLines)
    .flatMap(({ date, title, text, party }) => [
      `    ${date ?? 'no date   '}  ${oneLine(title, 70)}${party === null ? '' : pc.dim(` (party: ${oneLine(party)})`)}`,
      wrapped(pc.dim(oneLine(text, 300)), 6),
    ]);
  const more = dissent.length - mostLines;
  return [
    `  ${pc.dim('dissent')}`,
    ...lines,
    ...(more > 0 ? [pc.dim(`    and ${more} more; --json shows all`)] : []),
  ].join('\n');
}

function attendanceText({ attendance, links }: PersonAccount): string {
  if (attendance.length === 0) return links.length === 0 ? `  ${pc.dim('there')} unknown` : '';
  const lines = attendance.map(({ year, meetings, present, doubtful, unknown }) => {
    const label = `    ${(year ?? 'no date').padEnd(8)}`;
    const apart =
      (doubtful > 0 ? pc.yellow(`  ${doubtful} doubtful, not counted`) : '') +
      (unknown > 0 ? pc.dim(`  ${unknown} unknown`) : '');
    if (meetings === 0) return label + apart;
    const bar = barText(present, meetings, barWidth).padEnd(barWidth);
    return `${label}${`${present} of ${meetings}`.padStart(10)}  ${pc.green(bar)} ${Math.round((100 * present) / meetings)} %${apart}`;
  });
  return [`  ${pc.dim('there')}`, ...lines].join('\n');
}

function ballotsText({ ballots }: PersonAccount): string {
  if (ballots.length === 0) return '';
  const sum = [...Map.groupBy(ballots, ({ option }) => option)].map(([option, cast]) => `${cast.length} ${option}`);
  const lines = ballots.slice(0, mostLines).map(({ date, option, basis, title, motion }) => {
    const how = basis === 'explicit' ? option : `${option} (${basis === 'party' ? basis : 'inferred'})`;
    return `    ${date ?? 'no date   '}  ${how.padEnd(15)} ${oneLine(motion ?? title, 70)}`;
  });
  const more = ballots.length - lines.length;
  return [
    `  ${pc.dim('votes')} ${sum.join(', ')}`,
    ...lines,
    ...(more > 0 ? [pc.dim(`    and ${counted(more, 'more vote')}; --json shows all`)] : []),
  ].join('\n');
}

function unlinkedText(unlinked: NamedPeople['unlinked']): string {
  const lines = unlinked
    .slice(0, mostLines)
    .map(
      ({ name, document, date, body, reason }) =>
        `  ${oneLine(name)} · ${oneLine(body ?? 'body not printed')} ${date ?? ''} · ${document.slice(0, shownDigits)} ${pc.dim(`(${reason ?? 'the body is not printed'})`)}`,
    );
  const more = unlinked.length - lines.length;
  return [
    pc.bold('Attendance entries in which this name is ambiguous:'),
    ...lines,
    ...(more > 0 ? [pc.dim(`  and ${more} more`)] : []),
  ].join('\n');
}
