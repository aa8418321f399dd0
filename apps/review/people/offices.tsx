// The offices of a person, newest first.
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import type { PersonDetails } from '#catalogue/browse/person.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { links } from '../frame/links.ts';
import { Badge } from '../ui/badge.tsx';
import { useTerm } from '../ui/term.tsx';
import { EndButton } from './editing.tsx';
import { messages } from './messages.ts';

export function Offices({ offices, body: ownBody }: PersonDetails): ReactNode {
  const t = useMessages(messages);
  const term = useTerm();
  const format = useFormat();
  return (
    <section className="card">
      <h2>{t.offices}</h2>
      <table className="table">
        <tbody>
          {offices.toReversed().map((held) => {
            const { office, role, basis, body, firstDate, lastDate, meetings, document, item, confirmed, edited } =
              held;
            const label = office ?? (role ? term('role', role) : t.noOffice);
            const source = edited ? t.edited : basis === 'election' ? t.elected : t.listed(meetings);
            return (
              <tr key={[held.person, held.key, firstDate].join()}>
                <td>
                  <Link href={item ? links.meeting(item) : links.meeting(document)}>{label}</Link>{' '}
                  {!confirmed && <Badge tone="warning">{t.unconfirmed}</Badge>}
                  <p>{[...new Set([firstDate, lastDate])].map(format.date).join(' – ')}</p>
                  <p className="muted">
                    <small>{[source, body !== ownBody && body].filter(Boolean).join(' · ')}</small>
                  </p>
                </td>
                <td>{body && <EndButton held={held} label={label} />}</td>
              </tr>
            );
          })}
        </tbody>
      </table>
    </section>
  );
}
