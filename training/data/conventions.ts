// Rewrites the markup of invented minutes in other conventions, so that the network sees one text under many.
import type { Chance } from '#fixtures/chance.ts';
import { type ConventionWords, conventionWords } from './convention-words.ts';

/** Each element is a paragraph, or several that a tag spans. */
type Convention = (paragraphs: readonly string[], words: ConventionWords, random: Chance) => readonly string[];

/** With the share of typesettings that get each. */
const conventions: readonly (readonly [Convention, number])[] = [
  [withoutSomeDecisions, 0.4],
  [withReportsOnly, 0.3],
  [withRecurringLabels, 0.3],
  [withOtherTallies, 0.6],
  [withBoldMotions, 0.25],
  [withOneNamePerRow, 0.4],
  [withAgendaInFront, 0.25],
];

export function inOtherConventions(markup: string, language: string, random: Chance): string {
  const words = conventionWords(language);
  return conventions
    .reduce((text, [apply, share]) => (random.maybe(share) ? apply(text, words, random) : text), paragraphsOf(markup))
    .join('\n');
}

function paragraphsOf(markup: string): readonly string[] {
  const paragraphs: string[] = [];
  let open = 0;
  for (const line of markup.split('\n').filter((each) => each.trim() !== '')) {
    paragraphs.push(open > 0 ? `${paragraphs.pop()}\n${line}` : line);
    for (const [, closing] of line.matchAll(/<(\/?)(?:d|v|rec|prior|op|closed|a|h)(?: [^<>]{0,60})?>/gu))
      open += closing ? -1 : 1;
  }
  return paragraphs;
}

