// A modal dialog, open while it is mounted. The browser traps the focus, restores it and handles Escape.
import { type ReactNode, useId, useLayoutEffect, useRef } from 'react';
import { useMessages } from '../frame/language.tsx';
import { Button } from './button.tsx';
import { messages } from './messages.ts';

interface DialogProps {
  readonly title: string;
  readonly wide?: boolean;
  readonly children: ReactNode;
  onClose(): void;
}

export function Dialog({ title, wide = false, children, onClose }: DialogProps): ReactNode {
  const t = useMessages(messages);
  const ref = useRef<HTMLDialogElement>(null);
  const titleId = useId();
  useLayoutEffect(() => {
    const dialog = ref.current;
    dialog?.showModal();
    return () => dialog?.close();
  }, []);
  // The close button comes last, so that the first field gets the focus.
  return (
    <dialog ref={ref} className={wide ? 'dialog wide' : 'dialog'} aria-labelledby={titleId} onCancel={onClose}>
      <h2 id={titleId}>{title}</h2>
      {children}
      <Button variant="quiet" className="dialog-close" aria-label={t.close} onClick={onClose}>
        ×
      </Button>
    </dialog>
  );
}
