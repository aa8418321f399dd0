// Shows a reviewer the document as the public gets it: its text, and the pages of its PDF.
import { type UseQueryResult, useQuery } from '@tanstack/react-query';
import { Fragment, type ReactNode, useState } from 'react';
import { isChanged, type PublicPreview as Preview, type PublicParagraph, piecesOf } from '#schemas/public-preview.ts';
import type { MeetingVersions } from '#schemas/versions.ts';
import { api } from '../frame/api.ts';
import { catalogueQuery } from '../frame/catalogue.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { PublicPages } from '../publish/pdf-preview.tsx';
import { Remark } from '../publish/remark.tsx';
import { Button } from '../ui/button.tsx';
import { Dialog } from '../ui/dialog.tsx';
import { QueryState } from '../ui/states.tsx';
import { commandLabels } from './messages/commands.ts';
import { privacyMessages } from './messages/privacy.ts';
import { publishingMessages } from './messages/publishing.ts';
import { useWorkspace } from './workspace.ts';

type View = 'changes' | 'text' | 'pages';

/** `against` is the id of a version to compare it with. */
export function usePreview(against = ''): UseQueryResult<Preview> {
  const { id, revision } = useWorkspace().state;
  return useQuery({
    queryKey: ['public', id, revision, against],
    queryFn: ({ signal }) =>
      api<Preview>(`/v1/documents/${id}/public-view${against && `?against=${against}`}`, { signal }),
    gcTime: 0,
  });
}

export const changesIn = (preview?: Preview): PublicParagraph[] => preview?.paragraphs.filter(isChanged) ?? [];

export function PublicPreview({ onClose }: { onClose(): void }): ReactNode {
  const t = useMessages(publishingMessages);
  const { preview } = useMessages(commandLabels);
  const { id, corrections } = useWorkspace().state;
  const [against, setAgainst] = useState('');
  const query = usePreview(against);
  const changes = changesIn(query.data);
  const views: View[] = against || changes.length > 0 ? ['changes', 'text', 'pages'] : ['text', 'pages'];
  const [chosen, setShown] = useState<View>();
  const shown = chosen ?? views[0];
  const { unchecked, outdated } = useMessages(privacyMessages);
  const reasonOf = ([first]: Preview['withheld']): string => {
    if (query.data?.superseded) return t.superseded;
    if (first?.outdated) return outdated;
    const [page, ...more] = first?.uncheckedPages ?? [];
    if (page !== undefined) return unchecked(page, more.length);
    const hold = corrections.find(({ closedIn, state }) => closedIn && state !== 'undone');
    if (hold) return `${t.closedPaper} ${hold.changes[0]?.quote ?? ''}`;
    return first?.reason === 'mask-unanchored' ? t.lostHint : t.closedDocument;
  };
  return (
    <Dialog title={preview} wide onClose={onClose}>
      <div className="row public-views">
        {query.data?.record &&
          views.map((view) => (
            <Button key={view} aria-pressed={view === shown} onClick={() => setShown(view)}>
              {view === 'changes' && against ? t.differences : t[view]}
            </Button>
          ))}
        <VersionChoice
          value={against}
          onChange={(other) => {
            setAgainst(other);
            setShown(undefined);
          }}
        />
      </div>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls */}
      <div className="public-preview" tabIndex={0}>
        <QueryState query={query}>
          {({ record, withheld, paragraphs, values, remark }) =>
            record ? (
              <>
                {withheld.length > 0 && <p className="notice">{t.leftOut(withheld.length)}</p>}
                {remark && <Remark words={remark} />}
                {shown === 'pages' ? (
                  <PublicPages id={id} />
                ) : (
                  <Paragraphs list={shown === 'text' ? paragraphs : changes} />
                )}
                {shown === 'changes' && changes.length === 0 && <p className="muted">{t.same}</p>}
                {shown === 'text' && values.length > 0 && (
                  <p className="notice">
                    <strong>{t.alsoPublic}</strong> {values.join(' · ')}
                  </p>
                )}
              </>
            ) : (
              <p className="notice warning">{reasonOf(withheld)}</p>
            )
          }
        </QueryState>
      </div>
    </Dialog>
  );
}

export function Paragraphs({ list }: { readonly list: readonly PublicParagraph[] }): ReactNode {
  const t = useMessages(publishingMessages);
  return Array.from(list.entries(), ([position, paragraph]) => {
    const Tag = paragraph.isHeading ? 'h3' : 'p';
    return (
      <Tag key={position} className={paragraph.text === null ? 'muted' : undefined}>
        {paragraph.text === null && `[${t.withheld}]`}
        {Array.from(piecesOf(paragraph).entries(), ([at, { kind, text }]) => {
          const Piece = pieceTags[kind];
          return <Piece key={at}>{text}</Piece>;
        })}
      </Tag>
    );
  });
}

const pieceTags = { same: Fragment, added: 'mark', removed: 'del' } as const;

function VersionChoice({ value, onChange }: { readonly value: string; onChange(id: string): void }): ReactNode {
  const [t, format, { id }] = [useMessages(publishingMessages), useFormat(), useWorkspace().state];
  const { data } = useQuery(catalogueQuery<MeetingVersions>('/v1/versions', { id }));
  const others = data?.versions.filter((version) => version.id !== id) ?? [];
  if (others.length === 0) return null;
  return (
    <label>
      {t.compare}{' '}
      <select value={value} onChange={({ target }) => onChange(target.value)}>
        <option value="">{t.noVersion}</option>
        {others.map(({ id: other, path, arrived }) => (
          <option key={other} value={other}>
            {[path, arrived && format.dateTime(arrived)].filter(Boolean).join(' · ')}
          </option>
        ))}
      </select>
    </label>
  );
}
