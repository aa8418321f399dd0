// The part of the check-up that concerns privacy: the prompts that recur, and the answers that were given.
import { type ReactNode, useRef, useState } from 'react';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { lookAlikeMessages } from '../look-alikes/messages.ts';
import { Button } from '../ui/button.tsx';
import { Failure } from '../ui/failure.tsx';
import { useAnswering } from './answering.tsx';
import { promptMessages } from './messages.ts';
import { usePrompts } from './requests.ts';

/** Prompts that are shown at first. The next ones appear as these are answered. */
const firstPrompts = 5;

export function ArchivePrompts(): ReactNode {
  const t = useMessages(promptMessages);
  const { more } = useMessages(lookAlikeMessages);
  const format = useFormat();
  const heading = useRef<HTMLHeadingElement>(null);
  const { prompts, openings, error } = usePrompts();
  const { show, restore, undo, view } = useAnswering(() => heading.current?.focus({ preventScroll: true }));
  const [rows, setRows] = useState(firstPrompts);
  const open = prompts.filter(({ dismissed }) => !dismissed);
  const answers = prompts.length - open.length + openings.length;
  const card = (key: string, text: string, note: string, button: ReactNode): ReactNode => (
    <div key={key} className="card doubt">
      <div className="stack">
        <p id={`prompt-${key}`}>{text}</p>
        <small className="muted">{note}</small>
      </div>
      {button}
    </div>
  );
  const button = (key: string, label: string, onClick: () => void, variant?: 'primary'): ReactNode => (
    <Button variant={variant ?? 'default'} aria-describedby={`prompt-${key}`} onClick={onClick}>
      {label}
    </Button>
  );
  return (
    <>
      {prompts.length + openings.length > 0 && (
        <h2 ref={heading} tabIndex={-1}>
          {t.heading}
        </h2>
      )}
      <Failure error={error} />
      {view}
      {open.slice(0, rows).map((each) =>
        card(
          each.id,
          t.subject(each),
          t.extent(each),
          button(each.id, t.show, () => show(each), 'primary'),
        ),
      )}
      {open.length > rows && (
        <div>
          <Button onClick={() => setRows(Infinity)}>{more(open.length - rows)}</Button>
        </div>
      )}
      {answers > 0 && (
        <details className="stack">
          <summary>{t.answers(answers)}</summary>
          <div className="stack">
            {openings.map((each) =>
              card(
                each.id,
                `${t.opened(each.places)} “${each.text}…”`,
                `${each.author} · ${format.dateTime(each.time)}`,
                button(each.id, t.undo, () => undo(each)),
              ),
            )}
            {prompts
              .filter(({ dismissed }) => dismissed)
              .map((each) =>
                card(
                  each.id,
                  t.dismissed(each),
                  t.extent(each),
                  button(each.id, t.undo, () => restore(each)),
                ),
              )}
          </div>
        </details>
      )}
    </>
  );
}
