// The file and folder pickers with their options, and the overlay that shows while files are dragged over the page.

import { type ReactNode, useCallback, useEffect, useRef, useState } from 'react';
import { useLocation } from 'wouter';
import { useMessages } from '#apps/review/frame/language.tsx';
import { useCan } from '#apps/review/frame/session.ts';
import { FindingAidDialog } from '#apps/review/manage/finding-aid-dialog.tsx';
import { AnswerField } from '#apps/review/publication/upload-question.tsx';
import { Button } from '#apps/review/ui/button.tsx';
import { extensions } from '#pipeline/readers/formats/file-kind.ts';
import type { PublicationAnswer } from '#schemas/edits/publication-answer.ts';
import { pickedFiles, useFileDrop } from './file-drop.ts';
import { messages } from './messages.ts';
import { type Delivery, isSheet } from './requests.ts';
import { uploadFiles } from './upload-queue.ts';

const accepted = `.${Object.values(extensions).flat().join(',.')},.csv,.tsv,.xlsx`;

/** A finding aid that was dropped on the start page, on its way to Manage. */
let pendingSheet: File | undefined;

/** On the start page, files lead on to Manage. With `onlyDrop`, nothing shows until they are dragged in. */
export function UploadForm({ onlyDrop = false }: { readonly onlyDrop?: boolean }): ReactNode {
  const t = useMessages(messages);
  const input = useRef<HTMLInputElement>(null);
  const [options, setOptions] = useState({ textFiles: false, joinPages: false });
  const [answer, setAnswer] = useState<PublicationAnswer>();
  const [path, navigate] = useLocation();
  const [sheet, setSheet] = useState(pendingSheet);
  useEffect(() => {
    pendingSheet = undefined;
  }, []);
  const canReview = useCan('review');
  const upload = useCallback(
    (files: readonly File[], delivery: Delivery = {}) => {
      // A spreadsheet within a folder is more often an attachment than a finding aid.
      const aid = files.find(({ name }) => canReview && !sheet && isSheet(name) && !name.includes('/'));
      if (aid) setSheet(aid);
      uploadFiles(
        files.filter((file) => file !== aid),
        { ...options, answer, delivery },
      );
      // The next delivery has its own answer.
      setAnswer(undefined);
      if (path === '/manage') return;
      pendingSheet = aid;
      navigate('/manage');
    },
    [options, answer, canReview, sheet, path, navigate],
  );
  const isDragging = useFileDrop(upload);
  const pick = (isFolder: boolean): void => {
    input.current?.toggleAttribute('webkitdirectory', isFolder);
    input.current?.click();
  };
  const overlay = isDragging && <div className="drop-overlay">{t.drop}</div>;
  if (onlyDrop) return overlay;
  return (
    <div className="card stack manage">
      <div className="manage-columns">
        <AnswerField answer={answer} onChange={setAnswer} />
        <fieldset>
          <legend>{t.options}</legend>
          {(['textFiles', 'joinPages'] as const).map((key) => (
            <label key={key} className="check">
              <input
                type="checkbox"
                checked={options[key]}
                onChange={() => setOptions({ ...options, [key]: !options[key] })}
              />
              {t[key]}
            </label>
          ))}
        </fieldset>
      </div>
      <div className="row drop-area">
        <p className="muted">{t.hint}</p>
        <Button variant="primary" onClick={() => pick(false)}>
          {t.upload}
        </Button>
        <Button onClick={() => pick(true)}>{t.folder}</Button>
      </div>
      <input
        ref={input}
        type="file"
        hidden
        multiple
        accept={accepted}
        onChange={({ target }) => {
          upload(pickedFiles(target.files ?? []));
          target.value = '';
        }}
      />
      {sheet && <FindingAidDialog sheet={sheet} onClose={() => setSheet(undefined)} />}
      {overlay}
    </div>
  );
}
