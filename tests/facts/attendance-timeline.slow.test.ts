// Who was there for each of six items, after arrivals, departures, returns and recusals.
import type { MinutesRecord } from '#schemas/record.ts';
import { belowHeader, type FrameName, reader } from './minutes-frames.ts';
import { type Case, testFacts } from './table.ts';

/** For each language: six titles, and a decision. */
const business: Partial<Record<FrameName, readonly [string, string]>> = {
  en: ['Budget|Harbour|Festival|Library|Roads|Parks', 'RESOLVED that the plan be approved.'],
  da: ['Budget|Havnen|Festival|Biblioteket|Veje|Parker', 'Beslutning:\nGodkendt.'],
  no: ['Budsjett|Havna|Festival|Biblioteket|Veier|Parker', 'Vedtak:\nPlanen ble godkjent.'],
  sv: ['Budget|Hamnen|Festival|Biblioteket|Vägar|Parker', 'Beslut:\nStyrelsen godkänner planen.'],
  fi: ['Talousarvio|Satama|Juhla|Kirjasto|Tiet|Puistot', 'Päätös:\nEhdotus hyväksyttiin.'],
  de: ['Haushalt|Hafen|Stadtfest|Bücherei|Straßen|Parks', 'Beschluss:\nDer Gemeinderat stimmt dem Plan zu.'],
  nl: ['Begroting|Haven|Festival|Bibliotheek|Wegen|Parken', 'Besluit:\nDe raad stemt in met het voorstel.'],
  fr: ['Budget|Port|Festival|Bibliothèque|Voirie|Parcs', 'Le conseil approuve le projet.'],
  es: ['Presupuesto|Puerto|Fiestas|Biblioteca|Calles|Parques', 'El Pleno acuerda aprobar el plan.'],
  pt: ['Orçamento|Porto|Festas|Biblioteca|Estradas|Parques', 'A Câmara deliberou aprovar o plano.'],
};

/** `remark` follows her name in the list. `head` is printed below the list, `above4` above the decision of item 4. */
type Parts = Partial<Record<'label' | 'remark' | 'head' | `${'above' | 'below'}${1 | 2 | 3 | 4 | 5 | 6}`, string>>;

/** Her status, and for each item + if she was there, - if not, and ? if the record does not say. */
function timeline({ attendance, items }: MinutesRecord): string {
  const { id = '', status } = attendance.find(({ name }) => name === 'Clara Venn') ?? {};
  return `${status} ${items.map(({ presentIds }) => (presentIds ? '-+'[Number(presentIds.includes(id))] : '?')).join('')}`;
}

function row(code: FrameName, parts: Parts, expected: string): Case {
  const [titles = '', decision] = business[code] ?? [];
  const printed: Record<string, string | undefined> = parts;
  const items = titles
    .split('|')
    .map((title, i) =>
      [`!${i + 1}. ${title}\n…`, printed[`above${i + 1}`], decision, printed[`below${i + 1}`]]
        .filter(Boolean)
        .join('\n\n'),
    );
  const her = parts.remark ? `Clara Venn (${parts.remark})` : 'Clara Venn';
  const list = `${parts.label ?? '{label}'} Anna Holm, ${her}, Peter Winter, Maria Brandt`;
  const text = [list, parts.head, ...items.slice(0, 3), '\f', ...items.slice(3)].filter(Boolean).join('\n\n');
  return [`${code}: ${JSON.stringify(parts)}`, () => reader(code, belowHeader, timeline)(text), expected];
}

