// Says which fact a lost correction was of, and what it changed.
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import { useMessages } from '#apps/review/frame/language.tsx';
import { links } from '#apps/review/frame/links.ts';
import type { LostCorrection } from '#schemas/replacement.ts';
import { factMessages } from '../messages/facts.ts';
import { versionMessages } from './messages.ts';

export function LostCorrectionText({ lost }: { readonly lost: LostCorrection }): ReactNode {
  const t = useMessages(versionMessages);
  const subjects: Readonly<Record<string, string>> = { ...useMessages(factMessages).kinds, ...t.subjects };
  const { document, subject, quote, values } = lost;
  return (
    <>
      <Link href={links.document(document)}>{subjects[subject] ?? t.correction}</Link> {quote && <q>{quote}</q>}
      {values.length > 0 && ` ${t.correctedTo} ${values.join(', ')}`}
    </>
  );
}
