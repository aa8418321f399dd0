// A heat map of meetings per body and year. Its cells filter the list of meetings.
import './coverage.css';
import { type ReactNode, useState } from 'react';
import type { BodyCoverage } from '#catalogue/browse/overview.ts';
import { messages } from '../archive/messages.ts';
import type { Filters } from '../frame/filters.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { BodyLabel } from '../ui/body-label.tsx';
import { Button } from '../ui/button.tsx';
import { coverageOf, type YearColumn, yearColumns } from './coverage.ts';

/** Few enough that the list of meetings starts on the first screen of a laptop. */
const initialRows = 6;
const moreRows = 50;
const shades = 4;

interface ChartProps {
  readonly bodies: readonly BodyCoverage[];
  readonly filters: Filters<'body' | 'year'>;
}

export function CoverageChart({ bodies: counted, filters }: ChartProps): ReactNode {
  // A joint meeting counts for each of its bodies, as in the list that a cell opens.
  const bodies = counted.map((body) => ({ ...body, ...body.withJoint }));
  const t = useMessages(messages);
  const [rowCount, setRowCount] = useState(initialRows);
  const shown = bodies.filter(({ id }, index) => index < rowCount || id === filters.values.body);
  const columns = yearColumns(bodies.map(({ years }) => years));
  if (bodies.some(({ years }) => years.none)) columns.push({ year: 'none', label: t.noDate });
  const max = Math.max(shades, ...shown.map(({ years }) => Math.max(...Object.values(years))));
  return (
    <section className="card coverage" aria-labelledby="coverage-title">
      <div className="row">
        <h2 id="coverage-title">{t.coverage}</h2>
        <small className="coverage-key">
          <i data-coverage="gap" /> {t.gap}
        </small>
        <small className="coverage-key">
          <i data-coverage="sparse" /> {t.sparse}
        </small>
        {bodies.some(({ withJoint }) => withJoint) && <small className="muted">{t.joint}</small>}
        {shown.length < bodies.length && (
          <Button small onClick={() => setRowCount(rowCount + moreRows)}>
            {t.moreBodies(bodies.length - shown.length)}
          </Button>
        )}
        {rowCount > initialRows && (
          <Button small onClick={() => setRowCount(initialRows)}>
            {t.fewerBodies}
          </Button>
        )}
      </div>
      <div className="coverage-scroll">
        <table>
          <thead>
            <tr>
              <th scope="col">{t.body}</th>
              {columns.map(({ year, label }) => (
                <th key={year} scope="col">
                  <button
                    type="button"
                    aria-pressed={filters.values.year === year}
                    onClick={() => filters.set({ year: filters.values.year === year ? '' : year })}
                  >
                    {label}
                  </button>
                </th>
              ))}
              <th scope="col">{t.total}</th>
            </tr>
          </thead>
          <tbody>
            {shown.map((body) => (
              <BodyRow key={body.id} body={body} columns={columns} max={max} filters={filters} />
            ))}
          </tbody>
        </table>
      </div>
    </section>
  );
}

interface RowProps extends Pick<ChartProps, 'filters'> {
  readonly body: BodyCoverage;
  readonly columns: readonly YearColumn[];
  /** The count that gets the darkest shade. */
  readonly max: number;
}

/** Cells are not tab stops: the row and column headings set the same filters. */
function BodyRow({ body, columns, max, filters }: RowProps): ReactNode {
  const t = useMessages(messages);
  const format = useFormat();
  const coverage = coverageOf(body.years);
  const name = body.name ?? t.noBody;
  const isChosen = filters.values.body === body.id;
  const cell = ({ year, label }: YearColumn): ReactNode => {
    const count = body.years[year] ?? 0;
    // Meetings without a body form no series, so they have no gaps.
    const kind = body.name === null ? (count > 0 ? 'covered' : 'outside') : coverage(year);
    if (kind === 'outside') return null;
    const isPressed = isChosen && filters.values.year === year;
    return (
      <button
        type="button"
        tabIndex={-1}
        data-coverage={kind}
        data-shade={Math.ceil((shades * count) / max)}
        title={`${name}, ${label}${kind === 'covered' ? '' : `. ${t[kind]}`}`}
        aria-pressed={isPressed}
        onClick={() => filters.set(isPressed ? { body: '', year: '' } : { body: body.id, year })}
      >
        {count}
      </button>
    );
  };
  return (
    <tr>
      <th scope="row">
        <button
          type="button"
          className="truncate"
          title={[name, body.organization].filter(Boolean).join(', ')}
          aria-pressed={isChosen}
          onClick={() => filters.set({ body: isChosen ? '' : body.id })}
        >
          <BodyLabel body={name} organization={body.organization} />
        </button>
      </th>
      {columns.map((column) => (
        <td key={column.year}>{cell(column)}</td>
      ))}
      <td>{format.number(body.meetings)}</td>
    </tr>
  );
}
