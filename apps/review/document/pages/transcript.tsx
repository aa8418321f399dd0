// The text of the pages in plain type, for those who cannot read the handwriting. It shares their selection.
import { CommandContext } from '../commands/commands.ts';
import { LineForm } from './line-form.tsx';
import './transcript.css';
import { Fragment, memo, type ReactNode, use, useEffect, useMemo, useRef, useState } from 'react';
import { useMessages } from '#apps/review/frame/language.tsx';
import type { Span } from '#extractors/text/span.ts';
import { passageOf } from '../facts/facts.ts';
import { messages } from '../messages/page.ts';
import { useWorkspace } from '../workspace.ts';
import { type IndexedText, unitAt } from './selection.ts';

export function Transcript(): ReactNode {
  const t = useMessages(messages);
  const { view, cursor } = useWorkspace();
  const { editLine } = use(CommandContext);
  const frame = useRef<HTMLElement>(null);
  // The earlier text stays while a corrected one loads, so that the pane keeps its width and position.
  const [text, setText] = useState(view.text);
  if (view.text && view.text !== text) setText(view.text);
  const pages = useMemo(
    () => [...Map.groupBy(text?.lines ?? [], ({ page }) => page)].sort(([a], [b]) => a - b),
    [text],
  );
  const { start = 0, end = 0 } = cursor.span ?? (cursor.fact && passageOf(cursor.fact)) ?? {};
  useEffect(() => {
    const page = frame.current?.querySelector(`[data-transcript="${view.currentPage}"]`);
    const [own, shown] = [page?.getBoundingClientRect(), frame.current?.getBoundingClientRect()];
    if (own && shown && (own.bottom < shown.top || own.top > shown.bottom)) page?.scrollIntoView();
  }, [view.currentPage]);
  useEffect(() => {
    if (end > start) frame.current?.querySelector('mark')?.scrollIntoView({ block: 'nearest' });
  }, [start, end]);
  useEffect(() => {
    // The button may be released outside the transcript.
    const select = ({ target }: MouseEvent): void => {
      if (target instanceof Element && (target.closest('form') || document.activeElement?.closest('.line-form')))
        return;
      const span = frame.current && view.text && takeSelection(frame.current, view.text);
      if (!span || !text) return;
      cursor.selectText({ anchor: unitAt(text, 'word', span.start), head: unitAt(text, 'word', span.end) });
      view.scrollRef.current?.focus();
    };
    addEventListener('mouseup', select);
    return () => removeEventListener('mouseup', select);
  });
  if (!text) return null;
  return (
    <section
      ref={frame}
      className={cursor.span ? 'transcript selecting' : 'transcript'}
      aria-label={t.transcript}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls
      tabIndex={0}
      onDoubleClick={({ target }) => {
        const line = target instanceof Element && target.closest('p');
        // A selected word may begin in the line above.
        if (editLine && line)
          view.editLine(
            Math.min(
              Math.max(start, Number(line.dataset.start)),
              Number(line.dataset.start) + line.textContent.length - 1,
            ),
          );
      }}
    >
      {pages.map(([page, lines]) => {
        const isMarked = lines.some((line) => line.start < end && start < line.end);
        const model = view.pages.find(({ number }) => number === page)?.machineTranscription?.model;
        return (
          <div key={page} data-transcript={page}>
            <h2>{`${t.page} ${page}${model ? ` · ${t.transcribedBy(model)}` : ''}`}</h2>
            <Lines
              page={page}
              edited={view.editedLine ?? -1}
              text={text.text}
              lines={lines}
              start={isMarked ? start : 0}
              end={isMarked ? end : 0}
            />
          </div>
        );
      })}
    </section>
  );
}

interface LinesProps extends Span {
  readonly text: string;
  readonly lines: readonly Span[];
  readonly page: number;
  readonly edited: number;
}

const Lines = memo(
  ({ text, lines, start, end, page, edited }: LinesProps): ReactNode =>
    lines.map((line) => {
      const [from, to] = [start, end].map((offset) => Math.min(line.end, Math.max(line.start, offset)));
      return (
        <Fragment key={line.start}>
          <p data-start={line.start}>
            {text.slice(line.start, from)}
            {from !== to && <mark>{text.slice(from, to)}</mark>}
            {text.slice(to, line.end)}
          </p>
          {line.start <= edited && edited < line.end && <LineForm page={page} offset={edited} />}
        </Fragment>
      );
    }),
);

/** Clears the browser's selection in the transcript, and returns the offsets of its first and last character. */
function takeSelection(frame: HTMLElement, { text, bodyEnd }: IndexedText): Span | null {
  const selection = getSelection();
  const range = selection?.rangeCount ? selection.getRangeAt(0) : null;
  if (!range || !frame.contains(selection?.anchorNode ?? null)) return null;
  const spans = [...frame.querySelectorAll<HTMLElement>('[data-start]')]
    .filter((line) => range.intersectsNode(line))
    .map((line) => {
      const offsetOf = (node: Node, offset: number): number | undefined => {
        if (!line.contains(node)) return undefined;
        const before = new Range();
        before.setStart(line, 0);
        before.setEnd(node, offset);
        return String(before).length;
      };
      const start = Number(line.dataset.start);
      return {
        start: start + (offsetOf(range.startContainer, range.startOffset) ?? 0),
        end: start + (offsetOf(range.endContainer, range.endOffset) ?? line.textContent.length),
      };
    })
    .filter(({ start, end }) => range.collapsed || text.slice(start, end).trim() !== '');
  selection?.removeAllRanges();
  // Running headers and footers follow the body in the text, so reaching one would select all later pages.
  const inBody = spans.filter(({ start }) => start < bodyEnd);
  const [first, last] = inBody.length > 0 ? [inBody[0], inBody.at(-1)] : [spans[0], spans.at(-1)];
  if (!first || !last) return null;
  const selected = text.slice(first.start, last.end);
  const start = last.end - selected.trimStart().length;
  return { start, end: Math.max(start, first.start + selected.trimEnd().length - 1) };
}