/** She leaves for item 4; returns; attends items 1 to 4; is recused from 3 and 6; is absent for them; the label of absentees. */
const wordings: [FrameName, string, string, string, string, string, string][] = [
  [
    'en',
    'declared an interest and left the room',
    'returned to the meeting',
    'for items 1 to 4',
    'recused herself from items 3 and 6',
    'was absent for items 3 and 6',
    'Absent',
  ],
  [
    'da',
    'var inhabil og forlod lokalet',
    'kom tilbage til mødet',
    'punkt 1-4',
    'deltog ikke i punkt 3 og 6',
    'var fraværende under punkterne 3 og 6',
    'Fraværende',
  ],
  [
    'no',
    'ble erklært inhabil og forlot møtet',
    'tiltrådte møtet igjen',
    'sak 1-4',
    'deltok ikke i sakene 3 og 6',
    'var fraværende under sak 3 og 6',
    'Forfall',
  ],
  [
    'sv',
    'anmälde jäv och lämnade rummet',
    'återkom till mötet',
    '§§ 1-4',
    'deltog inte i §§ 3 och 6',
    'var frånvarande under § 3 och § 6',
    'Frånvarande',
  ],
  [
    'fi',
    'poistui kokouksesta esteellisenä',
    'palasi kokoukseen',
    '§:t 1-4',
    'ei osallistunut pykälien 3 ja 6 käsittelyyn',
    'oli poissa §:ien 3 ja 6 käsittelyn ajan',
    'Poissa',
  ],
  [
    'de',
    'verlässt wegen Befangenheit den Saal',
    'nimmt wieder an der Sitzung teil',
    'zu TOP 1 bis 4',
    'ist bei TOP 3 und 6 befangen',
    'war bei TOP 3 und 6 nicht anwesend',
    'Abwesend',
  ],
  [
    'nl',
    'verlaat de zaal',
    'keert terug in de vergadering',
    'punten 1 t/m 4',
    'neemt niet deel aan de punten 3 en 6',
    'was afwezig bij de punten 3 en 6',
    'Afwezig',
  ],
  [
    'fr',
    'se retire de la salle',
    'regagne la salle',
    'points 1 à 4',
    'ne prend pas part aux points 3 et 6',
    'était absente pour les points 3 et 6',
    'Absents ',
  ],
  [
    'es',
    'abandona la sala',
    'se reincorpora a la sesión',
    'puntos 1 a 4',
    'no participa en los puntos 3 y 6',
    'estuvo ausente en los puntos 3 y 6',
    'Ausentes',
  ],
  [
    'pt',
    'ausentou-se da sala',
    'regressou à sala',
    'pontos 1 a 4',
    'não participou nos pontos 3 e 6',
    'esteve ausente nos pontos 3 e 6',
    'Ausentes',
  ],
];

const she = (words: string): string => `Clara Venn ${words}.`;

