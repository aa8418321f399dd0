// Notices that the dialogs share: a refused change, and other versions that a change does not reach.
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import type { OtherVersion } from '#catalogue/versions/other-versions.ts';
import { ApiError, wasSaved } from '../frame/api.ts';
import { useCatalogue } from '../frame/catalogue.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { links } from '../frame/links.ts';
import { messages as shared } from '../ui/messages.ts';
import { messages } from './messages.ts';

export function Failure({ error }: { readonly error: Error | null }): ReactNode {
  const t = useMessages(messages);
  const { unreachable, savedOnly } = useMessages(shared);
  if (error === null) return null;
  return (
    <p role="alert" className="notice danger">
      <strong>{wasSaved(error) ? savedOnly : t.failed}</strong>{' '}
      {error instanceof ApiError && error.status === 0 ? unreachable[0] : <span lang="en">{error.message}</span>}
    </p>
  );
}

interface OtherVersionsProps {
  readonly file: string;
  readonly change: 'removal' | 'restriction';
}

export function OtherVersions({ file, change }: OtherVersionsProps): ReactNode {
  const t = useMessages(messages);
  const format = useFormat();
  const { data } = useCatalogue<{ versions: OtherVersion[] }>('/v1/other-versions', { file });
  const versions = data?.versions ?? [];
  const groups =
    change === 'removal'
      ? Map.groupBy(versions, ({ onRemoval }): keyof typeof t.otherVersions => onRemoval)
      : new Map([[change, versions.filter((each) => !each.restricted && !each.followsRestriction)] as const]);
  return Array.from(
    groups,
    ([fate, own]) =>
      own.length > 0 && (
        <div key={fate} className="notice warning">
          {t.otherVersions[fate]}
          <ul>
            {own.map(({ id, path, date }) => (
              <li key={id}>
                <Link href={links.document(id)}>{format.meeting(path, date)}</Link>
              </li>
            ))}
          </ul>
        </div>
      ),
  );
}
