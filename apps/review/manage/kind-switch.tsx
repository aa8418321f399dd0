// Says that a document is a paper, and changes its kind either way with one click.
import { useMutation, useQueryClient } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import type { MeetingDates } from '#catalogue/browse/documents.ts';
import { isPaperKind } from '#schemas/papers.ts';
import type { DocumentKind, MinutesRecord } from '#schemas/record.ts';
import { documentKey } from '../document/queries.ts';
import { api } from '../frame/api.ts';
import { useCatalogue } from '../frame/catalogue.ts';
import { useMessages } from '../frame/language.tsx';
import { useCan } from '../frame/session.ts';
import { Button } from '../ui/button.tsx';
import { Failure } from '../ui/failure.tsx';
import { messages } from './messages.ts';

/** The catalogue may overrule the record, unless a user has given the kind. */
export function useKind({ id, file, documentKind, supplied }: MinutesRecord): DocumentKind {
  const settled = useCatalogue<MeetingDates>('/v1/meeting-dates', { file: file.sha256 }).data?.kinds[id];
  return supplied?.documentKind ?? settled ?? documentKind;
}

export function KindSwitch({ record }: { readonly record: MinutesRecord }): ReactNode {
  const { kind: t, metadata } = useMessages(messages);
  const client = useQueryClient();
  const canEdit = useCan('review');
  const isPaper = isPaperKind(useKind(record));
  const { mutate, error, isPending } = useMutation({
    mutationFn: (documentKind: DocumentKind) =>
      api(`/v1/documents/${record.id}/metadata`, { method: 'PATCH', body: { documentKind } }),
    async onSuccess() {
      void client.invalidateQueries({ queryKey: ['catalogue'] });
      await client.refetchQueries({ queryKey: documentKey(record.id) });
    },
  });
  if (!canEdit) return null;
  return (
    <>
      <Button
        disabled={isPending}
        title={record.file.part && metadata.volume}
        onClick={() => mutate(isPaper ? 'minutes' : 'other')}
      >
        {isPaper ? t.toMinutes : t.toPaper(record.file.part !== undefined)}
      </Button>
      <Failure error={error} />
    </>
  );
}
