// The chart of the listed decisions over time or by topic. A click on a bar narrows the list to it.
import { lazy, type ReactNode, Suspense, useMemo } from 'react';
import type { DecisionPage } from '#catalogue/decisions/schema.ts';
import { useFormat } from '../frame/format.ts';
import { useLanguage, useMessages } from '../frame/language.tsx';
import { withQuery } from '../frame/links.ts';
import { Button } from '../ui/button.tsx';
import { TopicBars } from '../ui/topic-bars.tsx';
import { messages } from './messages.ts';
import { type Period, type PeriodKind, periodKinds, periodsOf } from './periods.ts';
import type { View } from './view.ts';

const Bars = lazy(async () => ({ default: (await import('./bars.tsx')).Bars }));

/** A longer time is shown by year, unless the user chooses otherwise. */
const maxMonths = 36;

export function Chart({ summary, view }: { readonly summary: DecisionPage; readonly view: View }): ReactNode {
  const { counts = {}, facets, hasTopics, withoutTopic = 0 } = summary;
  const isByTopic = (view.values.by === 'topic' || !counts.year?.[0]?.value) && hasTopics === true;
  const format = useFormat();
  const t = useMessages(messages);
  const { language } = useLanguage();
  const fitting: PeriodKind = periodsOf('month', counts.month ?? []).length > maxMonths ? 'year' : 'month';
  const kind = periodKinds.find((each) => each === view.values.by) ?? fitting;
  const address = withQuery('', view.values);
  const bars = useMemo(() => {
    const values = Object.fromEntries(new URLSearchParams(address));
    const months = new Intl.DateTimeFormat(language, { month: 'short', year: 'numeric', timeZone: 'UTC' });
    return periodsOf(kind, counts[kind] ?? []).map((period) => {
      const { key, from, count } = period;
      const label = {
        year: key,
        quarter: t.quarter(key.slice(0, 4), key.slice(-1)),
        month: months.format(new Date(from)),
      }[kind];
      const changes = narrowed(period, values);
      const href = withQuery('/decisions', { ...values, ...changes });
      return { key, label, count, changes, href, description: `${label}: ${t.count(count)}` };
    });
  }, [counts, kind, address, language, t]);
  const undated = counts.year?.find(({ value }) => value === null)?.count;
  if (bars.length === 0 && !(hasTopics && summary.total > 0)) return null;
  return (
    <section className="card decision-chart" aria-label={t.chart}>
      <div className="row spread">
        <small className="muted">
          {t.chartHelp} {isByTopic ? t.withoutTopic(withoutTopic) : undated && t.undated(undated)}{' '}
          {!hasTopics && t.noTopics}
        </small>
        <div className="row">
          {periodKinds.map((each) => (
            <Button key={each} small aria-pressed={each === kind && !isByTopic} onClick={() => view.set({ by: each })}>
              {t.periods[each]}
            </Button>
          ))}
          {hasTopics && (
            <Button small aria-pressed={isByTopic} onClick={() => view.set({ by: 'topic' })}>
              {t.topics}
            </Button>
          )}
        </div>
      </div>
      {isByTopic ? (
        <TopicBars
          bars={(facets?.topic ?? []).map(({ value, count }) => ({
            topic: value,
            value: count,
            text: format.number(count),
          }))}
          chosen={view.values.topic}
          onChoose={(topic) => view.set({ topic })}
        />
      ) : (
        <Suspense fallback={<div className="decision-bars" />}>
          <Bars bars={bars} onChoose={(key) => view.set(bars.find((bar) => bar.key === key)?.changes ?? {})} />
        </Suspense>
      )}
    </section>
  );
}

/** Dates that were already chosen within the period stay, so that the list has as many rows as the bar. */
function narrowed(
  period: Period,
  { from = '', until = '' }: Readonly<Record<string, string>>,
): Record<'from' | 'until' | 'by', string> {
  return {
    from: from > period.from ? from : period.from,
    until: until !== '' && `${until}~` < period.until ? until : period.until,
    by: '',
  };
}
