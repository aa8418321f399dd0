// The four tabs of the app, and the pages under each.
import type { Session } from '#apps/server/auth/session-schema.ts';
import type { messages } from './messages.ts';

export interface Page {
  readonly name: keyof typeof messages.en.pages;
  readonly href: string;
  /** A key needs one of these to see the link. */
  readonly scopes?: Session['scopes'];
}

export interface Section {
  readonly name: keyof typeof messages.en.tabs;
  readonly pages: readonly Page[];
  /** The paths that belong to it, but have no link of their own. */
  readonly others?: RegExp;
}

/** The steps of a delivery, in their order. */
export const steps = [
  { name: 'add', href: '/manage', scopes: ['write', 'review'] },
  { name: 'sort', href: '/manage/sort', scopes: ['review'] },
  { name: 'name', href: '/manage/name', scopes: ['review'] },
  { name: 'check', href: '/check-up', scopes: ['read'] },
  { name: 'publish', href: '/publish', scopes: ['review'] },
] as const satisfies readonly Page[];

const sections: readonly Section[] = [
  { name: 'meetings', pages: [{ name: 'meetings', href: '/' }], others: /^\/(?:meetings|documents)\// },
  {
    name: 'decisions',
    pages: [
      { name: 'decisions', href: '/decisions' },
      { name: 'spending', href: '/spending' },
      { name: 'openMatters', href: '/open-matters' },
      { name: 'followed', href: '/followed', scopes: ['read'] },
      { name: 'sql', href: '/sql', scopes: ['read'] },
    ],
    others: /^\/(?:case|followed\/\w{1,64}|spending\/largest)$/,
  },
  { name: 'people', pages: [{ name: 'people', href: '/people' }], others: /^\/(?:person|people\/votes)$/ },
  {
    name: 'manage',
    pages: [
      ...steps,
      { name: 'documents', href: '/documents', scopes: ['read'] },
      { name: 'teach', href: '/teach', scopes: ['review'] },
      { name: 'settings', href: '/settings', scopes: ['admin'] },
    ],
  },
];

/** Without the pages that a key cannot use, and without a tab that has none left. */
export function sectionsFor({ scopes }: Session): Section[] {
  const isAllowed = (page: Page): boolean => page.scopes?.some((scope) => scopes.includes(scope)) ?? true;
  return sections
    .map((section) => ({ ...section, pages: section.pages.filter(isAllowed) }))
    .filter(({ pages }) => pages.length > 0);
}

export const hasPage = ({ pages }: Section, path: string): boolean => pages.some(({ href }) => href === path);
