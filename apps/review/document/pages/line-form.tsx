// The form that corrects a line in the transcript.

import { type ReactNode, useEffect, useRef } from 'react';
import { useMessages } from '#apps/review/frame/language.tsx';
import { Button } from '#apps/review/ui/button.tsx';
import { Failure } from '#apps/review/ui/failure.tsx';
import type { Span } from '#extractors/text/span.ts';
import { messages } from '../messages/page.ts';
import { usePageWords } from '../queries.ts';
import { useWorkspace } from '../workspace.ts';

/** `offset` is in the line. The field has the transcriber's marks and broken words, which the text leaves out. */
export function LineForm({ page, offset }: { readonly page: number; readonly offset: number }): ReactNode {
  const t = useMessages(messages);
  const { record, editor, view } = useWorkspace();
  const { data, error } = usePageWords(record, page, true);
  const holds = ({ start, end }: Span): boolean => start <= offset && offset < end;
  const line = (data?.transcribed ?? data?.printed)?.find(({ words }) => words.some(holds));
  const selection = line?.words.find(holds);
  const field = useRef<HTMLTextAreaElement>(null);
  useEffect(() => {
    if (line) field.current?.focus();
  }, [line]);
  if (error && !data) return <Failure error={error} />;
  if (!line || !selection) return <div className="notice">{data ? t.notTranscribed : t.loadingText}</div>;
  const close = (): void => {
    view.editLine(null);
    view.scrollRef.current?.focus();
  };
  const save = (): void => {
    const text = field.current?.value.replaceAll(/\s+/gu, ' ').trim() ?? line.text;
    if (text === line.text) close();
    else if (!editor.isSaving) editor.save({ op: 'line', selection, text }, close);
  };
  return (
    <form
      className="line-form"
      onKeyDown={(event) => {
        if (event.key === 'Escape') close();
        if (event.key !== 'Enter' || event.target !== field.current || event.nativeEvent.isComposing) return;
        event.preventDefault();
        save();
      }}
    >
      <textarea key={line.text} ref={field} aria-label={t.lineText} defaultValue={line.text} spellCheck={false} />
      <small className="muted">{data?.printed ? t.printedLineHint : t.lineHint}</small>
      <div className="row">
        <Button small variant="primary" onClick={save}>
          {editor.isSaving ? t.saving : t.save}
        </Button>
        <Button small onClick={close}>
          {t.cancel}
        </Button>
      </div>
    </form>
  );
}
