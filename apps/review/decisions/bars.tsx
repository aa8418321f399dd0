// Draws the bars of the chart with Observable Plot. Only the page Decisions loads this module.
import { barY, gridY, plot, ruleY, text } from '@observablehq/plot';
import { type ReactNode, useEffect, useEffectEvent, useRef, useState } from 'react';

export interface Bar {
  readonly key: string;
  readonly label: string;
  /** For a tooltip and a screen reader. */
  readonly description: string;
  readonly count: number;
  readonly href: string;
}

interface BarsProps {
  readonly bars: readonly Bar[];
  onChoose(key: string): void;
}

/** CSS pixels. */
const sizes = { height: 150, margin: 40, label: 68, figure: 26, widestBar: 110 };

export function Bars({ bars, onChoose }: BarsProps): ReactNode {
  const ref = useRef<HTMLDivElement>(null);
  const [width, setWidth] = useState(0);
  const choose = useEffectEvent(onChoose);
  useEffect(() => {
    const observer = new ResizeObserver(([entry]) => setWidth(Math.floor(entry?.contentRect.width ?? 0)));
    if (ref.current) observer.observe(ref.current);
    return () => observer.disconnect();
  }, []);
  useEffect(() => {
    if (width > 0) ref.current?.replaceChildren(drawn(bars, width, (key) => choose(key)));
  }, [bars, width]);
  return <div ref={ref} className="decision-bars" />;
}

function drawn(bars: readonly Bar[], width: number, onChoose: BarsProps['onChoose']): Element {
  const step = (width - sizes.margin) / bars.length;
  const inset = Math.max(0, (0.9 * step - sizes.widestBar) / 2);
  const filled = bars.filter(({ count }) => count > 0);
  const most = Math.max(...filled.map(({ count }) => count));
  const labels = new Map(bars.map(({ key, label }) => [key, label]));
  const ticks = [...labels.keys()].filter((_, index) => index % Math.ceil(sizes.label / step) === 0);
  const yTicks = Math.min(3, most);
  const chart = plot({
    ...{ width, height: sizes.height, marginLeft: sizes.margin, marginRight: 16, marginTop: 18, marginBottom: 22 },
    x: {
      type: 'band',
      domain: labels.keys(),
      ticks,
      tickFormat: (key) => labels.get(key),
      tickSize: 0,
      label: null,
      round: false,
    },
    y: { domain: [0, most], ticks: yTicks, tickFormat: 'd', tickSize: 0, label: null },
    marks: [
      gridY({ ticks: yTicks }),
      barY(filled, { x: 'key', y: 'count', insetLeft: inset, insetRight: inset, className: 'counts' }),
      step >= sizes.figure ? text(filled, { x: 'key', y: 'count', text: ({ count }) => String(count), dy: -8 }) : null,
      ruleY([0]),
      // The whole column is the link, because a low bar is hard to hit.
      barY(filled, { x: 'key', y: most, href: 'href', title: 'description', className: 'columns' }),
    ],
  });
  // The content security policy forbids inline style sheets, so decisions.css has these rules.
  chart.querySelector('style')?.remove();
  for (const group of chart.querySelectorAll('g[aria-label]')) {
    group.removeAttribute('aria-label');
    if (!group.querySelector('a')) group.setAttribute('aria-hidden', 'true');
  }
  for (const [index, link] of chart.querySelectorAll('a').entries()) {
    const { key = '', description = '' } = filled[index] ?? {};
    link.setAttribute('aria-label', description);
    link.addEventListener('click', (event) => {
      if (event.ctrlKey || event.metaKey || event.shiftKey) return;
      event.preventDefault();
      onChoose(key);
    });
  }
  return chart;
}
