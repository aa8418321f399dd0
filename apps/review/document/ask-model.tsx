// The buttons that send one document, or its handwritten and poor pages, to the language model.
import { type ReactNode, useState } from 'react';
import { useModelSetup } from '../archive/model/notice.tsx';
import { PoorPagesNotice } from '../archive/poor-pages/notice.tsx';
import { useMessages } from '../frame/language.tsx';
import { useCan } from '../frame/session.ts';
import { Button } from '../ui/button.tsx';
import { modelMessages } from './messages/model.ts';
import { ModelDialog } from './model-dialog.tsx';
import { useReload } from './reload.ts';
import { useWorkspace } from './workspace.ts';

/** Shown only if the server has a model, and the document has text for it. */
export function AskModel(): ReactNode {
  const t = useMessages(modelMessages);
  const { pages, handwrittenPages = [] } = useWorkspace().record.extraction.coverage;
  const [isOpen, setOpen] = useState(false);
  const { model } = useModelSetup();
  if (!model || handwrittenPages.length >= pages) return null;
  return (
    <>
      <Button onClick={() => setOpen(true)}>{t.ask}</Button>
      {isOpen && <ModelDialog onClose={() => setOpen(false)} />}
    </>
  );
}

/** Shown above a handwritten page that has no transcription, and above a poorly read one. */
export function TranscribeOffer(): ReactNode {
  return useCan('review') && <Offer />;
}

function Offer(): ReactNode {
  const t = useMessages(modelMessages);
  const { record, view } = useWorkspace();
  const { handwrittenPages: all = [], poorPages = [], secondEnginePages = [] } = record.extraction.coverage;
  const stillPoor = poorPages.filter((page) => secondEnginePages.includes(page));
  const reload = useReload();
  const [pages, setPages] = useState<readonly number[]>();
  const { model, setup } = useModelSetup();
  const canTranscribe = model ? setup?.isLocal || setup?.choice.transcribe : setup?.canConnect;
  return (
    <>
      {setup && all.includes(view.currentPage) && (
        <div className="notice info row spread">
          <p>
            {t.handwritten} {!canTranscribe && t.cannotTranscribe}
          </p>
          {canTranscribe && (
            <div className="row">
              <Button small variant="primary" onClick={() => setPages([view.currentPage])}>
                {t.transcribe}
              </Button>
              {all.length > 1 && (
                <Button small onClick={() => setPages(all)}>
                  {t.transcribeAll(all.length)}
                </Button>
              )}
            </div>
          )}
        </div>
      )}
      {poorPages.includes(view.currentPage) && (
        <PoorPagesNotice
          document={record.id}
          poorPages={poorPages.length}
          stillPoorPages={stillPoor.length}
          onModel={canTranscribe ? () => setPages(stillPoor) : undefined}
          onRead={reload}
        />
      )}
      {pages && <ModelDialog pages={pages} onClose={() => setPages(undefined)} />}
    </>
  );
}
