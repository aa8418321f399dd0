// Carries closures over to another outline of the same text, so that changing the headings never opens anything.
import type { MinutesRecord } from '../../schemas/record.ts';
import { itemSpan, overlapIndex } from '../annotations/spans.ts';
import type { MinutesFacts } from '../facts/facts.ts';
import { withClosures } from './closures.ts';

/** `record` was made from `facts` and has its own closures. Adds those that only the rules' outline shows. */
export function withInheritedClosures(record: MinutesRecord, facts: MinutesFacts): MinutesRecord {
  const { segmented, rules = facts.profile?.rules } = facts;
  if (!rules) return record;
  const { meeting, attendance, items, attachments, segmented: outline } = rules;
  const before = withClosures({ ...record, meeting, attendance, items, attachments }, segmented.layout).closures ?? [];
  const own = record.closures ?? [];
  const covered = new Set(own.flatMap((closure) => [...closure.items, ...closure.suspectedItems]));
  const itemsAt = overlapIndex(segmented.items.map((item) => ({ ...itemSpan(item), id: item.id })));
  const uncovered = (ids: readonly string[]): string[] => {
    const now = outline.items.filter(({ id }) => ids.includes(id)).flatMap((item) => itemsAt(itemSpan(item)));
    return [...new Set(now.map(({ id }) => id)).difference(covered)];
  };
  const inherited = before
    .map((closure) => ({
      ...closure,
      items: uncovered(closure.items),
      suspectedItems: uncovered(closure.suspectedItems),
    }))
    .filter((closure) =>
      closure.scope === 'document'
        ? !own.some(({ scope }) => scope === 'document')
        : closure.items.length + closure.suspectedItems.length > 0,
    );
  const closed = new Set(inherited.flatMap((closure) => closure.items));
  return {
    ...record,
    items: record.items.map((item) => (closed.has(item.id) ? { ...item, public: false } : item)),
    closures: [...own, ...inherited],
  };
}
