// Extracts a whole record from short synthetic minutes in any language.
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import type { Code } from './lexicons.ts';
import { documentOf } from './typeset.ts';

/** A title, an attendance label and enough prose to detect the language. */
const frames: Record<Code, readonly [string, string, string]> = {
  en: [
    'Minutes of the Council',
    'Present:',
    'The chair spoke of the work on the harbour and of the costs that are to come with it.',
  ],
  da: [
    'Referat af møde i Byrådet',
    'Til stede:',
    'Formanden fortalte om arbejdet på havnen, og at der ikke blev brugt noget af det efter mødet.',
  ],
  no: [
    'Protokoll fra møte i styret',
    'Til stede:',
    'Lederen fortalte om arbeidet på havna, og at det ikke ble brukt noe av det etter møtet.',
  ],
  sv: [
    'Protokoll från styrelsen',
    'Närvarande:',
    'Ordföranden berättade om arbetet i hamnen och att det inte är klart för den som vill dit.',
  ],
  de: [
    'Protokoll der Sitzung',
    'Anwesend:',
    'Der Vorsitzende berichtet über die Arbeit im Hafen und von den Kosten, die mit ihr zu tragen sind.',
  ],
  nl: [
    'Notulen van de raad',
    'Aanwezig:',
    'De voorzitter vertelt over het werk aan de haven en dat er voor een deel van de kosten geen geld is.',
  ],
  fr: [
    'Procès-verbal du conseil',
    'Présents :',
    'Le maire parle des travaux dans le port et du coût qui est à prévoir pour les habitants de la ville.',
  ],
  es: [
    'Acta de la sesión',
    'Asistentes:',
    'El alcalde habla de las obras en el puerto y de los costes que hay para los vecinos del pueblo.',
  ],
  pt: [
    'Ata da reunião',
    'Presentes:',
    'O presidente falou das obras no porto e dos custos que não são da câmara, com os vizinhos em uma sala.',
  ],
  fi: [
    'Hallituksen pöytäkirja',
    'Läsnä:',
    'Puheenjohtaja kertoi, että satama on auki ja että se ei ole valmis, mutta myös työ oli kesken sekä kallis.',
  ],
};

const topics = ['Marina Nord', 'Skatepark', 'Festival', 'Tennis', 'Camping'];

/** `present` follows the attendance label. Each text is an item, numbered from 2; a line feed starts a paragraph. */
function minutesOf(code: Code, present: string, texts: readonly string[]) {
  const [title, label, prose] = frames[code];
  const items = [`${prose} ${prose}`, ...texts].map((text, i) => `!${i + 1}. ${topics[i]}\n${text}`);
  const paragraphs = [`!${title} 2021-03-09`, `${label} ${present}`, ...items].join('\n').split('\n');
  const lines = paragraphs.flatMap((paragraph) => [...(paragraph.match(/\S.{0,78}(?= |$)/gu) ?? []), '']);
  return documentOf(lines);
}

export function minutesWith(code: Code, present: string, ...texts: readonly string[]) {
  return extractPages(minutesOf(code, present, texts));
}

export async function recordOf(code: Code, present: string, ...texts: readonly string[]) {
  return (await minutesWith(code, present, ...texts)).record;
}
