import { describe, expect, it } from 'vitest';
import { type Code, decided, told } from '../decided.ts';

describe('A working group is formed, nobody objects, something is decided behind a discussion', () => {
  it.each<[Code, string]>([
    ['en', 'A working group was formed to look at the harbour.'],
    ['da', 'Der blev nedsat en arbejdsgruppe, som ser på havnen.'],
    ['no', 'Det ble nedsatt en arbeidsgruppe som ser på havna.'],
    ['sv', 'En arbetsgrupp tillsattes för att se över hamnen.'],
    ['de', 'Eine Arbeitsgruppe wird gebildet, die den Hafen prüft.'],
    ['nl', 'Er wordt een werkgroep ingesteld die de haven bekijkt.'],
    ['fr', 'Un groupe de travail est créé pour étudier le port.'],
    ['es', 'Se crea un grupo de trabajo para estudiar el puerto.'],
    ['pt', 'Foi criado um grupo de trabalho para estudar o porto.'],
    ['fi', 'Perustettiin työryhmä tutkimaan satamaa.'],
    ['en', 'The council has no objections.'],
    ['da', 'Bestyrelsen har ingen indvendinger.'],
    ['no', 'Styret har ingen innvendinger.'],
    ['sv', 'Styrelsen har ingen erinran.'],
    ['de', 'Der Gemeinderat hat keine Einwände.'],
    ['nl', 'De raad heeft geen bezwaar.'],
    ['fr', 'Le conseil n’a pas d’objection.'],
    ['es', 'El consejo no tiene objeciones.'],
    ['pt', 'A câmara não tem objeções.'],
    ['fi', 'Hallituksella ei ole huomautettavaa.'],
    ['en', 'The board discussed the quotes and decided to buy the pump.'],
    ['da', 'Bestyrelsen drøftede tilbuddene og besluttede at købe pumpen.'],
    ['no', 'Styret diskuterte tilbudene og bestemte å kjøpe pumpa.'],
    ['sv', 'Styrelsen diskuterade offerterna och beslutade att köpa pumpen.'],
    ['de', 'Der Vorstand besprach die Angebote und beschloss, die Pumpe zu kaufen.'],
    ['nl', 'Het bestuur besprak de offertes en besloot de pomp te kopen.'],
    ['fr', 'Le bureau a examiné les devis et décide d’acheter la pompe.'],
    ['es', 'La junta estudió los presupuestos y decidió comprar la bomba.'],
    ['pt', 'A direção analisou os orçamentos e decidiu comprar a bomba.'],
    ['fi', 'Hallitus keskusteli tarjouksista ja päätti ostaa pumpun.'],
    ['en', 'A cheque in payment of the invoice was signed.'],
  ])('%s: %s', (code, sentence) => {
    expect(told(decided(code, sentence))).toEqual([`adopted: ${sentence}`]);
  });
});

describe('What was proposed is withdrawn', () => {
  it.each<[Code, string]>([
    ['da', 'Ek trak sit forslag tilbage.'],
    ['no', 'Ek trakk forslaget sitt.'],
    ['sv', 'Ek drog tillbaka sitt förslag.'],
    ['de', 'Ek zog seinen Antrag zurück.'],
    ['nl', 'Ek trok zijn motie in.'],
    ['fi', 'Ek veti ehdotuksensa pois.'],
    ['en', 'Cllr Ek withdrew her referral.'],
  ])('%s: %s', (code, sentence) => {
    expect(told(decided(code, sentence))).toEqual([`withdrawn: ${sentence}`]);
  });
});

describe('The matter is left to a meeting called for it', () => {
  it.each<[Code, string]>([
    ['da', 'Der blev aftalt, at en løsning må findes på en ekstraordinær generalforsamling.'],
    ['no', 'Det ble bestemt at ordningen burde diskuteres en annen gang.'],
  ])('%s: %s', (code, sentence) => {
    expect(told(decided(code, sentence))).toEqual([`postponed: ${sentence}`]);
  });
});

