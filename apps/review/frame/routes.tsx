// The pages of the app. apps/server/routes/review-app.ts serves the same paths.

import type { ReactNode } from 'react';
import { Link, Route, Switch } from 'wouter';
import { DocumentsPage } from '../archive/documents-page.tsx';
import { CasePage } from '../cases/case-page.tsx';
import { OpenMattersPage } from '../cases/open-matters-page.tsx';
import { CheckUpPage } from '../check-up/check-up-page.tsx';
import { DecisionsPage } from '../decisions/decisions-page.tsx';
import { DocumentPage } from '../document/document-page.tsx';
import { AddPage } from '../manage/add-page.tsx';
import { StartPage } from '../meetings/start-page.tsx';
import { SummaryPage } from '../meetings/summary-page.tsx';
import { FollowedPage, SearchTimelinePage } from '../news/followed.tsx';
import { NamePage } from '../organization/name-page.tsx';
import { AgreementPage } from '../people/agreement-page.tsx';
import { PeopleList } from '../people/people-list.tsx';
import { PersonPage } from '../people/person-page.tsx';
import { PublishPage } from '../publish/publish-page.tsx';
import { ComparePage } from '../search/compare-page.tsx';
import { SearchPage } from '../search/search-page.tsx';
import { SettingsPage } from '../settings/settings-page.tsx';
import { SortPage } from '../sorting/sort-page.tsx';
import { LargestPage } from '../spending/largest/largest-page.tsx';
import { SpendingPage } from '../spending/spending-page.tsx';
import { SqlPage } from '../sql/sql-page.tsx';
import { TeachPage } from '../teach/page.tsx';
import { EmptyState } from '../ui/states.tsx';
import { useMessages } from './language.tsx';
import { messages } from './messages.ts';

export function Routes(): ReactNode {
  const t = useMessages(messages);
  return (
    <Switch>
      <Route path="/" component={StartPage} />
      <Route path="/meetings/:id" component={SummaryPage} />
      <Route path="/search" component={SearchPage} />
      <Route path="/compare" component={ComparePage} />
      <Route path="/people" component={PeopleList} />
      <Route path="/people/votes" component={AgreementPage} />
      <Route path="/decisions" component={DecisionsPage} />
      <Route path="/sql" component={SqlPage} />
      <Route path="/person" component={PersonPage} />
      <Route path="/case" component={CasePage} />
      <Route path="/followed" component={FollowedPage} />
      <Route path="/followed/:id" component={SearchTimelinePage} />
      <Route path="/open-matters" component={OpenMattersPage} />
      <Route path="/spending" component={SpendingPage} />
      <Route path="/spending/largest" component={LargestPage} />
      <Route path="/manage" component={AddPage} />
      <Route path="/manage/sort" component={SortPage} />
      <Route path="/manage/name" component={NamePage} />
      <Route path="/documents" component={DocumentsPage} />
      <Route path="/check-up" component={CheckUpPage} />
      <Route path="/teach" component={TeachPage} />
      <Route path="/publish" component={PublishPage} />
      <Route path="/settings" component={SettingsPage} />
      <Route path="/documents/:id" component={DocumentPage} />
      <Route>
        <EmptyState title={t.notFound}>
          <Link href="/">{t.toArchive}</Link>
        </EmptyState>
      </Route>
    </Switch>
  );
}
