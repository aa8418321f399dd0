// The buttons that edit the metadata of a document and remove it, for the keys that may.
import { AnswerButton } from '../publication/answer-dialog.tsx';
import './manage.css';
import { type ReactNode, useState } from 'react';
import type { MinutesRecord } from '#schemas/record.ts';
import { useMessages } from '../frame/language.tsx';
import { useCan } from '../frame/session.ts';
import { Button } from '../ui/button.tsx';
import { KindSwitch } from './kind-switch.tsx';
import { messages } from './messages.ts';
import { MetadataDialog } from './metadata-dialog.tsx';
import { RemovalDialog } from './removal-dialog.tsx';

export function DocumentActions({ record }: { readonly record: MinutesRecord }): ReactNode {
  const t = useMessages(messages);
  const [canRead, canEdit, isAdmin] = [useCan('read'), useCan('review'), useCan('admin')];
  const [open, setOpen] = useState<'metadata' | 'removal' | null>(null);
  const close = (): void => setOpen(null);
  if (!canRead || !(canEdit || isAdmin)) return null;
  return (
    <div className="row">
      {canEdit && <Button onClick={() => setOpen('metadata')}>{t.metadata.title}…</Button>}
      {canEdit && <AnswerButton documents={[record.id]} />}
      <KindSwitch record={record} />
      {isAdmin && (
        <Button variant="danger" onClick={() => setOpen('removal')}>
          {t.removal.open}…
        </Button>
      )}
      {open === 'metadata' && <MetadataDialog record={record} onClose={close} />}
      {open === 'removal' && <RemovalDialog record={record} onClose={close} />}
    </div>
  );
}
