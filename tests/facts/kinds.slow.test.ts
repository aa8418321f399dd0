// Ordinary papers and awkward minutes in several languages, read by the whole pipeline.
import { expect, it } from 'vitest';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { documentOf } from '../extractors/typeset.ts';

/** `|` ends a paragraph, and `!` makes it bold. */
const read = async (text: string) =>
  (await extractPages(documentOf(text.split('|').flatMap((line) => [line.trim(), ''])))).record;

it.each([
  `!Indkaldelse til ordinær generalforsamling|Grundejerforeningen Lyngtoften, tirsdag den 12. marts 2024 kl. 19|!1. Valg af dirigent
  |!2. Ny legeplads|Det blev vedtaget i 2022 at undersøge sagen.|Generalforsamlingen godkender, at der bruges 40.000 kr. på en legeplads.
  |!3. Valg til bestyrelsen|Formand: Karen Holm|Kasserer: Jens Krog`,
  `!Harbour Town Council|!Agenda for the meeting on 9 April 2024|Members: Ada Finch, Boris Plum, Cora Reed|!1. Minutes of the last meeting
  |!2. Pier|Proposed resolution: That £4,000 be spent on new planks.|!3. Dues|Proposed resolution: That the dues be raised by 2%.`,
  `!Einladung zur Mitgliederversammlung am 14. März 2024|Liebe Mitglieder, hiermit laden wir euch herzlich ein.|!1. Genehmigung des Protokolls
  |!2. Beitrag|Beschlussvorschlag: Die Versammlung beschließt, den Beitrag auf 60 Euro zu erhöhen.|!3. Wahlen|Vorsitzende: Anke Brandt`,
  `!Kallelse till årsstämma i Brf Lärkan|Torsdag den 16 maj 2024 kl. 18.00|!1. Val av ordförande|!2. Cykelförråd
  |Förslag till beslut: Stämman beslutar att bygga ett cykelförråd för 120 000 kr.|!3. Val av styrelse`,
  `!Convocation à l'assemblée générale du 12 mars 2024|Vous êtes convoqués à 19 h dans la salle des fêtes.|!1. Approbation du procès-verbal
  |!2. Toiture|Projet de résolution : L'assemblée décide de refaire la toiture pour 12 000 euros.`,
  `!Uitnodiging algemene ledenvergadering op 14 maart 2024|Wij nodigen u van harte uit.|!1. Notulen van de vorige vergadering
  |!2. Contributie|Voorstel: De vergadering besluit de contributie te verhogen tot 60 euro.`,
  `!Convocatoria de la junta general del 12 de marzo de 2024|Se convoca a los propietarios a las 19 horas.|!1. Aprobación del acta anterior
  |!2. Tejado|Propuesta de acuerdo: Se aprueba reparar el tejado por 12.000 euros.`,
  `!Kokouskutsu|Asunto Oy Kuusitien yhtiökokous pidetään 14.3.2024 klo 18.|!1. Kokouksen avaus|!2. Katto
  |Päätösehdotus: Yhtiökokous päättää korjata katon 12 000 eurolla.`,
  `!Convocatória da assembleia geral de 12 de março de 2024|Ficam convocados todos os sócios para as 19 horas.|!1. Aprovação da ata anterior
  |!2. Telhado|Propõe-se que a assembleia aprove a reparação do telhado por 12.000 euros.`,
])('an agenda decides nothing: %.40s', async (text) => {
  const { documentKind, items } = await read(text);
  expect([documentKind, items.flatMap(({ decisions, votes }) => [...decisions, ...votes])]).toEqual(['agenda', []]);
});

it.each([
  `!Elm Park Newsletter, spring 2024|!Playground|The council agreed in February to buy a new swing for £2,000.
  |!Litter|Thanks to all who helped on Saturday. The next tidy-up is in May.|!Dogs|Please keep them on a lead.`,
  `!Elm Park Trust|!Report to the Board meeting on 12 March 2024|!1. Background|In 2019 the Board resolved to patch the roof.
  |!2. Options|The roof can be repaired or replaced.|!3. Recommendation|That the Board resolves to spend £7,800 on a new roof.`,
  `!Årsberetning 2023|Grundejerforeningen Lyngtoften|!Veje|Bestyrelsen besluttede i foråret at lappe hullerne for 20.000 kr.
  |!Fællesarealer|Græsset er slået hver uge i sommerens løb.`,
  `!Budsjett 2024 for Sameiet Granlia|!Inntekter|Felleskostnadene ble vedtatt økt med 5 prosent fra januar.|!Utgifter|Strøm kr 40 000`,
  `Sehr geehrte Frau Brandt,|vielen Dank für Ihre Anfrage. Wir liefern die Bänke im April für 1.200 Euro.|Mit freundlichen Grüßen|Uwe Kranz`,
  `!Rapport d'activité 2023|!Travaux|La toiture a été refaite au printemps pour 12 000 euros.|!Adhérents|Nous sommes désormais 84.`,
])('a paper is no meeting: %.40s', async (text) => {
  expect((await read(text)).documentKind).toBe('other');
});

