// Names the other versions that a change does not reach.
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import type { OtherVersion } from '#catalogue/versions/other-versions.ts';
import { useCatalogue } from '../frame/catalogue.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { links } from '../frame/links.ts';
import { messages } from './messages.ts';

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
