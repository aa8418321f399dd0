// The words that a decision adopts or rejects, shown below it.
import './case.css';
import type { ReactNode } from 'react';

export function Operative({ text }: { readonly text: string | null }): ReactNode {
  return text && <blockquote className="case-operative">{text}</blockquote>;
}