/** Forms that one language knew before the others: language, outcome, sentence. */
const forms: readonly (readonly [Code, string, string])[] = [
  ['pt', 'adopted', 'A quota mantém-se inalterada.'],
  ['pt', 'adopted', 'A quota para 2031 é fixada em 40 euros.'],
  ['no', 'elected', 'Bo Ek fortsetter som kasserer.'],
  ['sv', 'elected', 'Bo Ek fortsätter som kassör.'],
  ['de', 'elected', 'Bo Ek bleibt Kassier.'],
  ['nl', 'elected', 'Bo Ek blijft penningmeester.'],
  ['fr', 'elected', 'Bo Ek reste trésorier.'],
  ['es', 'elected', 'Bo Ek continúa como tesorero.'],
  ['pt', 'elected', 'Bo Ek continua como tesoureiro.'],
  ['en', 'adopted', 'Discharge was granted to the board.'],
  ['pt', 'adopted', 'Foi dada quitação à direção.'],
  ['en', 'rejected', 'The proposal failed to get a majority.'],
  ['fr', 'rejected', 'La proposition n’obtient pas la majorité.'],
  ['es', 'rejected', 'La propuesta no obtuvo la mayoría.'],
  ['pt', 'rejected', 'A proposta não obteve maioria.'],
  ['fi', 'rejected', 'Ehdotus ei saanut enemmistöä.'],
  ['de', 'rejected', 'Das Gesuch für die Scheune wurde abgewiesen.'],
  ['nl', 'rejected', 'De aanvraag voor de schuur werd geweigerd.'],
  ['da', 'adopted', 'Koret bevilges 2000 kr.'],
  ['no', 'adopted', 'Koret bevilges kr 2000.'],
  ['sv', 'adopted', 'Kören beviljas 2000 kr.'],
  ['de', 'adopted', 'Dem Chor wird ein Zuschuss von 200 Euro gewährt.'],
  ['nl', 'adopted', 'Aan het koor wordt een subsidie van 200 euro toegekend.'],
  ['pt', 'adopted', 'Foi atribuído um subsídio de 200 euros ao coro.'],
  ['da', 'adopted', 'Borgmesteren bemyndiges til at underskrive lejekontrakten.'],
  ['sv', 'adopted', 'Ordföranden bemyndigas att underteckna hyresavtalet.'],
  ['de', 'adopted', 'Der Bürgermeister wird ermächtigt, den Mietvertrag zu unterzeichnen.'],
  ['nl', 'adopted', 'De burgemeester wordt gemachtigd de huurovereenkomst te tekenen.'],
  ['fr', 'adopted', 'Le maire est autorisé à signer le bail.'],
  ['da', 'adopted', 'Opgaven tildeles Ek og Sønner.'],
  ['no', 'adopted', 'Oppdraget tildeles Ek og Sønner.'],
  ['sv', 'adopted', 'Uppdraget tilldelas Ek och Söner.'],
  ['nl', 'adopted', 'De opdracht wordt gegund aan Ek en Zonen.'],
  ['fr', 'adopted', 'Le marché est attribué à l’entreprise Ek.'],
  ['pt', 'adopted', 'A empreitada foi adjudicada à firma Gil.'],
  ['fi', 'adopted', 'Urakka annettiin Ek ja Pojat Oy:lle.'],
  ['fr', 'adopted-amended', 'L’ordre du jour est adopté avec l’ajout du point 7.'],
  ['es', 'adopted-amended', 'Se aprueba el orden del día con la inclusión del punto 7.'],
  ['pt', 'adopted-amended', 'A ordem de trabalhos foi aprovada com a inclusão do ponto 7.'],
  ['da', 'adopted', 'Rådet støtter ansøgningen.'],
  ['de', 'adopted', 'Der Rat unterstützt das Gesuch.'],
  ['nl', 'adopted', 'De raad steunt het verzoek.'],
  ['pt', 'adopted', 'A câmara apoia o pedido.'],
  ['fi', 'adopted', 'Valtuusto tukee hakemusta.'],
  ['en', 'withdrawn', 'The matter was taken off the agenda.'],
  ['no', 'withdrawn', 'Saken ble tatt av sakslista.'],
  ['de', 'withdrawn', 'Der Punkt wurde von der Tagesordnung genommen.'],
];

it.each(forms)('%s, %s: %s', (code, outcome, sentence) => {
  expect(told(decided(code, sentence))).toEqual([`${outcome}: ${sentence}`]);
});