const isHeading = (paragraph = ''): boolean => paragraph.includes('<h ');
const isLabel = (paragraph = ''): boolean => !isHeading(paragraph) && plain(paragraph).length < 45;
const plain = (paragraph: string): string => paragraph.replaceAll(/<[^<>]{1,70}>|\*\*|__|~~|^[#^> ]{1,6}/gu, '');
const oneOf = (alternatives: string, random: Chance): string => random.pick(alternatives.split('|'));

/** Whether one tag covers the whole paragraph. */
function isOnly(tag: 'd' | 'v', paragraph = ''): boolean {
  const bare = paragraph.replaceAll(/\*\*|^[> ]{1,4}|[. ]{1,2}$/gu, '');
  return bare.startsWith(`<${tag} `) && bare.indexOf(`</${tag}>`) === bare.length - 4;
}

function labelStyle(random: Chance): (label: string) => string {
  const [mark, colon, isUpper] = [random.pick(['**', '**', '**', '__', '']), random.pick(['', ':']), random.maybe(0.2)];
  return (label) => `${mark}${isUpper ? label.toUpperCase() : label}${colon}${mark}`;
}

function itemsOf(paragraphs: readonly string[]): string[][] {
  const starts = paragraphs.flatMap((each, i) => (i === 0 || isHeading(each) ? i : []));
  return starts.map((start, i) => paragraphs.slice(start, starts[i + 1]));
}

/** Some items end after their report, or the network would take the last sentence of any item for its decision. */
function withReportsOnly(paragraphs: readonly string[], _: ConventionWords, random: Chance): string[] {
  return itemsOf(paragraphs).flatMap((item) => {
    const report = item.slice(0, item.findIndex((each, i) => i > 0 && each.includes('<')) + 1).slice(0, -1);
    const kept = report.slice(0, report.findLastIndex((each) => !isLabel(each) && each.endsWith('.')) + 1);
    const holdsMore = /<(?:closed|p|end|date|start|org|body|loc|no)[ >]/u.test(item.join(''));
    return kept.length < 2 || holdsMore || /<op>/u.test(kept.join('')) || random.maybe(0.7) ? item : kept;
  });
}

/** An item that ends with its recommendation decides nothing. */
function withoutSomeDecisions(paragraphs: readonly string[], _: ConventionWords, random: Chance): string[] {
  return itemsOf(paragraphs).flatMap((item) => {
    const kept = item.slice(0, item.findLastIndex((each) => /<\/(?:rec|prior)>/u.test(each)) + 1);
    const holdsMore = /<(?:closed|p|end|date|start)[ >]/u.test(item.join('')) || /<[dv] /u.test(kept.join(''));
    if (kept.length === 0 || holdsMore || random.maybe(0.7)) return item;
    return kept.map((each) => each.replaceAll(/<\/?(?:op|el|of)>/gu, '').replaceAll(/<m [a-z]{1,12}>/gu, '<m other>'));
  });
}

/** Some decisions are also printed before, as the recommendation. */
function withRecurringLabels(paragraphs: readonly string[], words: ConventionWords, random: Chance): readonly string[] {
  if (paragraphs.some((each) => each.includes('<rec>'))) return paragraphs;
  const style = labelStyle(random);
  const [background = '', recommendation = '', decision = ''] = [
    words.background,
    words.recommendation,
    words.decision,
  ].map((each) => style(oneOf(each, random)));
  const repeats = random.maybe(0.4);
  return paragraphs.flatMap((each, i) => {
    const [before, after] = [paragraphs[i - 1], paragraphs[i + 1]];
    if (each.includes('|') || before?.includes('|')) return each;
    if (isOnly('d', each) && !isLabel(before) && !before?.endsWith(':') && (isHeading(after) || isOnly('v', after))) {
      const isRepeated = repeats && each.includes('<d adopted>') && !each.includes('<v ') && plain(each).length > 50;
      return [...(isRepeated ? [recommendation, `<rec>${plain(each)}</rec>`] : []), decision, each];
    }
    const opensItem = /<\/h>[*_.: ]{0,6}$/u.test(before ?? '') && !isLabel(each) && !each.includes('<');
    return opensItem ? [background, each] : each;
  });
}

/** A document keeps one notation. */
function withOtherTallies(paragraphs: readonly string[], words: ConventionWords, random: Chance): string[] {
  const variant = random.int(0, 11);
  const labels = [words.yes, words.no, words.abstain]
    .map((each) => each.split('|'))
    .map((all) => all[variant % all.length]);
  const [lead, passed, failed] = [words.vote, words.passed, words.failed].map((each) => oneOf(each, random));
  const [gap, colon] = [random.pick([' ', ', ', '; ', ' / ', '\n', '\n']), random.pick([': ', ': ', ' '])];
  const notation = random.pick(['label first', 'label first', 'count first', 'figures', 'columns', 'rows']);
  const place = random.pick(['before', 'after', 'none']);
  const tallyOf = (counts: readonly string[]): string => {
    const written = (join: (count: string, label: string) => string): string[] =>
      counts.map((count, i) => join(count, labels[i] ?? ''));
    if (notation === 'figures') return `${lead}: ${counts.join(variant % 2 === 0 ? '-' : ' : ')}`;
    if (notation === 'columns')
      return `${lead}\n| ${written((_, label) => label).join(' | ')} |\n| ${counts.join(' | ')} |`;
    if (notation === 'rows') return `${lead}\n${written((count, label) => `| ${label} | ${count} |`).join('\n')}`;
    const pairs = written((count, label) => (notation === 'count first' ? `${count} ${label}` : label + colon + count));
    return (variant < 6 ? `${lead}:${gap === '\n' ? gap : ' '}` : '') + pairs.join(gap);
  };
  return paragraphs.map((each) => {
    const [tag, result, ...counts] = /<v (pass|fail) (\d{1,3}) (\d{1,3}) (\d{1,3}|-)>/u.exec(each) ?? [];
    if (!tag || !isOnly('v', each) || /<(?!\/?v[ >])/u.test(each)) return each;
    const tally = tallyOf(counts.filter((count) => count !== '-'));
    const [stated, space] = [result === 'pass' ? passed : failed, tally.includes('\n') ? '\n' : ' '];
    const text = place === 'before' ? stated + space + tally : place === 'after' ? tally + space + stated : tally;
    return `${tag}${text.endsWith('|') ? `${text.slice(0, -1)}</v>|` : `${text}</v>`}`;
  });
}

function withBoldMotions(paragraphs: readonly string[], _: ConventionWords, random: Chance): string[] {
  const tags = random.pick([['d'], ['d'], ['v'], ['d', 'v']] as const);
  return paragraphs.map((each) =>
    tags.some((tag) => isOnly(tag, each)) && !each.includes('|')
      ? each.replaceAll('**', '').replaceAll(/^([> ]{0,4})(.{1,5000})$/gmu, '$1**$2**')
      : each,
  );
}

const attendee = /<p [a-z -]{1,30}>[^<>]{1,60}<\/p>(?: \([^()<>]{1,40}\))?/gu;

/** Only lists that hold nothing but a label, names and remarks in brackets. */
function withOneNamePerRow(paragraphs: readonly string[], _: ConventionWords, random: Chance): string[] {
  const order = random.pick(['$1 $2', '$1 $2', '$2, $1', '$2, $1', 'capitals']);
  const layout = random.pick(['lines', 'lines', 'paragraphs', 'bullets', 'beside the label']);
  const reordered = (name: string): string =>
    name.replace(/(?<=>)(\p{Lu}[\p{L}-]{1,30}) (\p{Lu}[\p{L}-]{1,30})(?=<)/u, (_all, given: string, surname: string) =>
      order === 'capitals' ? `${surname.toUpperCase()} ${given}` : order.replace('$1', given).replace('$2', surname),
    );
  return paragraphs.map((each) => {
    const [, label, list = ''] = /^([^<>|:\n]{3,40}:[*_]{0,2}) (<p .{1,3000})$/u.exec(each) ?? [];
    if (!label || !/^(?:[ ,;.]|\b(?:og|och|ja|and|und|en|et|y|e)\b){0,200}$/u.test(list.replaceAll(attendee, '')))
      return each;
    const names = Array.from(list.matchAll(attendee), ([name]) => reordered(name));
    if (layout === 'beside the label') return `| ${label} | ${names.join(' // ')} |`;
    return [label, ...names.map((name) => (layout === 'bullets' ? `• ${name}` : name))].join(
      layout === 'lines' ? ' // ' : '\n',
    );
  });
}

function withAgendaInFront(paragraphs: readonly string[], words: ConventionWords, random: Chance): readonly string[] {
  const entries = paragraphs.flatMap((each) => {
    const [, number, title] = /<h ([^ <>-][^ <>]{0,12})>([^<>|\n]{1,120})<\/h>/u.exec(each) ?? [];
    return number && title ? { number, title: plain(title) } : [];
  });
  const first = paragraphs.findIndex(isHeading);
  const front = paragraphs.slice(0, first).join('\n');
  const hasAgenda = entries.slice(0, 3).some(({ title }) => front.includes(title));
  if (entries.length < 3 || hasAgenda || paragraphs[first]?.includes('|')) return paragraphs;
  const layout = random.pick(['list', 'list', 'bold', 'table', 'pages']);
  const lines = entries.map(({ number, title }, i) => {
    if (layout === 'table') return `| ${number} | ${title} |`;
    const entry = `${number}${/^\d{1,3}$/u.test(number) ? '.' : ''} ${title}`;
    return layout === 'pages'
      ? `${entry} ${'.'.repeat(12)} ${2 + (i >> 1)}`
      : layout === 'bold'
        ? `**${entry}**`
        : entry;
  });
  return paragraphs.toSpliced(first, 0, labelStyle(random)(oneOf(words.agenda, random)), ...lines);
}
