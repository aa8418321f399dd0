// Warns in a row of the list that its document will be skipped when several are approved.
import { useQuery } from '@tanstack/react-query';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import { suggestedObstacle } from '#pipeline/public/obstacles.ts';
import type { MaskSuggestionList } from '#schemas/edits/masks.ts';
import { api } from '../frame/api.ts';
import { useMessages } from '../frame/language.tsx';
import { messages } from './messages.ts';

interface Props {
  readonly id: string;
  readonly revision: string | undefined;
  /** The one that its record shows. */
  readonly recorded: string | undefined;
}

/** Suggested masks take long to find, so only a row that has come into view asks for them. */
export function Obstacle({ id, revision, recorded }: Props): ReactNode {
  const t = useMessages(messages);
  const place = useRef<HTMLDivElement>(null);
  const [isSeen, setSeen] = useState(false);
  useEffect(() => {
    const observer = new IntersectionObserver(
      (entries) => entries.some(({ isIntersecting }) => isIntersecting) && setSeen(true),
      { rootMargin: '50%' },
    );
    if (place.current) observer.observe(place.current);
    return () => observer.disconnect();
  }, []);
  const { data } = useQuery({
    queryKey: ['masks', id, 'obstacle', revision],
    queryFn: ({ signal }) => api<MaskSuggestionList>(`/v1/documents/${id}/mask-suggestions`, { signal }),
    gcTime: 0,
    enabled: isSeen && !recorded,
  });
  const obstacle = recorded ?? (data && suggestedObstacle(data));
  return (
    <div ref={place}>
      {obstacle && (
        <p className="notice warning">
          {t.willBeSkipped} {t.obstacles[obstacle]?.replace(t.skipped, '')}
        </p>
      )}
    </div>
  );
}
