// Says why the text outside the items of a document is withheld, although no item is.
import type { ReactNode } from 'react';
import { publishingMessages } from '../document/messages/publishing.ts';
import { useMessages } from '../frame/language.tsx';

export function Remark({ words }: { readonly words: string }): ReactNode {
  return (
    <p className="notice warning">
      {useMessages(publishingMessages).remark} <q>{words}</q>
    </p>
  );
}
