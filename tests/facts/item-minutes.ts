// Sets the text of one item in short minutes, in any of the languages.
import type { Code } from '../extractors/lexicons.ts';
import { documentOf } from '../extractors/typeset.ts';

/** Heading, body, attendance label, then the three items: title and text, title, title and text. */
const frames: Record<Code, string> = {
  da: 'Referat af møde i|bestyrelsen|Til stede:|Velkomst|Formanden bød velkommen og fortalte om det arbejde, der er i gang på havnen.|Sager til behandling|Eventuelt|Der var ikke noget til punktet.',
  en: 'Minutes of the meeting of the|Council|Present:|Welcome|The Chair welcomed the members and spoke of the work that is going on at the harbour.|General business|Any other business|There was no other business.',
  no: 'Protokoll fra møte i|styret|Til stede:|Åpning|Lederen ønsket velkommen og fortalte om arbeidet som ble gjort på havna etter nyttår.|Saker til behandling|Eventuelt|Det var ikke noe å melde.',
  sv: 'Protokoll från sammanträde med|styrelsen|Närvarande:|Inledning|Ordföranden hälsade alla välkomna och berättade om det arbete som pågår i hamnen.|Ärenden till behandling|Övriga frågor|Det fanns inte några övriga frågor.',
  de: 'Protokoll der Sitzung:|Gemeinderat|Anwesend:|Begrüßung|Der Vorsitzende begrüßt die Mitglieder und berichtet von der Arbeit im Hafen.|Vorlagen und Anträge|Verschiedenes|Es gibt keine Wortmeldungen.',
  nl: 'Notulen van de vergadering van de|raad|Aanwezig:|Opening|De voorzitter heet iedereen welkom en vertelt over het werk aan de haven.|Voorstellen|Rondvraag|Er zijn geen vragen.',
  fr: 'Procès-verbal de la séance du|conseil municipal|Présents :|Ouverture|Le maire souhaite la bienvenue aux membres et parle des travaux dans le port.|Affaires générales|Questions diverses|Il n’y a pas de questions.',
  es: 'Acta de la sesión del|Pleno|Asistentes:|Apertura|El alcalde da la bienvenida a los asistentes y habla de las obras en el puerto.|Asuntos generales|Ruegos y preguntas|No hay ruegos ni preguntas.',
  pt: 'Ata da reunião da|Câmara Municipal|Presentes:|Abertura|O presidente deu as boas-vindas aos membros e falou das obras em curso no porto.|Assuntos gerais|Outros assuntos|Não houve outros assuntos.',
  fi: 'Kokouksen pöytäkirja:|Hallitus|Läsnä:|Kokouksen avaus|Puheenjohtaja avasi kokouksen ja kertoi, että työ satamassa on vielä kesken.|Käsiteltävät asiat|Muut asiat|Muita asioita ei ollut.',
};

export interface Setting {
  /** The body that meets. */
  readonly metBy?: string | undefined;
  readonly metOn?: string | undefined;
  readonly present?: string | undefined;
  /** The title of the item. */
  readonly title?: string | undefined;
}

/** `text` is item 2 and may go on with numbered headings. A line feed starts a paragraph; `!` sets it bold, and `~` indents a line. */
export function itemMinutes(code: Code, text: string, setting: Setting = {}) {
  const [heading, body, label, opening, welcome, business, closing, nothing] = frames[code].split('|');
  const { metBy = body, metOn = '2021-03-09', present = 'Anna Holm, Peter Lund, Ida Berg, Bo Ek' } = setting;
  const last = 3 + (text.match(/^!\d\. /gmu)?.length ?? 0);
  const paragraphs = [
    ...[`!${heading} ${metBy}`, metOn, `${label} ${present}`, `!1. ${opening}`, `${welcome}`],
    ...[`!2. ${setting.title ?? business}`, ...text.split('\n'), `!${last}. ${closing}`, `${nothing}`],
  ];
  const lines = paragraphs.flatMap((paragraph) => [...(paragraph.match(/\S.{0,78}(?= |$)/gu) ?? []), '']);
  return documentOf(lines.map((line) => line.replace(/^~/u, ' ')));
}
