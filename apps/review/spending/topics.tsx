// Charts the spending on each topic. A click on a bar limits the page to that topic.
import type { ReactNode } from 'react';
import type { SpendingYears } from '../../../catalogue/browse/spending-schema.ts';
import { noTopic } from '../../../catalogue/decisions/filter-names.ts';
import { messages as decisionMessages } from '../decisions/messages.ts';
import { useCatalogue } from '../frame/catalogue.ts';
import { useFilters } from '../frame/filters.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { FilterChip } from '../ui/filter-chip.tsx';
import { useTerm } from '../ui/term.tsx';
import { TopicBars } from '../ui/topic-bars.tsx';
import { messages } from './messages.ts';

export function Topics(): ReactNode {
  const t = useMessages(decisionMessages);
  const { furtherUnknown } = useMessages(messages);
  const format = useFormat();
  const { values, set } = useFilters(['body', 'from', 'until', 'topic']);
  const { topic: chosen, ...scope } = values;
  const { data } = useCatalogue<SpendingYears>('/v1/spending', { ...scope, countBy: 'topic' });
  const counted = data?.topics?.filter(({ total }) => total !== 0) ?? [];
  if (counted.length === 0) return null;
  if (!data?.hasTopics) return <p className="muted">{t.noTopics}</p>;
  const unknown = Array.from(
    Map.groupBy(data.topics ?? [], ({ currency }) => currency),
    ([currency, own]) => ({ currency, sum: own.reduce((sum, each) => sum + each.unknownTotal, 0) }),
  ).flatMap(({ currency, sum }) => (sum > 0 ? furtherUnknown(format.money(sum, currency, true)) : []));
  return (
    <section className="card">
      <h2>{t.topics}</h2>
      <small className="muted">{[t.withoutTopic(data.withoutTopic ?? 0), ...unknown].join(' ')}</small>
      {Array.from(
        Map.groupBy(counted, ({ currency }) => currency),
        ([currency, own]) => (
          <TopicBars
            key={currency}
            bars={own.map(({ topic, total }) => ({
              topic: topic ?? noTopic,
              value: total,
              text: format.money(total, currency, true),
            }))}
            chosen={chosen}
            onChoose={(topic) => set({ topic })}
          />
        ),
      )}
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
