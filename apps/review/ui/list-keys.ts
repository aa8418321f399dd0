// Keyboard shortcuts of list pages: / focuses the search field, and J, K and the arrow keys move between rows.
import { useEffect } from 'react';

const steps: Readonly<Record<string, number>> = { j: 1, k: -1, ArrowDown: 1, ArrowUp: -1 };

/** Rows are the links with the attribute `data-row`. */
export function useListKeys(): void {
  useEffect(() => {
    addEventListener('keydown', onKeyDown);
    return () => removeEventListener('keydown', onKeyDown);
  }, []);
}

function onKeyDown(event: KeyboardEvent): void {
  const { target, key } = event;
  if (event.ctrlKey || event.metaKey || event.altKey || event.isComposing) return;
  const next = target instanceof HTMLElement && !target.closest('dialog') ? destination(target, key) : null;
  if (!next) return;
  event.preventDefault();
  next.focus();
}

function destination(from: HTMLElement, key: string): HTMLElement | null | undefined {
  // The page's own filter comes after the search box in the header.
  const field = [...document.querySelectorAll<HTMLElement>('input[type=search]')].slice(0, 2).at(-1);
  const rows = [...document.querySelectorAll<HTMLElement>('[data-row]')];
  if (from.matches('input, select, textarea')) return from === field && key === 'ArrowDown' ? rows[0] : null;
  if (key === '/') return field;
  const step = steps[key];
  const index = rows.indexOf(from);
  // Outside the list, the arrow keys keep scrolling the page.
  if (step === undefined || (index < 0 && key.startsWith('Arrow'))) return null;
  return rows[Math.max(0, index + step)];
}
