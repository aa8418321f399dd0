// The pages of the app. apps/server/routes/review-app.ts serves the same paths.
import type { ReactNode } from 'react';
import { Link, Route, Switch } from 'wouter';
import { EmptyState } from '../ui/states.tsx';
import { useMessages } from './language.tsx';
import { messages } from './messages.ts';

export function Routes(): ReactNode {
  const t = useMessages(messages);
  return (
    <Switch>
      <Route>
        <EmptyState title={t.notFound}>
          <Link href="/">{t.toArchive}</Link>
        </EmptyState>
      </Route>
    </Switch>
  );
}
