// The file picker, and the overlay that shows while files are dragged over the page.
import { type ReactNode, useRef } from 'react';
import { useMessages } from '../../frame/language.tsx';
import { Button } from '../../ui/button.tsx';
import { useFileDrop } from './file-drop.ts';
import { messages } from './messages.ts';
import { uploadFiles } from './upload-queue.ts';

export function UploadButton(): ReactNode {
  const t = useMessages(messages);
  const input = useRef<HTMLInputElement>(null);
  const isDragging = useFileDrop(uploadFiles);
  return (
    <div className="row">
      <span className="muted">{t.hint}</span>
      <Button variant="primary" onClick={() => input.current?.click()}>
        {t.upload}
      </Button>
      <input
        ref={input}
        type="file"
        hidden
        multiple
        accept=".pdf,.zip,.tif,.tiff,.jpg,.jpeg,.png,.jp2,.jpf,.jpx,.j2k,.j2c,.xml,.alto,.hocr"
        onChange={({ target }) => {
          uploadFiles([...(target.files ?? [])]);
          target.value = '';
        }}
      />
      {isDragging && <div className="drop-overlay">{t.drop}</div>}
    </div>
  );
}
