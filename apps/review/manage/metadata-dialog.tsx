// The form for the supplied metadata of a document's file. It sends only the values that were changed.
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import type { Supplied } from '#schemas/edits/supplied.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { factMessages } from '../document/messages/facts.ts';
import { detailMessages } from '../document/messages/panels.ts';
import { documentKey } from '../document/queries.ts';
import { api } from '../frame/api.ts';
import { useMessages } from '../frame/language.tsx';
import { Button } from '../ui/button.tsx';
import { Dialog } from '../ui/dialog.tsx';
import { Failure } from '../ui/failure.tsx';
import { terms } from '../ui/terms.ts';
import { messages } from './messages.ts';
import { OtherVersions } from './notices.tsx';

const fields = ['organization', 'body', 'date', 'shelfMark', 'sourceUrl'] as const;

interface MetadataProps {
  readonly record: MinutesRecord;
  onClose(): void;
}

export function MetadataDialog({ record: { id, file, supplied: current = {} }, onClose }: MetadataProps): ReactNode {
  const { metadata: t, cancel } = useMessages(messages);
  const labels = { ...useMessages(detailMessages), ...useMessages(factMessages).kinds };
  const client = useQueryClient();
  const [supplied] = useState(current);
  const [isRestricted, setRestricted] = useState(supplied.restricted === true);
  const { mutate, error, isPending } = useMutation({
    mutationFn: (body: object) => api(`/v1/documents/${id}/metadata`, { method: 'PATCH', body }),
    async onSuccess() {
      void client.invalidateQueries({ queryKey: ['catalogue'] });
      await client.refetchQueries({ queryKey: documentKey(id) });
      onClose();
    },
  });
  return (
    <Dialog wide title={t.title} onClose={onClose}>
      <form
        className="manage stack"
        onSubmit={(event) => {
          event.preventDefault();
          mutate(changesIn(new FormData(event.currentTarget), supplied, t.restrictedValue));
        }}
      >
        <p className="muted">{t.help}</p>
        {file.part && <p className="notice warning">{t.volume}</p>}
        <div className="manage-columns">
          {fields.map((name) => (
            <Field
              key={name}
              name={name}
              label={labels[name]}
              value={supplied[name]}
              hint={name === 'date' ? t.dateHint : undefined}
            />
          ))}
          <KindField value={supplied.documentKind} hint={t.asRead} />
          {Object.entries(supplied.extra ?? {}).map(([header, value], index) => (
            <Field key={header} name={`extra${index}`} label={header} value={value} />
          ))}
        </div>
        <div className="manage-columns">
          <Field name="newHeader" label={t.newHeader} />
          <Field name="newValue" label={t.newValue} />
        </div>
        <label className="check">
          <input
            type="checkbox"
            name="restricted"
            checked={isRestricted}
            onChange={() => setRestricted(!isRestricted)}
          />
          {t.restricted}
        </label>
        {isRestricted && <Field name="access" label={t.condition} value={supplied.restricted ? supplied.access : ''} />}
        {isRestricted && <OtherVersions file={file.sha256} change="restriction" />}
        {supplied.restricted && !isRestricted && <p className="notice warning">{t.lifting}</p>}
        <Failure error={error} />
        <div className="row">
          <Button type="submit" variant="primary" disabled={isPending}>
            {t.save}
          </Button>
          <Button onClick={onClose}>{cancel}</Button>
        </div>
      </form>
    </Dialog>
  );
}

interface FieldProps {
  readonly name: string;
  readonly label: string;
  readonly value?: string | undefined;
  readonly hint?: string | undefined;
}

/** The hint names the empty choice. */
export function KindField({ value, hint }: Pick<FieldProps, 'value' | 'hint'>): ReactNode {
  return (
    <label className="field">
      {useMessages(detailMessages).documentKind}
      <select name="documentKind" defaultValue={value}>
        {Object.entries({ '': hint, ...useMessages(terms).kind }).map(([kind, label]) => (
          <option key={kind} value={kind}>
            {label}
          </option>
        ))}
      </select>
    </label>
  );
}

export function Field({ name, label, value, hint }: FieldProps): ReactNode {
  return (
    <label className="field">
      {label}
      <input name={name} defaultValue={value} placeholder={hint} autoComplete="off" />
    </label>
  );
}

/** The body of the request. Null removes a value. */
function changesIn(form: FormData, before: Supplied, restrictedValue: string): object {
  const text = (name: string): string => String(form.get(name) ?? '').trim();
  const changed = (header: string, name: string, old = ''): [string, string | null][] =>
    text(name) === old ? [] : [[header, text(name) || null]];
  const columns = [
    ...Object.entries(before.extra ?? {}).flatMap(([header, old], index) => changed(header, `extra${index}`, old)),
    ...(text('newHeader') ? changed(text('newHeader'), 'newValue') : []),
  ];
  return {
    ...Object.fromEntries([...fields, 'documentKind' as const].flatMap((name) => changed(name, name, before[name]))),
    extra: Object.fromEntries(columns),
    ...(form.has('restricted')
      ? { access: text('access') || restrictedValue, restricted: true }
      : before.restricted && { access: 'open' }),
  };
}
