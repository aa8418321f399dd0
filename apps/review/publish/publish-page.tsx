// The Publish page: what is public, the website, and exports.
import './publish.css';
import type { ReactNode } from 'react';
import { SiteNamesNotice } from '../check-up/site-names.tsx';
import { useMessages } from '../frame/language.tsx';
import { useOrganization } from '../frame/organization.ts';
import { useTitle } from '../frame/title.ts';
import { UnansweredNotice } from '../publication/archive-answers.tsx';
import { Builds } from './builds.tsx';
import { Documents } from './documents.tsx';
import { messages } from './messages.ts';

export function PublishPage(): ReactNode {
  const t = useMessages(messages);
  const { organization } = useOrganization();
  useTitle(t.title);
  return (
    <div className="page stack">
      <h1>{t.title}</h1>
      <UnansweredNotice />
      <SiteNamesNotice />
      {organization && <p className="notice warning">{t.allOrganizations}</p>}
      <div className="publish">
        <Documents />
        <Builds />
      </div>
    </div>
  );
}
