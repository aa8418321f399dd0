// Says on the Publish page that an open question about names affects the website.
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import { useMessages } from '../frame/language.tsx';
import { useOpenQuestions } from '../manage/waiting.tsx';
import { messages } from './messages.ts';

export function SiteNamesNotice(): ReactNode {
  const t = useMessages(messages);
  const count = useOpenQuestions()?.siteNames ?? 0;
  if (count === 0) return null;
  return (
    <p className="notice warning">
      {t.namesOnSite(count)} <Link href="/check-up">{t.openCheckUp}</Link>
    </p>
  );
}
