// The file and folder pickers with their options, and the overlay that shows while files are dragged over the page.

import { type ReactNode, useCallback, useRef, useState } from 'react';
import { extensions } from '../../../../pipeline/formats/file-kind.ts';
import type { PublicationAnswer } from '../../../../schemas/edits/publication-answer.ts';
import { useMessages } from '../../frame/language.tsx';
import { useCan } from '../../frame/session.ts';
import { FindingAidDialog } from '../../manage/finding-aid-dialog.tsx';
import { AnswerField } from '../../publication/upload-question.tsx';
import { Button } from '../../ui/button.tsx';
import { pickedFiles, useFileDrop } from './file-drop.ts';
import { messages } from './messages.ts';
import { isSheet } from './requests.ts';
import { uploadFiles } from './upload-queue.ts';

const accepted = `.${Object.values(extensions).flat().join(',.')},.csv,.tsv,.xlsx`;

export function UploadButton(): ReactNode {
  const t = useMessages(messages);
  const input = useRef<HTMLInputElement>(null);
  const [options, setOptions] = useState({ textFiles: false, joinPages: false });
  const [answer, setAnswer] = useState<PublicationAnswer>();
  const [sheet, setSheet] = useState<File>();
  const canReview = useCan('review');
  const upload = useCallback(
    (files: readonly File[]) => {
      // A spreadsheet within a folder is more often an attachment than a finding aid.
      const aid = files.find(({ name }) => canReview && !sheet && isSheet(name) && !name.includes('/'));
      if (aid) setSheet(aid);
      uploadFiles(
        files.filter((file) => file !== aid),
        { ...options, answer },
      );
      // The next delivery has its own answer.
      setAnswer(undefined);
    },
    [options, answer, canReview, sheet],
  );
  const isDragging = useFileDrop(upload);
  const pick = (isFolder: boolean): void => {
    input.current?.toggleAttribute('webkitdirectory', isFolder);
    input.current?.click();
  };
  return (
    <div className="row">
      <span className="muted">{t.hint}</span>
      <Button variant="primary" onClick={() => pick(false)}>
        {t.upload}
      </Button>
      <Button onClick={() => pick(true)}>{t.folder}</Button>
      <div>
        {(['textFiles', 'joinPages'] as const).map((key) => (
          <label key={key} className="row">
            <input
              type="checkbox"
              checked={options[key]}
              onChange={() => setOptions({ ...options, [key]: !options[key] })}
            />
            {t[key]}
          </label>
        ))}
      </div>
      <AnswerField answer={answer} onChange={setAnswer} />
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
      {isDragging && <div className="drop-overlay">{t.drop}</div>}
    </div>
  );
}
