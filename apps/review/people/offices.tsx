// The offices of a person, newest first.
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import type { PersonDetails } from '../../../catalogue/browse/people.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { links } from '../frame/links.ts';
import { useTerm } from '../ui/term.tsx';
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
          {offices.toReversed().map(({ office, role, basis, body, firstDate, lastDate, meetings, document, item }) => (
            <tr key={[document, item, office, role].join()}>
              <td>
                <Link href={item ? links.item(item) : links.document(document)}>
                  {office ?? (role ? term('role', role) : t.noOffice)}
                </Link>
                <p className="muted">
                  <small>
                    {[basis === 'election' ? t.elected : t.listed(meetings), body !== ownBody && body]
                      .filter(Boolean)
                      .join(' · ')}
                  </small>
                </p>
              </td>
              <td className="numeric nowrap">{[...new Set([firstDate, lastDate])].map(format.date).join(' – ')}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}
