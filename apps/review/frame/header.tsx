// The bar at the top of every page.

import { useIsFetching, useMutation } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { Link, useLocation } from 'wouter';
import { SearchBox } from '../search/search-box.tsx';
import { Badge } from '../ui/badge.tsx';
import { Button } from '../ui/button.tsx';
import { messages as stateMessages } from '../ui/messages.ts';
import { request } from './api.ts';
import { CatalogueMonitor } from './catalogue-monitor.tsx';
import { danishHelp, helpAddress } from './help-pages.ts';
import { useLanguage, useMessages } from './language.tsx';
import { messages } from './messages.ts';
import { OrganizationSwitch } from './organization-switch.tsx';
import { hasPage, sectionsFor } from './sections.ts';
import { useSession } from './session.ts';

export function Header(): ReactNode {
  const t = useMessages(messages);
  const { loading } = useMessages(stateMessages);
  const session = useSession();
  const { language } = useLanguage();
  const { author, scopes, isLocal } = session;
  const [location] = useLocation();
  const canReview = scopes.includes('review');
  // A list keeps its old rows while those of another filter load. Refreshes in the background show nothing.
  const isLoading = useIsFetching({ predicate: ({ state }) => state.data === undefined }) > 0;
  const leaving = useMutation({ mutationFn: signOut, meta: { failure: t.stillSignedIn } });
  return (
    <header className="app-header">
      <a className="skip-link" href="#content">
        {t.skip}
      </a>
      <span className="brand">minutebook</span>
      <nav aria-label={t.navigation}>
        {sectionsFor(session).map((section) => (
          <Link
            key={section.name}
            href={section.pages[0]?.href ?? '/'}
            aria-current={hasPage(section, location) || section.others?.test(location) ? 'page' : undefined}
          >
            {t.tabs[section.name]}
          </Link>
        ))}
      </nav>
      <SearchBox />
      <OrganizationSwitch />
      {isLoading && <span className="spinner" role="img" aria-label={loading} />}
      <CatalogueMonitor />
      {!canReview && !scopes.includes('write') && <Badge>{scopes.includes('read') ? t.readOnly : t.publicView}</Badge>}
      <span className="muted truncate author">{author}</span>
      <a
        className="button quiet"
        href={language === 'da' ? danishHelp : helpAddress(location)}
        hrefLang={language}
        target="_blank"
        rel="noopener"
      >
        {t.help}
      </a>
      <LanguageSwitch />
      {!isLocal && (
        <Button variant="quiet" onClick={() => leaving.mutate()}>
          {t.signOut}
        </Button>
      )}
    </header>
  );
}

export function LanguageSwitch(): ReactNode {
  const { language, setLanguage } = useLanguage();
  const other = language === 'en' ? 'da' : 'en';
  return (
    <Button variant="quiet" lang={other} onClick={() => setLanguage(other)}>
      {other === 'da' ? 'Dansk' : 'English'}
    </Button>
  );
}

/** Loading the page again clears everything that the session had in memory. */
async function signOut(): Promise<void> {
  // Answers to questions quote the minutes.
  sessionStorage.clear();
  await request('/v1/session', { method: 'DELETE' });
  location.assign('/');
}
