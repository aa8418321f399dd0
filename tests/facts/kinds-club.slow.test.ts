// What else lies in the folder of a club or a parish, and the terse minutes among it.
import { expect, it } from 'vitest';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { isPaperKind } from '#schemas/papers.ts';
import { documentOf } from '../extractors/typeset.ts';

/** `|` ends a paragraph, and `!` makes it bold. */
async function kindOf(text: string) {
  const lines = text.split('|').flatMap((line) => [line.trim(), '']);
  return (await extractPages(documentOf(lines))).record.documentKind;
}

it.each([
  `!Elm Park Parish Newsletter|Spring 2024|Welcome to the spring issue, with all that has happened in the village.
  |!Council minutes|The council agreed in February to buy a new swing for £2,000.|!Litter
  |Thanks to all who helped on Saturday.`,
  `!Elm Park Village News|March 2024|The new swing has arrived and is much used.
  |Minutes of all council meetings are on the website.|!Dogs|Please keep them on a lead.`,
  `!Standing Orders|Adopted by the Council on 9 May 2023|!Meetings
  |The Council shall meet every month. Three members must be present.|!Minutes
  |The minutes shall be signed by the chair at the next meeting.|!Voting|Questions are decided by a show of hands.`,
  `!Elm Park Parish Council|!Grants Policy|This policy was adopted at the Council meeting held on 9 May 2023.
  |!1. Purpose|The Council supports local groups.|!2. Limits|No grant may exceed £500.|!3. Review
  |It was agreed that the policy is reviewed every year.`,
  `!Elm Park Tennis Club|!Annual Report 2023|Chair: Ada Finch|Treasurer: Boris Plum|Secretary: Cora Reed|!Courts
  |The committee agreed in May to resurface court 2 for £8,000.|!Events
  |Sixty members attended the summer party. It was decided to hold it again.|!Fees
  |The new fees were approved at the last AGM.`,
  `!Elm Park Trust|!Board meeting agenda|9 April 2024, 7 pm|Attendees: Ada Finch, Boris Plum, Cora Reed|!1. Welcome
  |!2. Minutes of the last meeting|!3. Roof|!4. Any other business`,
  `!Elm Park Trust|!Board meeting, 9 April 2024 at 7 pm|!1. Minutes of the last meeting
  |To approve the minutes of the meeting held on 12 March 2024.|!2. Roof
  |To consider three quotes for the repair of the roof.|!3. Any other business`,
  `!Elm Park Parish Council|!Meeting on 9 April 2024|Minutes of the meeting held on 12 March 2024|Matters arising
  |Planning applications|Finance|Date of next meeting`,
  `!Elm Park Parish Council|!Council meeting, 9 April 2024|!Clerk's report|!Playground
  |The swing was inspected in March. The council agreed in January to replace it.
  |Recommendation: that the council approves the quote of £2,000.|!Allotments|Two plots are vacant.`,
  `Elm Park Parish Council|12 March 2024|Dear Mrs Holt,
  |At its meeting held on 5 March the Council resolved to grant your club £300. The decision was approved unanimously.
  |Yours sincerely,|Cora Reed, Clerk`,
  `!Annual Parish Meeting|Tuesday 14 May 2024, 7 pm, Village Hall|!Speakers
  |Come and hear what the council has done for you this year.|!Refreshments
  |Tea and cake are served from half past six. All welcome!`,
  `!Elm Park Trust|!Schedule of meetings 2024|Board: 12 March, 14 May, 10 September
  |Garden Committee: 9 April, 11 June|Agendas and minutes are published on the website`,
  `!Vedtægter for Grundejerforeningen Lyngtoften|!§ 1 Navn|Foreningens navn er Lyngtoften.|!§ 2 Generalforsamling
  |Beslutninger træffes af de fremmødte ved simpelt flertal. Der føres referat.
  |Således vedtaget på generalforsamlingen den 12. marts 2024.|Som dirigent: Karen Holm`,
  `!Bestyrelsens beretning 2023|Formand: Karen Holm|Kasserer: Jens Krog|Sekretær: Lone Dam|!Veje
  |Det blev besluttet at lappe hullerne for 20.000 kr.|!Sommerfest|Festen afholdtes i august, og 80 beboere deltog.`,
  `!Dagsorden til bestyrelsesmøde den 9. april 2024|Deltagere: Karen Holm, Jens Krog, Lone Dam
  |!1. Godkendelse af referat|!2. Hækken|!3. Sommerfest|!4. Eventuelt`,
  `!Nyhedsbrev marts 2024|Kære beboere, foråret er på vej, og der er meget at fortælle.
  |!Referat fra generalforsamlingen|Det kan nu læses på hjemmesiden.|!Arbejdsdag|Vi mødes lørdag den 4. maj.`,
  `!Verslag van de kascommissie over 2023
  |De commissie heeft op 4 maart 2024 de boeken gecontroleerd en geen fouten gevonden.
  |Wij stellen voor het bestuur decharge te verlenen.`,
  `!Compte rendu d'activité 2023|!Travaux|La toiture a été refaite au printemps pour 12 000 euros.|!Adhérents
  |Nous sommes désormais 84.`,
  `!Turnverein Eichenau|!Tagesordnung der Vorstandssitzung am 9. April 2024
  |Teilnehmer: Anke Brandt, Uwe Kranz, Lena Voigt|!1. Begrüßung|!2. Protokoll der letzten Sitzung|!3. Sommerfest
  |!4. Verschiedenes`,
  `!Jahresbericht 2023|Vorsitzende: Anke Brandt|Schriftführer: Uwe Kranz|!Halle
  |Im Mai wurde einstimmig beschlossen, die Halle zu streichen.|!Sommerfest|Rund 80 Mitglieder waren anwesend.`,
  `!Verksamhetsberättelse 2023|Ordförande: Eva Lund|Kassör: Per Ek|Sekreterare: Åsa Berg|!Möten
  |Årsmötet hölls den 14 mars och 30 medlemmar deltog. Styrelsen beslutade att måla huset.|!Ekonomi
  |Årets resultat var 12 000 kr.`,
  `!Toimintakertomus 2023|!Hallitus|Vuosikokous pidettiin 14.3.2023. Puheenjohtajaksi valittiin Aino Laine.|!Talous
  |Hallitus päätti korjata katon. Jäsenmaksuksi vahvistettiin 30 euroa.`,
  `!Memoria de actividades 2023|!Obras|En mayo se acordó reparar el tejado por 12.000 euros.|!Socios
  |La junta se reunió seis veces y asistieron casi todos.`,
  `!Relatório de atividades 2023|!Obras|Em maio foi aprovada a reparação do telhado.|!Festa
  |A festa realizou-se em agosto com a presença de 80 sócios.`,
  `!Årsmelding 2023|!Styret|Årsmøtet ble avholdt 14. mars 2023. Kari Moe ble valgt til leder.|!Vedlikehold
  |Styret vedtok å male huset. Det ble besluttet å bytte dørene.`,
  `!Elm Park Trust|!Board meeting, 9 April 2024|!1. Reports|Report of the treasurer, Boris Plum
  |Report of the secretary, Cora Reed|!2. New business|Dates for the summer and the autumn`,
  `Elm Park Parish Council|12 March 2024|Dear Mrs Holt,|Re: Planning Committee meeting of 5 March 2024
  |Your application was discussed and it was resolved that permission be refused. You may appeal within six weeks.
  |Yours sincerely,|Cora Reed, Clerk`,
  `From: Cora Reed|Subject: Board meeting 9 April 2024|Dear all,
  |Please send me your items by Friday. Last time it was agreed to start at seven.|Best regards, Cora`,
  `!Annual Parish Meeting 2024|!Chairman's Report 2023/24|!Playground
  |The council agreed in May to buy a swing for £2,000.|!Roof|It was decided to repair the roof.|!Thanks
  |I thank all councillors for their work.`,
  `!Grundejerforeningen Lyngtoften|Generalforsamling 2024|!Bestyrelsens beretning 2023|!Veje
  |Det blev besluttet at lappe hullerne for 20.000 kr.|!Sommerfest|Festen afholdtes i august, og 80 beboere deltog.`,
  `!Elm Park Parish Council|1 March 2024|!Newsletter Spring 2024|!Playground
  |The council agreed in February to buy a new swing for £2,000.|!Precept|It was resolved to keep the precept.|!Litter
  |Thanks to all who helped on Saturday.`,
  `!Elm Park Parish Council|!Meeting on 9 April 2024|To note the minutes of the Planning Committee
  |To consider the roof|To discuss the party`,
])('is a paper: %.70s', async (text) => {
  expect(await kindOf(text)).toSatisfy(isPaperKind);
});

