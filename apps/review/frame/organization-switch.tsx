// The switch in the header that limits all pages to one organization.

import { type ReactNode, useEffect } from 'react';
import { useLocation } from 'wouter';
import { useSearch } from 'wouter/use-browser-location';
import { useOrganizations } from '../ui/body-label.tsx';
import { FilterChip } from '../ui/filter-chip.tsx';
import { useMessages } from './language.tsx';
import { withQuery } from './links.ts';
import { messages } from './messages.ts';
import { followsSwitch, keepOrganization, keptOrganization, useOrganization } from './organization.ts';

/** Filters whose value belongs to one organization. */
const cleared = {
  body: '',
  payee: '',
  status: '',
  open: '',
  movedBy: '',
  opposedBy: '',
  abstainedBy: '',
  missedBy: '',
};

export function OrganizationSwitch(): ReactNode {
  const t = useMessages(messages);
  const [names, shown, [path, navigate]] = [useOrganizations(), useOrganization(), useLocation()];
  const search = new URLSearchParams(useSearch());
  const [query, applies] = [Object.fromEntries(search), followsSwitch(path, search)];
  const organization = applies ? shown.organization : keptOrganization();
  const choose = (name: string): void => {
    keepOrganization(name);
    navigate(withQuery(path, { ...query, ...cleared, organization: name }));
  };
  useEffect(() => {
    const kept = keptOrganization();
    // It has been renamed or removed.
    if (kept && names && !names.includes(kept)) choose('');
    else if (applies && organization && !query.organization)
      navigate(withQuery(path, { ...query, organization }), { replace: true });
  });
  if (!organization && (names?.length ?? 0) < 2) return null;
  return (
    <select
      className="organization-switch"
      aria-label={t.organization}
      value={organization}
      disabled={!applies}
      title={applies ? undefined : t.notApplied}
      onChange={({ target }) => choose(target.value)}
    >
      <option value="">{t.allOrganizations}</option>
      {Array.from(new Set([...(names ?? []), organization]), (name) => name && <option key={name}>{name}</option>)}
    </select>
  );
}

/** The organization of a comparison's row whose hits are shown. */
export function OnlyOrganization(): ReactNode {
  const [path, navigate] = useLocation();
  const { only, ...query } = Object.fromEntries(new URLSearchParams(useSearch()));
  return only && <FilterChip label={only} onRemove={() => navigate(withQuery(path, query))} />;
}
