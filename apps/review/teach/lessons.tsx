// Says in plain words what a profile has learned, and what that does to the previewed documents.
import type { ReactNode } from 'react';
import type { Effect, Lesson, Preview } from '#schemas/learning/teaching.ts';
import { factMessages } from '../document/messages/facts.ts';
import { useMessages } from '../frame/language.tsx';
import { useTerm } from '../ui/term.tsx';
import { lessonMessages } from './lesson-messages.ts';

/** Phrases quoted per lesson. A roster can have hundreds. */
const maxPhrases = 8;

export function Lessons({ preview }: { readonly preview: Preview }): ReactNode {
  const { lessons, effects, turnedOff, newMembers = [], renamed = [] } = preview;
  const names = renamed.map(({ from, to }) => `${from} → ${to ?? '–'}`);
  const t = useMessages(lessonMessages);
  const term = useTerm();
  const { kinds } = useMessages(factMessages);
  const labels: Readonly<Record<string, string>> = t.labels;
  const introOf = ({ list, meaning }: Lesson): string | undefined => {
    if (list === 'labels') return labels[meaning ?? ''];
    return list === 'outcomes' ? t.outcome(term('outcome', meaning ?? '')) : t.lists[list];
  };
  const countsOf = (effect: Effect): string[] =>
    (['added', 'changed', 'removed'] as const).flatMap((kind) => (effect[kind] > 0 ? t[kind](effect[kind]) : []));
  const plurals: Readonly<Record<string, string>> = t.roles;
  return (
    <section className="card stack">
      <h2>{t.title}</h2>
      {newMembers.length > 0 && <p className="notice warning">{t.newMembers(newMembers.join(', '))}</p>}
      {names.length > 0 && <p className="notice warning">{t.renamed(names.join('; '))}</p>}
      <ul className="teach-lessons">
        <li>{t.appearance}</li>
        {lessons.map((lesson) => (
          <li key={`${lesson.list} ${lesson.meaning}`}>
            {introOf(lesson)}:{' '}
            <strong>
              {lesson.phrases
                .slice(0, maxPhrases)
                .map((phrase) => `“${phrase}”`)
                .join(', ')}
            </strong>
            {lesson.phrases.length > maxPhrases && ` ${t.more(lesson.phrases.length - maxPhrases)}`}
          </li>
        ))}
        {turnedOff.length > 0 && <li>{t.turnedOff(turnedOff.map((group) => t.groups[group]).join(', '))}</li>}
      </ul>
      {effects.length > 0 && (
        <>
          <h3>{t.effects}</h3>
          <ul className="teach-lessons">
            {effects.map((effect) => (
              <li key={effect.role}>
                {plurals[effect.role] ?? kinds[effect.role]}: {countsOf(effect).join(', ')}
              </li>
            ))}
          </ul>
        </>
      )}
    </section>
  );
}
