// Adds the sources of a sheet.
import type { ReactNode } from 'react';
import { useMessages } from '../frame/language.tsx';
import { Button } from '../ui/button.tsx';
import { Failure } from '../ui/failure.tsx';
import { messages } from './messages.ts';
import { useChange } from './requests.ts';

export function AddSheet(): ReactNode {
  const t = useMessages(messages);
  const { mutate, data, error, isPending } = useChange();
  async function send(file: File): Promise<void> {
    const bytes = new Uint8Array(await file.arrayBuffer());
    const content = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
    mutate({ url: '/v1/source-sheets', body: { name: file.name, content } });
  }
  function choose(): void {
    // A new one each time, so that the same file can be chosen again once it is corrected.
    const input = Object.assign(document.createElement('input'), { type: 'file', accept: '.csv,.tsv,.txt,.xlsx' });
    input.addEventListener('change', () => input.files?.[0] && send(input.files[0]));
    input.click();
  }
  return (
    <>
      <div className="row">
        <Button small disabled={isPending} onClick={choose}>
          {t.addSheet}
        </Button>
        <small className="muted">{t.sheetHint}</small>
      </div>
      <Failure error={error} />
      {data?.warnings?.map(({ message }) => (
        <p key={message} lang="en" className="notice warning">
          {message}
        </p>
      ))}
    </>
  );
}
