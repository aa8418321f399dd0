// A short status label.
import type { ComponentProps, ReactNode } from 'react';

export type Tone = 'neutral' | 'success' | 'warning' | 'danger' | 'info';

export function Badge({ tone = 'neutral', ...rest }: ComponentProps<'span'> & { readonly tone?: Tone }): ReactNode {
  return <span className={`badge ${tone}`} {...rest} />;
}