it.each([
  `!Referat af bestyrelsesmøde den 12. marts 2024|!1. Hækken|Vi klipper den i maj.|!2. Sommerfest|Den holdes den 17. august.`,
  `!Bestyrelsesmøde den 12. marts 2024|!Dagsorden|!1. Hækken|Det blev besluttet at klippe den i maj.|!2. Regnskab|Regnskabet blev godkendt.`,
  `!Budget 2025|!Sagsfremstilling|Forvaltningen fremlægger budgettet for det kommende år.|!Indstilling|Forvaltningen indstiller, at budgettet godkendes.
  |!Beslutning i Økonomiudvalget den 12-03-2024|Godkendt.`,
  `Aar 1923 den 4. Maj afholdt Sogneraadet Møde i Skolen.|1. Det vedtoges at lade Vejen til Møllen gruse.|2. Et Andragende om Tilskud bevilgedes.`,
  `!Budget Committee|!March 12, 2024 Minutes|!1. Hall|It was agreed to paint the hall.|The next meeting will be held on 9 April.`,
  `!Notice of meeting|!Harbour Board|!Minutes of the meeting on 12 March 2024|!1. Pier|Resolved that the pier be painted.`,
  `!Vorstandssitzung am 14. März 2024|Anwesend: Anke Brandt, Uwe Kranz, Lena Voigt|!Tagesordnung|!1. Sommerfest|Das Fest findet im Juli statt.
  |!2. Beitrag|Der Beitrag wird einstimmig auf 60 Euro erhöht.`,
  `!Réunion du bureau du 12 mars 2024|!1. Toiture|Le devis est approuvé à l'unanimité.|!2. Fête|Elle aura lieu en juin.|La séance est levée à 21 h.`,
  `!Hallituksen kokous 14.3.2024|!1. Katto|Päätettiin korjata katto kesällä.|!2. Talkoot|Päätettiin pitää talkoot toukokuussa.`,
])('minutes stay minutes: %.40s', async (text) => {
  expect((await read(text)).documentKind).toBe('minutes');
});

it('takes the date of the title over an earlier one in the page header', async () => {
  const { meeting } = await read(`Board Minutes|8 October 2002|!Elm Park Trust|!Board Meeting|!11 March 2003
    |Present: Ada Finch (Chair), Boris Plum, Cora Reed|!1. Pier|Resolved that the pier be painted.`);
  expect(meeting.date).toBe('2003-03-11');
});

it('takes the body of an extract from its decision label, also if a page header repeats the date', async () => {
  const { meeting } =
    await read(`Nyt tag på hallen|Sagsfremstilling|Taget er utæt, og forvaltningen har indhentet to tilbud på at skifte det.
    |Direktionen 12-10-2022|Arbejdet kan udføres i løbet af foråret.|Indstilling|Direktøren indstiller, at taget skiftes.
    |Beslutning i Direktionen den 12-10-2022|Godkendt.`);
  expect(meeting).toMatchObject({ body: 'Direktionen', date: '2022-10-12' });
});

it('is as sure of the only heading of an extract as of its labelled decision', async () => {
  const { items, extraction } =
    await read(`Punkter til drøftelse|Sagsfremstilling|Taget er utæt, og forvaltningen har indhentet to tilbud på at skifte det.
    |Indstilling|Direktøren indstiller, at taget skiftes.|Beslutning i Direktionen den 12-10-2022|Godkendt.`);
  expect(items).toMatchObject([{ title: 'Punkter til drøftelse' }]);
  expect(items[0]?.confidence).toBeGreaterThan(0.7);
  expect(extraction.grade).not.toBe('poor');
});
