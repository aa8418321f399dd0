// The bodies at a web address, with their years and counts, to choose from.
import type { ReactNode } from 'react';
import type { FoundBody } from '#schemas/web.ts';
import { useMessages } from '../frame/language.tsx';
import { Button } from '../ui/button.tsx';
import { messages } from './messages.ts';

export interface Choice {
  /** Not the chosen ones, so that a body which is formed later is taken too. */
  readonly excludeBodies: readonly string[];
  readonly from?: string | undefined;
}

const yearsFrom = ({ years }: FoundBody, from = ''): FoundBody['years'] =>
  years.filter(({ year }) => year === null || year >= Number(from));

export const countChosen = (bodies: readonly FoundBody[], { excludeBodies, from }: Choice): number =>
  bodies
    .flatMap((body) => (excludeBodies.includes(body.name) ? [] : yearsFrom(body, from)))
    .reduce((sum, { count }) => sum + count, 0);

interface Props {
  readonly bodies: readonly FoundBody[];
  readonly choice: Choice;
  onChange(choice: Choice): void;
}

export function BodyChoice({ bodies, choice, onChange }: Props): ReactNode {
  const t = useMessages(messages);
  const { excludeBodies, from = '' } = choice;
  const years = [...new Set(bodies.flatMap((body) => body.years.flatMap(({ year }) => year ?? [])))].sort().reverse();
  const exclude = (names: readonly string[]): void => onChange({ ...choice, excludeBodies: names });
  const toggle = (name: string): void =>
    exclude(excludeBodies.includes(name) ? excludeBodies.filter((each) => each !== name) : [...excludeBodies, name]);
  return (
    <fieldset className="source-bodies">
      <legend>{t.bodies}</legend>
      {bodies.map((body) => (
        <label key={body.name} className="check">
          <input type="checkbox" checked={!excludeBodies.includes(body.name)} onChange={() => toggle(body.name)} />
          <span>
            {body.name || t.noBody}{' '}
            <small className="muted">
              {yearsFrom(body, from)
                .map(({ year, count }) => `${year ?? t.noDate}\u00a0(${count})`)
                .join(', ')}
            </small>
          </span>
        </label>
      ))}
      <small className="muted">{t.newBodies}</small>
      <div className="row">
        {bodies.length > 1 && (
          <Button small onClick={() => exclude(excludeBodies.length > 0 ? [] : bodies.map(({ name }) => name))}>
            {excludeBodies.length > 0 ? t.all : t.none}
          </Button>
        )}
        {years.length > 1 && (
          <label className="row">
            {t.from}
            <select value={from} onChange={({ target }) => onChange({ ...choice, from: target.value || undefined })}>
              <option value="">{t.allYears}</option>
              {years.map((year) => (
                <option key={year}>{year}</option>
              ))}
            </select>
          </label>
        )}
      </div>
    </fieldset>
  );
}
