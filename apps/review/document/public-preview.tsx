// Shows a reviewer the document as the public gets it: its text, and the pages of its PDF.
import { type UseQueryResult, useQuery } from '@tanstack/react-query';
import { Fragment, type ReactNode, useState } from 'react';
import type { PublicPreview as Preview, PublicParagraph } from '#schemas/public-preview.ts';
import { api } from '../frame/api.ts';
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

export function usePreview(): UseQueryResult<Preview> {
  const { id, revision } = useWorkspace().state;
  return useQuery({
    queryKey: ['public', id, revision],
    queryFn: ({ signal }) => api<Preview>(`/v1/documents/${id}/public-view`, { signal }),
    gcTime: 0,
  });
}

export const changesIn = (preview?: Preview): PublicParagraph[] =>
  preview?.paragraphs.filter(({ newWords }) => newWords) ?? [];

export function PublicPreview({ onClose }: { onClose(): void }): ReactNode {
  const t = useMessages(publishingMessages);
  const { preview } = useMessages(commandLabels);
  const { id, corrections } = useWorkspace().state;
  const query = usePreview();
  const changes = changesIn(query.data);
  const views: View[] = changes.length > 0 ? ['changes', 'text', 'pages'] : ['text', 'pages'];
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
      {query.data?.record && (
        <div className="row public-views">
          {views.map((view) => (
            <Button key={view} aria-pressed={view === shown} onClick={() => setShown(view)}>
              {t[view]}
            </Button>
          ))}
        </div>
      )}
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
  return Array.from(list.entries(), ([position, { text, isHeading, newWords = [] }]) => {
    const Tag = isHeading ? 'h3' : 'p';
    return (
      <Tag key={position} className={text === null ? 'muted' : undefined}>
        {newWords.map(({ start, end }, at) => (
          <Fragment key={start}>
            {text?.slice(newWords[at - 1]?.end, start)}
            <mark>{text?.slice(start, end)}</mark>
          </Fragment>
        ))}
        {text?.slice(newWords.at(-1)?.end) ?? `[${t.withheld}]`}
      </Tag>
    );
  });
}
