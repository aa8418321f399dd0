// Sets the title of the browser tab.
import { useEffect } from 'react';

export function useTitle(title: string | null | undefined): void {
  useEffect(() => {
    document.title = title ? `${title} · minutebook` : 'minutebook';
  }, [title]);
}
