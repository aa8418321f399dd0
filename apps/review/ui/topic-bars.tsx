// Charts a figure for each topic. A click on a bar chooses that topic, and a second click drops the choice.
import './topic-bars.css';
import type { ReactNode } from 'react';
import { noTopic } from '#catalogue/decisions/filter-names.ts';
import { useTerm } from './term.tsx';

interface TopicBarsProps {
  readonly bars: readonly { readonly topic: string; readonly value: number; readonly text: string }[];
  /** With commas. */
  readonly chosen: string;
  onChoose(topic: string): void;
}

export function TopicBars({ bars, chosen, onChoose }: TopicBarsProps): ReactNode {
  const term = useTerm();
  const most = Math.max(1, ...bars.map(({ value }) => value));
  const ordered = bars.toSorted((one, other) => Number(one.topic === noTopic) - Number(other.topic === noTopic));
  return (
    <div className="topic-bars">
      {ordered.map(({ topic, value, text }) => (
        <button
          key={topic}
          type="button"
          aria-pressed={chosen.split(',').includes(topic)}
          onClick={() => onChoose(topic === chosen ? '' : topic)}
        >
          <span>{term('topicChoice', topic)}</span> <span className="nowrap">{text}</span>
          <span
            className={topic === noTopic ? 'topic-bar none' : 'topic-bar'}
            style={{ width: `${(100 * Math.max(0, value)) / most}%` }}
          />
        </button>
      ))}
    </div>
  );
}
