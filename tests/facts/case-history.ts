// Adds an invented history, with its own absentees, votes, dissent and decisions, to an item of invented minutes.
import { hull, spansIn } from '#extractors/annotations/spans.ts';
import { type Chance, chanceOf } from '#fixtures/chance.ts';
import { parseSource } from '#training/data/markup.ts';
import { randomStyle } from '#training/data/styles.ts';
import { typeset } from '#training/data/typeset.ts';

/** Label, two bodies, word for an item, label of absentees, vote, label of a decision, result, dissent. */
export const wordings: Record<string, string> = {
  da: 'Beslutningshistorik|Havneudvalget|Ældrerådet|punkt|Fraværende|For stemte 5, imod stemte 2.|Beslutning|Godkendt med et tilskud på 47.110 kr.|stemte imod',
  no: 'Tidligere behandling|Havneutvalget|Eldrerådet|sak|Forfall|Vedtatt med 5 mot 2 stemmer.|Vedtak|Tilskudd på kr 47 110 godkjennes.|stemte imot',
  sv: 'Tidigare behandling|Hamnutskottet|Fritidsnämnden|§|Frånvarande|Omröstningen gav 5 ja-röster och 2 nej-röster.|Beslut|Ett bidrag på 47 110 kr godkänns.|reserverar sig',
  fi: 'Päätöshistoria|Satamalautakunta|Liikuntajaosto|§|Poissa|Ehdotus hyväksyttiin äänin 5-2.|Päätös|Hyväksyttiin 47 110 euron avustus.|jätti eriävän mielipiteen',
  de: 'Bisherige Beschlüsse|Hafenausschuss|Seniorenbeirat|TOP|Entschuldigt|Ja: 5 Nein: 2|Beschluss|Der Zuschuss von 47.110 Euro wird genehmigt.|stimmte dagegen',
  nl: 'Eerdere besluitvorming|Havencommissie|Commissie Sport|punt|Afwezig|Aangenomen met 5 stemmen voor en 2 tegen.|Besluit|De subsidie van 47.110 euro wordt goedgekeurd.|stemde tegen',
  en: 'Decision history|Harbour Committee|Leisure Committee|item|Absent|Motion carried 5-2.|Decision|A grant of $47,110 was approved.|voted against',
  fr: 'Décisions antérieures|Commission du port|Commission des sports|point|Absent|Adopté par 5 voix pour et 2 contre.|Décision|La subvention de 47 110 euros est approuvée.|a voté contre',
  es: 'Acuerdos anteriores|Comisión de Puertos|Comisión de Deportes|punto|Ausente|Aprobado por 5 votos a favor y 2 en contra.|Acuerdo|Se aprueba una ayuda de 47.110 euros.|votó en contra',
  pt: 'Deliberações anteriores|Comissão de Portos|Comissão de Desporto|ponto|Ausente|Aprovado com 5 votos a favor e 2 contra.|Deliberação|Aprovado um apoio de 47.110 euros.|votou contra',
};

/** Null unless the minutes have a date, and an item with a decision that another item follows. */
export function withHistory(markup: string, name: string, chance: Chance) {
  const [label, first, second, item, absent, vote, decision, result = '', dissent] =
    wordings[name.slice(0, 2)]?.split('|') ?? [];
  const year = Number(/<date (\d{4})/u.exec(markup)?.[1]) - 1;
  const lines = markup.split('\n').filter((line) => line.trim() !== '');
  const headings = lines.flatMap((line, i) => (line.includes('<h ') ? i : []));
  const ends = headings.filter((at, i) => i > 0 && /<\/[dv]>/u.test(lines[at - 1] ?? '') && !lines[at]?.includes('|'));
  if (!year || ends.length === 0) return null;
  const end = chance.pick(ends);
  const start = headings[headings.indexOf(end) - 1] ?? 0;
  const own = lines.findIndex((line, i) => i > start && i < end && line.replaceAll(/[*_:]/gu, '') === decision);
  const at = own >= 0 && chance.maybe(0.5) ? own : end;
  const [style, isBold, hasLabel] = [chance.pick([0, 1, 2]), chance.maybe(0.5), chance.maybe(0.5)];
  const entries = [first, second].slice(chance.pick([0, 1])).map((body, i) => {
    const day = `2${i}.03.${year}`;
    const head = [`${body}, ${day}, ${item} 7${i}`, `${day} ${body}`, `${body} ${day}:`][style];
    const text = [
      `${absent}: Ulf Zetterqvist`,
      vote,
      hasLabel ? `${decision}: ${result}` : result,
      `Yrsa Quiller ${dissent}.`,
    ];
    return { date: `${year}-03-2${i}`, lines: [isBold ? `**${head}**` : head, ...text] };
  });
  const history = [`**${label}**`, ...entries.flatMap((entry) => entry.lines)].join('\n');
  const added = lines.toSpliced(at, 0, history).join('\n');
  return { ...pagesOf(added, name, at, history.split('\n').length), dates: entries.map(({ date }) => date), result };
}

/** The pages with and without some lines. All other words keep their place, since page breaks alone move the tagger's scores. */
function pagesOf(markup: string, name: string, at: number, count: number) {
  const source = parseSource(markup);
  const { document: whole, words } = typeset(source, randomStyle(chanceOf(0).fork(name), false));
  const span = hull(source.lines.slice(at, at + count).flatMap(({ cells }) => cells));
  const erased = new Set(spansIn(words, span).map(({ page, box }) => [page, ...box].join()));
  const pages = whole.pages.map((page) => ({
    ...page,
    words: page.words.filter(({ box }) => !erased.has([page.number, ...box].join())),
  }));
  return { whole, plain: { ...whole, pages } };
}
