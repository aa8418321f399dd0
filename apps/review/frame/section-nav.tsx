// The links to the pages under a tab. In Manage they are the steps of a delivery, each with what waits in it.
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import { useWaiting } from '../manage/waiting.tsx';
import { Badge } from '../ui/badge.tsx';
import { useFormat } from './format.ts';
import { useMessages } from './language.tsx';
import { messages } from './messages.ts';
import { hasPage, sectionsFor, steps } from './sections.ts';
import { useSession } from './session.ts';

export function SectionNav({ path }: { readonly path: string }): ReactNode {
  const t = useMessages(messages);
  const format = useFormat();
  const section = sectionsFor(useSession()).find((each) => hasPage(each, path));
  const waiting = useWaiting(section?.name === 'manage');
  if (section === undefined || section.pages.length < 2) return null;
  return (
    <nav className="section-nav" aria-label={t.tabs[section.name]}>
      {section.pages.map(({ name, href }) => (
        <Link
          key={name}
          href={href}
          className={steps.some((step) => step.name === name) ? 'step' : ''}
          aria-current={href === path ? 'page' : undefined}
        >
          {t.pages[name]}
          {!!waiting[name] && (
            <Badge tone="warning" title={t.waiting}>
              {format.number(waiting[name])}
            </Badge>
          )}
        </Link>
      ))}
    </nav>
  );
}
