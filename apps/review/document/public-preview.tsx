// Shows a reviewer the document as the public gets it: its text, and the pages of its PDF.
import { useQuery } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import type { MinutesRecord } from '../../../schemas/record.ts';
import { api } from '../frame/api.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { PublicPages } from '../publish/pdf-preview.tsx';
import { Button } from '../ui/button.tsx';
import { Dialog } from '../ui/dialog.tsx';
import { QueryState } from '../ui/states.tsx';
import { commandLabels } from './messages/commands.ts';
import { factMessages } from './messages/facts.ts';
import { privacyMessages } from './messages/privacy.ts';
import { publishingMessages } from './messages/publishing.ts';
import { useWorkspace } from './workspace.ts';

interface Preview {
  readonly record: MinutesRecord | null;
  readonly withheld: readonly {
    readonly reason: string;
    readonly outdated?: true;
    readonly uncheckedPages?: readonly number[];
  }[];
}

const views = ['text', 'pages'] as const;

export function PublicPreview({ onClose }: { onClose(): void }): ReactNode {
  const t = useMessages(publishingMessages);
  const { preview } = useMessages(commandLabels);
  const { id, revision, corrections } = useWorkspace().state;
  const [shown, setShown] = useState<(typeof views)[number]>('text');
  const query = useQuery({
    queryKey: ['public', id, revision],
    queryFn: ({ signal }) => api<Preview>(`/v1/documents/${id}/public-view`, { signal }),
    gcTime: 0,
  });
  const { unchecked, outdated } = useMessages(privacyMessages);
  const reasonOf = ([first]: Preview['withheld']): string => {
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
          {({ record, withheld }) =>
            record ? (
              <>
                {withheld.length > 0 && <p className="notice">{t.leftOut(withheld.length)}</p>}
                {shown === 'text' ? <Minutes record={record} /> : <PublicPages id={id} />}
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

function Minutes({ record: { meeting, file, attendance, items, attachments } }: { record: MinutesRecord }): ReactNode {
  const { groups } = useMessages(factMessages);
  const format = useFormat();
  const header = [meeting.organization, meeting.body, meeting.date && format.date(meeting.date), meeting.location];
  const list = (label: string, entries: readonly { name: string }[]): ReactNode =>
    entries.length > 0 && (
      <p>
        <strong>{label}:</strong> {entries.map(({ name }) => name).join(', ')}
      </p>
    );
  return (
    <>
      <p className="muted">{[...header, file.name].filter(Boolean).join(' · ')}</p>
      {list(groups.attendance, attendance)}
      {items.map((item) => (
        <section key={item.id}>
          <h3>{[item.number, item.title].filter(Boolean).join(' ')}</h3>
          {item.sections.map(({ heading, text, evidence: [first] }) => (
            <p key={first?.start}>
              {heading && <strong>{heading} </strong>}
              {text}
            </p>
          ))}
          {list(groups.attachments, item.attachments)}
        </section>
      ))}
      {list(groups.attachments, attachments)}
    </>
  );
}
