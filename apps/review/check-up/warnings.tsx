// The part of the check-up that leads to the meetings with a warning of lost text or about privacy.
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import type { WarningList } from '#catalogue/browse/warnings.ts';
import { issueTitles } from '../document/messages/issues.ts';
import { useCatalogue } from '../frame/catalogue.ts';
import { counted } from '../frame/counted.ts';
import { useFormat } from '../frame/format.ts';
import { defineMessages, useMessages } from '../frame/language.tsx';
import { links } from '../frame/links.ts';

const warningMessages = defineMessages({
  en: { heading: 'Warnings of lost or hidden text', documents: (n: number) => counted(n, 'document', 'documents') },
  da: { heading: 'Advarsler om tabt eller skjult tekst', documents: (n) => counted(n, 'dokument', 'dokumenter') },
});

export function Warnings(): ReactNode {
  const t = useMessages(warningMessages);
  const titles = useMessages(issueTitles);
  const format = useFormat();
  const { warnings = [] } = useCatalogue<WarningList>('/v1/warnings').data ?? {};
  if (warnings.length === 0) return null;
  return (
    <>
      <h2>{t.heading}</h2>
      <div className="card stack warned-meetings">
        {warnings.map(({ code, documents }) => (
          <details key={code}>
            <summary>
              {titles[code]} <span className="muted">· {t.documents(documents.length)}</span>
            </summary>
            <ul className="plain-list row">
              {documents.map(({ id, name, date, position }) => (
                <li key={id}>
                  <Link href={links.document(id, `/issues/${position - 1}`)}>{format.meeting(name, date)}</Link>
                </li>
              ))}
            </ul>
          </details>
        ))}
      </div>
    </>
  );
}
