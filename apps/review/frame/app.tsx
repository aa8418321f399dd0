// The root component: the sign-in form, or the header and the current page.

import { useQuery } from '@tanstack/react-query';
import { type ReactNode, Suspense, useEffect } from 'react';
import { useLocation } from 'wouter';
import { UnseenFailure } from '../ui/failure.tsx';
import { ErrorBoundary, ErrorState, Loading } from '../ui/states.tsx';
import { Header } from './header.tsx';
import { rememberList } from './last-list.ts';
import { useOrganization } from './organization.ts';
import { Routes } from './routes.tsx';
import { SectionNav } from './section-nav.tsx';
import { loadSession, SessionContext } from './session.ts';
import { SignIn } from './sign-in.tsx';

export function App(): ReactNode {
  const { data: session, error, refetch } = useQuery({ queryKey: ['session'], queryFn: loadSession });
  const [path] = useLocation();
  const { organization } = useOrganization();
  // Pasting a sign-in link into an open tab changes only the fragment.
  useEffect(() => {
    const reload = (): void => void refetch();
    addEventListener('hashchange', reload);
    return () => removeEventListener('hashchange', reload);
  }, [refetch]);
  // A link opens its page at the top. After Back, the browser restores the position. wouter fires this event.
  useEffect(() => {
    const scrollUp = (): void => void (location.pathname !== path && scrollTo(0, 0));
    addEventListener('pushState', scrollUp);
    return () => removeEventListener('pushState', scrollUp);
  }, [path]);
  if (session === undefined) return <main>{error ? <ErrorState error={error} onRetry={refetch} /> : <Loading />}</main>;
  if (session === null) return <SignIn />;
  return (
    <SessionContext value={session}>
      <Header />
      <SectionNav path={path} />
      <main id="content" tabIndex={-1} onClickCapture={rememberList}>
        <ErrorBoundary key={`${path} ${organization}`}>
          <Suspense fallback={<Loading />}>
            <Routes />
          </Suspense>
        </ErrorBoundary>
      </main>
      <UnseenFailure />
    </SessionContext>
  );
}
