// Says beside a count which meetings of its period the archive lacks.
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import { type MissingMeeting, missingText } from '#schemas/missing-meeting.ts';
import { useLanguage } from '../frame/language.tsx';

export function MissingNotice({ meetings }: { readonly meetings: readonly MissingMeeting[] | undefined }): ReactNode {
  const text = missingText(meetings, useLanguage().language);
  return (
    text && (
      <p className="notice warning">
        <Link href="/check-up">{text}</Link>
      </p>
    )
  );
}
