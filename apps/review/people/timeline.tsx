// The bodies and confirmed offices of a person, as bars on one axis of years.
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import type { PersonDetails } from '#catalogue/browse/person.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { links } from '../frame/links.ts';
import { useTerm } from '../ui/term.tsx';
import { messages } from './messages.ts';

interface Period {
  readonly firstDate: string | null;
  readonly lastDate: string | null;
}

/** From the start of the first year to the start of the year `end`. */
interface Axis {
  readonly start: number;
  readonly end: number;
}

/** More would overlap. */
const maxYearLabels = 10;

export function Timeline({ id, timeline }: PersonDetails): ReactNode {
  const t = useMessages(messages);
  const term = useTerm();
  const format = useFormat();
  const held = timeline.flatMap(({ offices }) => offices);
  const years = [...timeline, ...held].flatMap(({ firstDate, lastDate }) =>
    [firstDate, lastDate].flatMap((date) => (date ? Number(date.slice(0, 4)) : [])),
  );
  if (years.length === 0 && timeline.length < 2) return null;
  const axis = { start: Math.min(...years), end: Math.max(...years) + 1 };
  return (
    <section className="card">
      <div className="row spread">
        <h2>{t.timeline}</h2>
        {timeline.length > 1 && <small className="muted">{t.timelineHelp}</small>}
      </div>
      <table className="table person-timeline">
        <thead>
          <tr>
            <th>{t.body}</th>
            <th>{t.period}</th>
            <th className="numeric">{t.meetings}</th>
            <td className="person-track" aria-hidden>
              {years.length > 0 && <Years {...axis} />}
            </td>
          </tr>
        </thead>
        {timeline.map((seat) => (
          <tbody key={seat.id}>
            <tr>
              <th scope="row">
                <Link href={links.person(seat.id)} aria-current={seat.id === id ? 'page' : undefined} data-row>
                  {seat.body || t.unknownBody}
                </Link>{' '}
                <small className="muted">{seat.member ? t.member : t.notMember}</small>
              </th>
              <Periods periods={seat.member ? seat.terms : [seat]} />
              <td className="numeric">
                {seat.meetingCount > 0 ? format.number(seat.meetingCount) : t.unknownAttendance}
              </td>
              <Bars axis={axis} kind={seat.member ? 'member' : 'visitor'} periods={seat.member ? seat.terms : [seat]} />
            </tr>
            {Array.from(
              Map.groupBy(seat.offices, ({ office, role }) => office ?? (role ? term('role', role) : t.noOffice)),
              ([label, terms]) => (
                <tr key={label} className="person-office">
                  <th scope="row">{label}</th>
                  <Periods periods={terms} />
                  <td />
                  <Bars axis={axis} kind="office" periods={terms} />
                </tr>
              ),
            )}
          </tbody>
        ))}
      </table>
    </section>
  );
}

function Periods({ periods }: { readonly periods: readonly Period[] }): ReactNode {
  const format = useFormat();
  return (
    <td className="nowrap">
      {periods.map(({ firstDate, lastDate }) => (
        <div key={firstDate}>{[...new Set([firstDate, lastDate])].map(format.date).join(' – ')}</div>
      ))}
    </td>
  );
}

function Years(axis: Axis): ReactNode {
  const step = Math.ceil((axis.end - axis.start) / maxYearLabels);
  const years = Array.from({ length: Math.ceil((axis.end - axis.start) / step) }, (_, at) => axis.start + at * step);
  return years.map((year) => (
    <small key={year} style={{ left: `${percentAt(axis, firstDayOf(year))}%` }}>
      {year}
    </small>
  ));
}

interface BarsProps {
  readonly axis: Axis;
  readonly kind: 'member' | 'visitor' | 'office';
  readonly periods: readonly Period[];
}

/** The bars repeat the dates of their row, so a screen reader skips them. */
function Bars({ axis, kind, periods }: BarsProps): ReactNode {
  return (
    <td className="person-track" aria-hidden>
      {periods.map(({ firstDate, lastDate }) => {
        if (firstDate === null || lastDate === null) return null;
        const [from, to] = [percentAt(axis, Date.parse(firstDate)), percentAt(axis, Date.parse(lastDate))];
        return <span key={firstDate} className={kind} style={{ left: `${from}%`, width: `${to - from}%` }} />;
      })}
    </td>
  );
}

const firstDayOf = (year: number): number => Date.UTC(year, 0);

const percentAt = ({ start, end }: Axis, time: number): number =>
  (100 * (time - firstDayOf(start))) / (firstDayOf(end) - firstDayOf(start));
