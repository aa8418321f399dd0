// The bodies of an organization, to rename, or to select and merge.
import { type ReactNode, useId, useState } from 'react';
import type { Proposal } from '#catalogue/links/edits/proposals.ts';
import { useMessages } from '../frame/language.tsx';
import { Button } from '../ui/button.tsx';
import { organizationMessages } from './messages.ts';

type Body = Proposal['bodies'][number];

/** What the user has changed but not yet confirmed, by the id of the body. */
export interface BodyChanges {
  readonly names: Readonly<Record<string, string>>;
  readonly mergedInto: Readonly<Record<string, string>>;
}

/** The body that it is merged into, if that is still listed. Otherwise the body itself. */
const hostOf = (body: Body, bodies: readonly Body[], { mergedInto }: BodyChanges): Body =>
  bodies.find(({ id }) => id === mergedInto[body.id]) ?? body;

/** Merged bodies get one name, which makes them one when the answer is saved. */
export function nameAfter(body: Body, bodies: readonly Body[], changes: BodyChanges): string {
  const { id, name } = hostOf(body, bodies, changes);
  return changes.names[id]?.trim() || name;
}

const meetingsOf = (bodies: readonly Body[]): number => bodies.reduce((sum, { meetings }) => sum + meetings, 0);

interface ListProps {
  readonly bodies: readonly Body[];
  readonly changes: BodyChanges;
  onChange(changes: BodyChanges): void;
}

export function BodyList({ bodies, changes, onChange }: ListProps): ReactNode {
  const t = useMessages(organizationMessages);
  const listId = useId();
  const [selected, setSelected] = useState<readonly string[]>([]);
  const [status, setStatus] = useState('');
  const partsOf = (host: Body): Body[] => bodies.filter((body) => hostOf(body, bodies, changes) === host);
  const hosts = bodies.filter((body) => hostOf(body, bodies, changes) === body);
  const unmerged = hosts.filter((host) => partsOf(host).length === 1);
  const merge = (): void => {
    const chosen = hosts.filter(({ id }) => selected.includes(id));
    const [largest] = chosen.toSorted((one, other) => meetingsOf(partsOf(other)) - meetingsOf(partsOf(one)));
    if (largest === undefined || chosen.length < 2) {
      setStatus(t.selectTwo);
      return;
    }
    const merged = chosen.flatMap(partsOf).map(({ id }) => [id, largest.id]);
    onChange({ ...changes, mergedInto: { ...changes.mergedInto, ...Object.fromEntries(merged) } });
    setSelected([]);
    setStatus(t.merged(merged.length, nameAfter(largest, bodies, changes)));
  };
  const separate = (host: Body): void => {
    const others = Object.entries(changes.mergedInto).filter(([, id]) => id !== host.id);
    onChange({ ...changes, mergedInto: Object.fromEntries(others) });
    setStatus(t.separated(partsOf(host).length));
    // The button that has the focus is about to disappear.
    document.getElementById(`${listId}${host.id}`)?.focus();
  };
  return (
    <fieldset>
      <legend>{t.bodies}</legend>
      {bodies.length > 1 && <small className="muted">{t.bodiesHelp}</small>}
      {hosts.map((host) => {
        const others = partsOf(host).filter((part) => part !== host);
        return (
          <div key={host.id} className="body-row">
            {bodies.length > 1 && (
              <input
                id={`${listId}${host.id}`}
                type="checkbox"
                aria-label={t.select(host.name)}
                checked={selected.includes(host.id)}
                onChange={({ target }) =>
                  setSelected(target.checked ? [...selected, host.id] : selected.filter((id) => id !== host.id))
                }
                // Enter would otherwise confirm the form without the merge.
                onKeyDown={(event) => {
                  if (event.key !== 'Enter') return;
                  event.preventDefault();
                  merge();
                }}
              />
            )}
            <div className="field">
              <input
                aria-label={t.nameOf(host.name)}
                value={changes.names[host.id] ?? host.name}
                maxLength={200}
                onChange={({ target }) =>
                  onChange({ ...changes, names: { ...changes.names, [host.id]: target.value } })
                }
              />
              <small className="muted">{t.files(meetingsOf(partsOf(host)), host.examples.join(', '))}</small>
              {others.length > 0 && <small>{t.includes(others.map(({ name }) => name).join(', '))}</small>}
            </div>
            {others.length > 0 && (
              <Button small aria-label={t.separateBody(host.name)} onClick={() => separate(host)}>
                {t.separate}
              </Button>
            )}
          </div>
        );
      })}
      {bodies.length > 1 && (
        <div className="row merge-bodies">
          <Button small onClick={merge}>
            {t.merge}
          </Button>
          {unmerged.length > 1 && unmerged.length < hosts.length && (
            <Button small onClick={() => setSelected(unmerged.map(({ id }) => id))}>
              {t.selectRest}
            </Button>
          )}
          <small role="status">{status}</small>
        </div>
      )}
    </fieldset>
  );
}
