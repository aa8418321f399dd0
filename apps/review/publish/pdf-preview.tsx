// Shows the public PDF of a document, a page at a time.
import { useQuery } from '@tanstack/react-query';
import { type ReactNode, useEffect, useState } from 'react';
import { PageCanvas } from '../document/pages/page-canvas.tsx';
import { openPdf } from '../document/pages/pdf.ts';
import { request } from '../frame/api.ts';
import { useMessages } from '../frame/language.tsx';
import { Button } from '../ui/button.tsx';
import { Dialog } from '../ui/dialog.tsx';
import { QueryState } from '../ui/states.tsx';
import { messages } from './messages.ts';

const width = 800;
const onDrawn = (): void => undefined;

export function PdfPreview({ id, name, onClose }: { id: string; name: string; onClose(): void }): ReactNode {
  const t = useMessages(messages);
  return (
    <Dialog title={`${t.preview}: ${name}`} wide onClose={onClose}>
      <PublicPages id={id} />
    </Dialog>
  );
}

export function PublicPages({ id }: { readonly id: string }): ReactNode {
  const t = useMessages(messages);
  const [number, setNumber] = useState(1);
  const query = useQuery({
    queryKey: ['public-pdf', id],
    queryFn: async ({ signal }) =>
      openPdf({ data: await (await request(`/v1/documents/${id}/public-pdf`, { signal })).arrayBuffer() }, signal),
    staleTime: Infinity,
    gcTime: 0,
  });
  const { data } = query;
  useEffect(() => () => void data?.loadingTask.destroy(), [data]);
  return (
    <QueryState query={query}>
      {(pdf) => (
        <div className="stack publish-pdf">
          <div className="row">
            <Button aria-label={t.previous} disabled={number === 1} onClick={() => setNumber(number - 1)}>
              ←
            </Button>
            {number} / {pdf.numPages}
            <Button aria-label={t.next} disabled={number === pdf.numPages} onClick={() => setNumber(number + 1)}>
              →
            </Button>
            <span className="muted">{t.previewHint}</span>
          </div>
          <PageCanvas pdf={pdf} number={number} rotation={0} width={width} onDrawn={onDrawn} />
        </div>
      )}
    </QueryState>
  );
}
