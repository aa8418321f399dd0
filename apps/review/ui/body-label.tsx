// The name of a body, followed in small print by its organization and a detail.
import type { ReactNode } from 'react';
import { bodyNames } from './body-names.ts';

interface Props {
  readonly body: string | null | undefined;
  readonly organization: string | null | undefined;
  readonly detail?: string;
}

export function BodyLabel({ body, organization, detail }: Props): ReactNode {
  const [name, ...rest] = bodyNames(body, organization);
  return (
    <>
      {name} <small className="muted">{[...rest, detail].filter(Boolean).join(' · ')}</small>
    </>
  );
}
