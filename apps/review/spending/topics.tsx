// Charts the spending on each topic. A click on a bar limits the page to that topic.
import { Fragment, type ReactNode } from 'react';
import type { SpendingYears } from '#catalogue/browse/spending-schema.ts';
import { noTopic } from '#catalogue/decisions/filter-names.ts';
import { messages as decisionMessages } from '../decisions/messages.ts';
import { useCatalogue } from '../frame/catalogue.ts';
import { useFilters } from '../frame/filters.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { FilterChip } from '../ui/filter-chip.tsx';
import { useTerm } from '../ui/term.tsx';
import { TopicBars } from '../ui/topic-bars.tsx';
import { figuresOf } from './figures.tsx';
import { messages } from './messages.ts';

export function Topics(): ReactNode {
  const t = useMessages(decisionMessages);
  const { statuses } = useMessages(messages);
  const format = useFormat();
  const { values, set } = useFilters(['body', 'from', 'until', 'topic']);
  const { topic: chosen, ...scope } = values;
  const { data } = useCatalogue<SpendingYears>('/v1/spending', { ...scope, countBy: 'topic' });
  const counted = data?.topics?.filter(({ total }) => total !== 0) ?? [];
  if (counted.length === 0) return null;
  if (!data?.hasTopics) return <p className="muted">{t.noTopics}</p>;
  return (
    <section className="card stack">
      <h2>{t.topics}</h2>
      <small className="muted">{t.withoutTopic(data.withoutTopic ?? 0)}</small>
      {(['confirmed', 'unchecked'] as const).map((status) => {
        const bars = counted
          .map((row) => ({ ...row, value: figuresOf(row)[status] }))
          .filter(({ value }) => value !== 0)
          .sort((one, other) => other.value - one.value);
        return (
          bars.length > 0 && (
            <Fragment key={status}>
              <h3>{statuses[status]}</h3>
              {Array.from(
                Map.groupBy(bars, ({ currency }) => currency),
                ([currency, own]) => (
                  <TopicBars
                    key={currency}
                    bars={own.map(({ topic, value }) => ({
                      topic: topic ?? noTopic,
                      value,
                      text: format.money(value, currency, true),
                    }))}
                    chosen={chosen}
                    onChoose={(topic) => set({ topic })}
                  />
                ),
              )}
            </Fragment>
          )
        );
      })}
    </section>
  );
}

/** Shown on every view of the page while a topic is chosen. */
export function ChosenTopic(): ReactNode {
  const t = useMessages(decisionMessages);
  const term = useTerm();
  const { values, set } = useFilters(['topic']);
  const names = values.topic.split(',').map((topic) => term('topicChoice', topic));
  return (
    values.topic !== '' && (
      <div className="row">
        <FilterChip label={`${t.filters.topic}: ${names.join(', ')}`} onRemove={() => set({ topic: '' })} />
      </div>
    )
  );
}
