// The bar above the pages: page number, zoom, and finding text.

import { type KeyboardEvent, type ReactNode, useMemo, useRef, useState } from 'react';
import { useFormat } from '#apps/review/frame/format.ts';
import { useMessages } from '#apps/review/frame/language.tsx';
import { Badge } from '#apps/review/ui/badge.tsx';
import { Button } from '#apps/review/ui/button.tsx';
import { Failure } from '#apps/review/ui/failure.tsx';
import { TranscribeOffer } from '../ask-model.tsx';
import { CommandButton, CommandRow } from '../commands/command-button.tsx';
import { messages } from '../messages/page.ts';
import { useWorkspace } from '../workspace.ts';
import { occurrences, selectionOf } from './selection.ts';

export function PageBar(): ReactNode {
  const t = useMessages(messages);
  const format = useFormat();
  const { record, view, cursor } = useWorkspace();
  const { pages, currentPage, index } = view;
  const { ocrConfidence = null, machineTranscription } = pages.find(({ number }) => number === currentPage) ?? {};
  const goToPage = ({ key, currentTarget }: KeyboardEvent<HTMLInputElement>): void => {
    if (key !== 'Enter') return;
    const page = (pages.find(({ number }) => number >= Number(currentTarget.value)) ?? pages.at(-1))?.number ?? 1;
    currentTarget.value = String(page);
    cursor.scrollTo({ page });
    view.scrollRef.current?.focus();
  };
  return (
    <>
      <div className="page-bar row">
        <label className="row">
          {t.page}
          <input
            key={currentPage}
            className="page-number"
            inputMode="numeric"
            defaultValue={currentPage}
            onKeyDown={goToPage}
          />
        </label>
        <span className="muted">{t.of(record.file.pageCount)}</span>
        <span>
          <CommandButton name="zoomOut" symbol="−" />
          <CommandButton name="fitWidth" symbol={format.percent(view.zoom)} />
          <CommandButton name="zoomIn" symbol="+" />
          <CommandButton name="rotate" symbol="↻" />
        </span>
        <CommandButton name="transcript" small aria-pressed={view.hasTranscript} />
        <CommandRow quiet names={['readPicture']} />
        {ocrConfidence !== null && <Badge>OCR {format.percent(ocrConfidence)}</Badge>}
        <Find />
      </div>
      <TranscribeOffer />
      {machineTranscription?.placed === false && <p className="notice warning">{t.unplaced}</p>}
      {index.data && !view.text && <p className="notice warning">{t.outdated}</p>}
      <Failure error={index.error} title={t.textFailed}>
        <Button small onClick={() => index.refetch()}>
          {t.retry}
        </Button>
      </Failure>
    </>
  );
}

function Find(): ReactNode {
  const t = useMessages(messages);
  const { view, cursor } = useWorkspace();
  const [phrase, setPhrase] = useState('');
  const text = view.text?.text ?? '';
  const matches = useMemo(() => occurrences(text, phrase), [text, phrase]);
  const offset = cursor.span?.start ?? -1;
  const position = matches.findIndex(({ start }) => start === offset) + 1;
  /** Whether a match was chosen since the box got the focus. If not, Enter goes to the next one. */
  const hasChosen = useRef(false);
  const search = (next: string): void => {
    hasChosen.current = true;
    setPhrase(next);
    const [first] = occurrences(text, next);
    if (first) cursor.selectText(selectionOf(first));
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const { key, shiftKey } = event;
    if (key === 'Escape' || (key === 'Enter' && matches.length > 0)) view.scrollRef.current?.focus();
    if (!['Enter', 'ArrowDown', 'ArrowUp'].includes(key)) return;
    event.preventDefault();
    if (key === 'Enter' && !shiftKey && hasChosen.current) return;
    hasChosen.current = true;
    const next =
      shiftKey || key === 'ArrowUp'
        ? (matches.findLast(({ start }) => start < offset) ?? matches.at(-1))
        : (matches.find(({ start }) => start > offset) ?? matches[0]);
    if (next) cursor.selectText(selectionOf(next));
  };
  return (
    <span className="find row">
      <small className="muted" aria-live="polite">
        {view.index.isPending && t.loadingText}
        {phrase.trim() && (position > 0 || matches.length === 0) && t.matches(position, matches.length)}
      </small>
      <input
        ref={view.findRef}
        aria-label={t.find}
        placeholder={`${t.find} (F)`}
        disabled={!view.text}
        value={phrase}
        onChange={({ target }) => search(target.value)}
        onKeyDown={onKeyDown}
        onFocus={() => {
          hasChosen.current = false;
        }}
      />
    </span>
  );
}
