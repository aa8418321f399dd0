// The button that rolls a profile back, after a confirmation.
import { useMutation } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { useLocation } from 'wouter';
import type { LearningJob, Preview } from '#schemas/learning/teaching.ts';
import { api } from '../frame/api.ts';
import { useMessages } from '../frame/language.tsx';
import { Button } from '../ui/button.tsx';
import { Dialog } from '../ui/dialog.tsx';
import { Failure } from '../ui/failure.tsx';
import { messages } from './messages.ts';

export function RollBack({ profile }: { readonly profile: Pick<Preview, 'name' | 'hash'> }): ReactNode {
  const t = useMessages(messages);
  const [, navigate] = useLocation();
  const [isAsking, setAsking] = useState(false);
  const { mutate, error, isPending } = useMutation({
    mutationFn: () => api<LearningJob>(`/v1/profiles/${profile.hash}/rollback`, { method: 'POST' }),
    onSuccess: ({ id }) => navigate(`/teach?job=${id}`),
  });
  return (
    <>
      <Button onClick={() => setAsking(true)}>{t.rollBack}</Button>
      {isAsking && (
        <Dialog title={t.rollBackTitle(profile.name)} onClose={() => setAsking(false)}>
          <div className="stack">
            <p>{t.rollBackText}</p>
            <Failure error={error} />
            <div className="row">
              <Button variant="primary" disabled={isPending} onClick={() => mutate()}>
                {t.rollBack}
              </Button>
              <Button onClick={() => setAsking(false)}>{t.cancel}</Button>
            </div>
          </div>
        </Dialog>
      )}
    </>
  );
}
