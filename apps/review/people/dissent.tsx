// The recorded dissent of a person or their party, newest first.
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import type { PersonDetails } from '#catalogue/browse/person.ts';
import { Operative } from '../cases/operative.tsx';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { links } from '../frame/links.ts';
import { OutcomeBadge } from '../ui/term.tsx';
import { messages } from './messages.ts';

export function Dissent({ dissent }: PersonDetails): ReactNode {
  const t = useMessages(messages);
  const format = useFormat();
  return (
    <section className="card">
      <h2>{t.dissent}</h2>
      <table className="table">
        <tbody>
          {dissent
            .toReversed()
            .map(({ id, document, fact, date, title, text, outcome, uncertain, operative, party }) => (
              <tr key={id}>
                <td className="nowrap">{format.date(date)}</td>
                <td className="person-motion text-cell">
                  <Link href={links.meeting(document, fact)} data-row>
                    {title}
                  </Link>{' '}
                  {party && <small className="muted">{t.asParty}</small>}
                  <Operative text={operative} />
                  <p className="muted">{text}</p>
                </td>
                <td>
                  <OutcomeBadge outcome={outcome} uncertain={uncertain} />
                </td>
              </tr>
            ))}
        </tbody>
      </table>
    </section>
  );
}
