// The form that gives the same metadata to the files of several documents.
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import type { ListedDocument } from '#catalogue/browse/documents.ts';
import { factMessages } from '../document/messages/facts.ts';
import { detailMessages } from '../document/messages/panels.ts';
import { type ApiError, api, inTurn } from '../frame/api.ts';
import { useMessages } from '../frame/language.tsx';
import { Button } from '../ui/button.tsx';
import { Dialog } from '../ui/dialog.tsx';
import { Failure } from '../ui/failure.tsx';
import { messages } from './messages.ts';
import { Field, KindField } from './metadata-dialog.tsx';

interface SelectionProps {
  readonly documents: readonly ListedDocument[];
  onSaved(): void;
  onClose(): void;
}

export function SelectionDialog({ documents, onSaved, onClose }: SelectionProps): ReactNode {
  const { metadata, selection: t, cancel } = useMessages(messages);
  const { kinds, unchanged } = useMessages(factMessages);
  const labels = { ...useMessages(detailMessages), ...kinds };
  const client = useQueryClient();
  const [files] = useState(() => new Map(documents.map(({ file, name }) => [file, name])));
  const [done, setDone] = useState(0);
  const { mutate, error, isPending } = useMutation({
    async mutationFn(form: FormData) {
      const body = Object.fromEntries(form);
      const failures: string[] = [];
      await inTurn([...files], ([file, name], index) => {
        setDone(index);
        return api(`/v1/documents/${file}/metadata`, { method: 'PATCH', body }).catch((error: ApiError) => {
          if (error.status === 0) throw error;
          failures.push(`${name}: ${error.message}`);
        });
      }).finally(() => void client.invalidateQueries());
      if (failures.length > 0) throw new Error(failures.join(' '));
    },
  });
  return (
    <Dialog title={t.title(files.size)} onClose={onClose}>
      <form
        className="manage stack"
        onSubmit={(event) => {
          event.preventDefault();
          mutate(new FormData(event.currentTarget), { onSuccess: onSaved });
        }}
      >
        <p className="muted">{t.help}</p>
        {(['organization', 'body', 'shelfMark'] as const).map((name) => (
          <Field key={name} name={name} label={labels[name]} hint={unchanged} />
        ))}
        <KindField hint={unchanged} />
        <Failure error={error} />
        <div className="row">
          <Button type="submit" variant="primary" disabled={isPending}>
            {metadata.save}
          </Button>
          {isPending ? (
            <span role="status">{t.progress(done, files.size)}</span>
          ) : (
            <Button onClick={onClose}>{cancel}</Button>
          )}
        </div>
      </form>
    </Dialog>
  );
}