it.each([
  `!Board meeting 12 March 2024|!Roof|Ada will get three quotes before the next meeting.|!Summer party
  |It is on 17 August, and Boris books the tent.`,
  `!Bestyrelsesmøde 12/3 2024|!1. Hækken|Jens klipper den i maj, når fuglene er fløjet.|!2. Sommerfest
  |Karen bestiller teltet til den 17. august.`,
  `!Budgetmøde den 12. marts 2024|!1. Kontingent|Det blev besluttet at hæve kontingentet til 600 kr.|!2. Veje
  |Jens indhenter tilbud.`,
  `!Board meeting, 12 March 2024|!Treasurer's report|We have £4,000 in the bank.|!Roof
  |It was agreed to repair the roof.|!Party|Boris books the tent.`,
  `!Committee meeting, 12 March 2024|!Invitation from the tennis club|It was agreed to accept.|!Roof
  |It was agreed to repair the roof.`,
  `Commune de Valbrune|Date de convocation : 5 mars 2024|Date d'affichage : 6 mars 2024|Nombre de conseillers : 11
  |!Procès-verbal du conseil municipal du 12 mars 2024|!1. Toiture|Le conseil décide de refaire la toiture.`,
  `!Agenda|Board meeting, 12 March 2024|Present: Ada, Boris, Cora|!1. Roof|Ada will get three quotes.|!2. Party
  |17 August.`,
  `!Agenda|Board meeting, 12 March 2024|Attendees: Ada Finch, Boris Plum, Cora Reed|!1. Roof
  |Ada will get three quotes before the next meeting.|!2. Party|It is on 17 August, and Boris books the tent.`,
  `!Dagsorden|Bestyrelsesmøde den 12. marts 2024|!1. Godkendelse af referat|Godkendt.|!2. Hækken
  |Jens klipper den i maj.|!3. Regnskab|Taget til efterretning.`,
  `!Indkaldelse til bestyrelsesmøde den 12. marts 2024|Til stede: Karen Holm, Jens Krog, Lone Dam|!1. Hækken
  |Det blev besluttet at klippe den i maj.|!2. Sommerfest|Karen bestiller telt.`,
  `!Dagsorden og referat|Bestyrelsesmøde den 12. marts 2024|!1. Hækken|Jens klipper den.|!2. Fest|17. august.`,
  `!Dagsorden|Bestyrelsesmøde den 12. marts 2024|!1. Hækken|Referat: Jens klipper den i maj.|!2. Sommerfest
  |Referat: Karen bestiller telt.`,
  `!Appendix 2|!Minutes of the Garden Committee, 12 March 2024|!1. Hedge|Dirk will cut it.`,
  `!Rundschreiben 2/2024|Liebe Mitglieder, hier ist das Ergebnis unserer Versammlung.
  |!Protokoll der Mitgliederversammlung vom 14. März 2024|Anwesend: Anke Brandt, Uwe Kranz, Lena Voigt|!1. Beitrag
  |Der Beitrag wird auf 60 Euro erhöht.`,
  `From: Cora Reed|Subject: last night|Dear all,|Present: Ada, Boris and me.
  |We agreed to repair the roof. Boris will book the tent.|Best regards, Cora`,
  `!Styremøte 12.03.2024|Til stede: Kari, Ola, Nils|!Sak 1 Dugnad|Lørdag 4. mai.|!Sak 2 Tak|Ola henter inn tilbud.`,
  `!Styrelsemöte 2024-03-12|!§ 1 Budget|Styrelsen beslutade att höja avgiften med 2 procent.|!§ 2 Städdag|Den 4 maj.`,
  `!Bestuursvergadering 12 maart 2024|!Agenda|!1. Dak|Besloten wordt het dak te repareren.|!2. Feest
  |Jan regelt de tent voor 17 augustus.`,
  `!Reunión de la junta, 12 de marzo de 2024|!Orden del día|!1. Tejado
  |Se acuerda reparar el tejado de la casa en el verano.|!2. Fiesta
  |Ana se encarga de la carpa y de las mesas para los vecinos.`,
  `!Reunião da direção de 12 de março de 2024|!1. Telhado|Foi decidido reparar o telhado.|!2. Festa
  |A Ana reserva a tenda.`,
  `!Talousarvio 2025|Kunnanhallitus 12.3.2024 § 45|!Päätösehdotus|Kunnanhallitus hyväksyy talousarvion.|!Päätös
  |Hyväksyttiin.`,
  `!Elm Park Trust|!Extract from the minutes of the last meeting|12 March 2024|!7. Roof
  |Resolved that the roof be repaired.`,
  `!Harbour Board|!Minutes for approval|12 March 2024|!1. Pier|Ada will get quotes.|!2. Dues|No change.`,
  `!Referat af seneste bestyrelsesmøde|12. marts 2024|!1. Hækken|Jens klipper den.|!2. Fest|17. august.`,
  `!Report of the Finance Committee meeting held on 12 March 2024|Present: Ada Finch, Boris Plum, Cora Reed|!1. Pier
  |It was agreed to paint the pier.`,
  `!Elm Park Trust|!Annual General Meeting, 12 March 2024|24 members were present.|!Chair's report
  |Ada thanked all helpers.|!Accounts|The accounts were approved.|!Elections|Boris Plum was elected treasurer.`,
  `Elm Park Council|Ward 1: Ada Finch|Ward 2: Boris Plum|!Minutes, 12 March 2024|!Roof|No news.`,
  `!Notes|Garden group, 12 March 2024|Dirk cuts the hedge in May.|Eva buys bulbs.`,
  `From: Cora Reed|Subject: Board meeting 12 March 2024|Dear all,
  |We met last night. It was agreed to repair the roof. It was decided to hold the party on 17 August.
  |The accounts were approved unanimously.|Best regards, Cora`,
  `!Bestyrelsesmøde den 12. marts 2024|Kære alle|!1. Hækken|Det blev besluttet at klippe den i maj.|!2. Regnskab
  |Regnskabet blev godkendt.|!3. Fest|Det blev vedtaget at holde fest.|Med venlig hilsen|Karen Holm`,
  `!Vorstandssitzung am 12. März 2024|Liebe Mitglieder,|!1. Dach|Es wurde beschlossen, das Dach zu reparieren.
  |!2. Fest|Das Fest wurde auf August vertagt.|Mit freundlichen Grüßen|Anke Brandt`,
  `!Styrelsemöte 2024-03-12|Hej alla!|!1. Tak|Styrelsen beslutade att laga taket.|!2. Städdag
  |Styrelsen beslutade att ha städdag den 4 maj.|Mvh Eva`,
  `!Elm Park Parish Council|12 March 2024|!Budget 2024/25|It was resolved to set the precept at £20,000.|!Roof
  |It was resolved to repair the roof.|!Party|It was agreed to hold a party.|The meeting closed at 9 pm.`,
  `!Ordinær generalforsamling|Afholdt den 12. marts 2024 i fælleshuset.|!Beretning for 2023
  |Beretningen blev godkendt.|!Regnskab for 2023|Regnskabet blev enstemmigt godkendt.|!Valg|Jens Krog blev genvalgt.`,
  `!Mitgliederversammlung 2024|Turnverein Eichenau|am 14. März 2024 im Vereinsheim|!Jahresbericht 2023
  |Der Bericht wurde einstimmig genehmigt.|!Wahlen|Uwe Kranz wurde einstimmig gewählt.|!Beitrag
  |Es wurde beschlossen, den Beitrag zu erhöhen.`,
  `!Conseil municipal du 12 mars 2024|!Budget 2024
  |Le conseil, après en avoir délibéré, adopte le budget à l'unanimité.|!Toiture
  |Le conseil décide à l'unanimité de refaire la toiture.`,
  `Commune de Valbrune|!Délibération du conseil municipal|!Budget primitif 2024
  |Le 12 mars 2024, le conseil municipal s'est réuni à la mairie.
  |Étaient présents : Anne Roux, Paul Blanc, Marie Petit
  |Le conseil, après en avoir délibéré, adopte le budget à l'unanimité.`,
  `!Pleno del 12 de marzo de 2024|!Presupuesto 2024|Se acuerda por unanimidad aprobar el presupuesto.|!Tejado
  |Se acuerda reparar el tejado.`,
  `!Årsmöte 2024|!Verksamhetsberättelse 2023|Berättelsen godkändes.|!Val|Eva Lund valdes till ordförande.|!Avgift
  |Mötet beslutade att höja avgiften.|Vid protokollet: Per Ek`,
  `!Board meeting, 12 March 2024|!1. Roof|Approved the quote from the builder.|!2. Accounts
  |Approved the accounts for 2023.|!3. Party|Boris books the tent.`,
  `!Bilag 2|Godkendt af bestyrelsen.|!Referat af bestyrelsesmøde|12. marts 2024|!1. Hækken
  |Det blev besluttet at klippe den.|!2. Fest|Det blev besluttet at holde fest.`,
  `!Beboerinformation|Her er nyt fra bestyrelsen.|!Referat af bestyrelsesmøde|Tirsdag den 12. marts 2024|!1. Hækken
  |Det blev besluttet at klippe den.|!2. Fest|Det blev besluttet at holde fest.`,
  `!Elm Park Parish Council|!Minutes of the extraordinary meeting to consider the precept|12 March 2024|Precept
  |It stays at £20,000 after a long talk.`,
  `!Minutes of a meeting held on 12 March 2024 to discuss the roof|Ada will get three quotes.
  |Boris will ask the insurer.`,
  `!Bestyrelsesmøde den 12. marts 2024|Kære alle|Det blev besluttet at klippe hækken. Regnskabet blev godkendt.
  |Mvh Karen`,
])('is minutes: %.70s', async (text) => {
  expect(await kindOf(text)).toBe('minutes');
});
