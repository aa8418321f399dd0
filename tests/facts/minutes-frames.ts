// Sets the input of a case in short minutes of its language, and runs the pipeline on them.
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import type { ReadDocument } from '#schemas/pages.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { documentOf } from '../extractors/typeset.ts';

interface Frame {
  readonly organization: string;
  readonly title: string;
  readonly date: string;
  readonly present: string;
  /** Two item titles. */
  readonly topics: readonly [string, string];
  /** Sentences that decide nothing. They also identify the language. */
  readonly prose: readonly string[];
}

const frame = (head: string, topics: Frame['topics'], ...prose: string[]): Frame => {
  const [organization = '', title = '', date = '', present = ''] = head.split('|');
  return { organization, title, date, present, topics, prose };
};

const languages = {
  da: frame(
    'Elmelund Kommune|Referat af møde i Teknisk Udvalg|Mødedato: 3. maj 2021|Til stede:',
    ['Meddelelser', 'Havnen'],
    'Formanden fortalte om arbejdet i årets løb og om de planer, der er for det næste.',
    'Der var en længere drøftelse af, hvad det vil koste, og om der er penge til det.',
    'Flere af medlemmerne spurgte til tidsplanen, som endnu ikke ligger helt fast.',
  ),
  en: frame(
    'Elmford Town Council|Minutes of the Council Meeting|Held on 3 May 2021 in the Town Hall|Present:',
    ['Announcements', 'Harbour'],
    'The chair reported on the work that has been done and on the plans for the year.',
    'There was a discussion of the costs, which are higher than they were in the spring.',
    'Members asked about the timetable and were told that it is not yet known.',
  ),
  no: frame(
    'Holmby kommune|Møteprotokoll for formannskapet|Dato: 03.05.2021|Til stede:',
    ['Orienteringer', 'Havna'],
    'Lederen fortalte om arbeidet etter forrige møte, og at det ikke ble noe av planene.',
    'Det ble stilt noen spørsmål om hva det vil koste, og om når arbeidet blir ferdig.',
  ),
  sv: frame(
    'Almby kommun|Protokoll från kommunstyrelsen|Datum: 2021-05-03|Närvarande:',
    ['Meddelanden', 'Hamnen'],
    'Ordföranden berättade om arbetet under året och att det inte är klart ännu.',
    'Ledamöterna frågade vad det kommer att kosta och när det ska vara färdigt.',
  ),
  de: frame(
    'Gemeinde Ulmenau|Niederschrift über die Sitzung des Gemeinderates|Datum: 3. Mai 2021|Anwesend:',
    ['Mitteilungen', 'Hafen'],
    'Der Vorsitzende berichtet über die Arbeit des Jahres und die Pläne für das nächste.',
    'Die Mitglieder fragen nach den Kosten, die mit dem Vorhaben verbunden sind.',
  ),
  nl: frame(
    'Gemeente Olmen|Notulen van de raadsvergadering|Datum: 3 mei 2021|Aanwezig:',
    ['Mededelingen', 'Haven'],
    'De voorzitter vertelt over het werk van dit jaar en dat er een plan wordt gemaakt.',
    'De leden vragen naar de kosten, die voor een deel nog niet bekend zijn.',
  ),
  fi: frame(
    'Jalavan kunta|Kunnanhallituksen pöytäkirja|Aika: 3.5.2021|Läsnä:',
    ['Ilmoitusasiat', 'Satama'],
    'Puheenjohtaja kertoi, että työ on kesken ja että se ei ole valmis ennen kesää.',
    'Jäsenet kysyivät kustannuksista, jotka ovat suuret, mutta myös aikataulu oli esillä.',
  ),
  fr: frame(
    'Commune des Ormes|Procès-verbal du conseil municipal|Séance du 3 mai 2021|Présents :',
    ['Informations', 'Travaux du port'],
    'Le maire présente les travaux qui sont en cours et les projets pour cette année.',
    'Les conseillers posent des questions sur le coût, qui est à prévoir dans le budget.',
  ),
  es: frame(
    'Ayuntamiento de Olmeda|Acta de la sesión del Pleno|Fecha: 3 de mayo de 2021|Asistentes:',
    ['Informes', 'Obras del puerto'],
    'El alcalde informa de las obras que se han hecho y de los planes para el año.',
    'Los concejales preguntan por los costes y por una parte de las ayudas.',
  ),
  pt: frame(
    'Município de Olmos|Ata da reunião da Câmara|Data: 3 de maio de 2021|Presentes:',
    ['Informações', 'Obras do porto'],
    'O presidente falou das obras que não foram feitas e dos planos para uma parte do ano.',
    'Os vereadores perguntaram pelos custos, que são da câmara, e pelo prazo das obras.',
  ),
};

const frames = {
  ...languages,
  'da club': { ...languages.da, organization: 'Elmelund Bådelaug', title: 'Referat af ordinær generalforsamling' },
  'no club': { ...languages.no, organization: 'Holmby båtforening', title: 'Protokoll fra årsmøte' },
  'sv club': { ...languages.sv, organization: 'Almby båtklubb', title: 'Protokoll från årsmöte' },
};
export type FrameName = keyof typeof frames;

/** One or more lines; an array is joined by line feeds. */
export type Text = string | readonly string[];
export type Template = (text: string) => string;

export const whole: Template = (text) => text;
export const asHeader: Template = (text) => `${text}\n\n{present}\n\n{items}`;
export const belowTitle: Template = (text) => asHeader(`{title}\n${text}`);
export const belowHeader: Template = (text) => `{header}\n\n${text}`;
export const asAttendance: Template = (text) => `{header}\n\n${text}\n\n{items}`;
export const asItems: Template = (text) => `{header}\n\n{present}\n\n${text}`;
export const inFirstItem: Template = (text) => asItems(`!1. Budget\n…\n\n${text}\n\n!2. {topic}\n…`);

/**
 * A form feed starts a page, `!` sets a line bold, `…` is a sentence of prose, and `{header}`, `{title}`, `{present}`,
 * `{label}`, `{topic}` and `{items}` are parts of the frame.
 */
export function typesetIn(name: FrameName, text: string): ReadDocument {
  const { organization, title, date, present, topics, prose } = frames[name];
  let count = 0;
  const filled = text
    .replace('{header}', `!${organization}\n{title}\n${date}`)
    .replace('{title}', `!${title}`)
    .replace('{present}', '{label} Karen Skov, Peter Winter, Maria Brandt')
    .replace('{label}', present)
    .replace('{topic}', topics[1])
    .replace('{items}', `!1. ${topics[0]}\n…\n\n!2. ${topics[1]}\n…`)
    .replaceAll('…', () => prose[count++ % prose.length] ?? '');
  return documentOf(...filled.split('\f').map((page) => page.split('\n')));
}

/** The `read` function of a table: `facts` of the record of a text in its template. */
export function reader(
  name: FrameName,
  template: Template,
  facts: (record: MinutesRecord) => unknown,
  alter: (document: ReadDocument) => ReadDocument = (document) => document,
): (text: Text) => Promise<unknown> {
  return async (text) => facts((await extractPages(alter(typesetIn(name, template([text].flat().join('\n')))))).record);
}