testFacts([
  ...wordings.flatMap(([code, leaves, returns, range, recused, absent, label]) => [
    row(code, { above4: she(leaves), below4: she(returns) }, 'partial +++-++'),
    row(code, { remark: range }, 'partial ++++--'),
    row(code, { below2: she(recused) }, `${code === 'en' || code === 'de' ? 'present' : 'partial'} ++-++-`),
    row(code, { head: she(absent) }, 'partial ++-++-'),
    row(code, { below2: `${label}: Clara Venn`, below5: `${label}: Clara Venn` }, 'partial +-++-+'),
  ]),
  row('en', { remark: 'items 2 and 5' }, 'partial -+--+-'),
  row('en', { remark: 'from item 2 until item 4' }, 'partial -+++--'),
  row('en', { remark: 'except items 3 and 6' }, 'partial ++-++-'),
  row('en', { remark: 'items 1-5, not item 3' }, 'partial ++-++-'),
  row('en', { remark: 'absent from item 3' }, 'partial ++-+++'),
  row('en', { remark: 'left after item 2, returned for item 5' }, 'partial ++--++'),
  row('en', { remark: 'Chair for items 1 to 4' }, 'partial ??????'),
  row('en', { head: she('left the meeting after item 2 and returned for item 5') }, 'partial ++--++'),
  row('en', { head: she('arrived during item 2 and left after item 4') }, 'partial -+++--'),
  row('en', { head: she('left the meeting during item 4 and did not return') }, 'partial ++++--'),
  row('en', { head: she('left the meeting during item 4, having declared an interest') }, 'partial +++-++'),
  row('en', { head: she('attended for items 1 to 4') }, 'partial ++++--'),
  row('en', { head: 'After item 3, Clara Venn left the meeting.' }, 'partial +++---'),
  row('en', { head: 'Peter Winter left after item 2 and Clara Venn arrived during item 4.' }, 'partial ---+++'),
  row('en', { head: 'Absent for items 3 and 6: Clara Venn' }, 'partial ++-++-'),
  row('en', { above3: she('left the meeting'), above5: she('rejoined the meeting') }, 'partial ++--++'),
  row(
    'en',
    { above3: she('declared an interest and left the room'), below4: she('returned to the room') },
    'partial ++--++',
  ),
  row('en', { above3: she('left the meeting at 8.10 pm and returned at 8.12 pm') }, 'partial ++++++'),
  row('en', { below2: she('joined the meeting'), below4: she('left the meeting') }, 'partial --++--'),
  row('en', { below4: she('returned to the meeting') }, 'partial ++++++'),
  row('en', { above4: she('left the room'), below4: she('returned') }, 'partial +++-++'),
  row('da', { above4: she('forlod mødet'), below4: she('kom tilbage') }, 'partial +++-++'),
  row('fr', { above4: she('quitte la salle'), below4: she('réintègre la salle') }, 'partial +++-++'),
  row('de', { below2: she('war bei TOP 3 und TOP 6 wegen Befangenheit ausgeschlossen') }, 'present ++-++-'),
  row('en', { above3: she('returned after the holidays to a flooded library') }, 'present ??????'),
  row('de', { above3: she('kommt auf die Frage der Kosten zurück') }, 'present ??????'),
  row('fr', { above3: she('est revenue sur la question du budget') }, 'present ??????'),
  row('en', { above2: she('was absent for this item'), above3: she('was absent for this item') }, 'partial +--+++'),
  row('en', { below2: she('recused herself from item 9') }, 'present ??????'),
  row('da', { remark: 'inhabil i punkt 3' }, 'partial ++-+++'),
  row('da', { remark: 'fraværende fra punkt 4' }, 'partial +++---'),
  row('da', { above4: 'Clara Venn var inhabil. Clara Venn forlod lokalet.' }, 'partial +++-++'),
  row(
    'da',
    { label: 'Medlemmer:', below1: 'Fraværende: Clara Venn', below2: 'Fraværende: Clara Venn' },
    'partial --++++',
  ),
  row('da', { label: 'Medlemmer:', below2: 'Afbud: Clara Venn', below3: 'Afbud: Clara Venn' }, 'partial +--+++'),
  row(
    'da',
    {
      label: 'Medlemmer:',
      ...Object.fromEntries([1, 2, 3, 4].map((n) => [`below${n}`, 'Fraværende: Clara Venn'])),
      below5: 'For stemte: Anna Holm, Peter Winter\n\nImod stemte: Maria Brandt\n\nFraværende: Clara Venn',
    },
    'absent ??????',
  ),
  row('da', { label: 'Medlemmer:', below1: 'Afbud: Clara Venn' }, 'excused ??????'),
  row(
    'da',
    { label: 'Medlemmer:', ...Object.fromEntries([1, 2, 3, 4, 5, 6].map((n) => [`below${n}`, 'Afbud: Clara Venn'])) },
    'excused ??????',
  ),
  row('da', { head: `${she('deltog under punkt 2')} Peter Winter forlod mødet efter punkt 5.` }, 'partial -+----'),
  row('nl', { above2: she('is verontschuldigd tijdens de behandeling van dit punt') }, 'partial +-++++'),
  row('sv', { remark: 'ej § 3 på grund av jäv' }, 'partial ++-+++'),
  row('de', { remark: 'ab TOP 2 bis TOP 4' }, 'partial -+++--'),
  row('sv', { remark: '§§ 1-2, 5-6' }, 'partial ++--++'),
]);
