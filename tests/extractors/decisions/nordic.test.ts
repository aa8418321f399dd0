import { describe, expect, it } from 'vitest';
import { type Code, decided, decidedIn, told, underLabel } from '../decided.ts';

/** Under a decision label: language, text, outcome. */
const labelled: readonly (readonly [Code, string, string])[] = [
  ['da', 'Ad notam.', 'noted'],
  ['da', 'Scenarie 2 vælges.', 'adopted'],
  ['da', 'Tiltrådt med de på mødet faldne bemærkninger.', 'adopted-amended'],
  ['da', 'Med denne rettelse blev referatet godkendt.', 'adopted-amended'],
  ['da', 'Det ændrede forslag blev vedtaget.', 'adopted-amended'],
  ['da', 'Fremsendes til Byrådet med anbefaling.', 'recommended'],
  ['da', 'Udvalget ønsker sagen yderligere belyst.', 'referred'],
  ['da', 'Forvaltningen vender tilbage med et oplæg.', 'referred'],
  ['da', 'Sagen overgår til 2. behandling.', 'referred'],
  ['da', 'Sagen trækkes af dagsordenen.', 'withdrawn'],
  ['da', 'Godkendt som indstillet, således at festen holdes den 3. maj.', 'adopted-amended'],
  ['no', 'Styret vedtek planen med tillegg om dugnaden i mai.', 'adopted-amended'],
  ['no', 'Styret vedtek lista med den endringa som kom fram i møtet.', 'adopted-amended'],
  ['sv', 'Stämman uppdrog åt styrelsen att ta in anbud och återkomma.', 'referred'],
  ['da', 'Afslag.', 'rejected'],
  ['da', 'Punkt 4 udgår. Dagsordenen godkendt.', 'adopted'],
  ['da', 'Godkendt m. to punkter til eventuelt.', 'adopted-amended'],
  ['da', 'Udvalget ønsker ikke at imødekomme ansøgningen.', 'rejected'],
  ['no', 'Innkalling og saksliste godkjennes med endret rekkefølge.', 'adopted-amended'],
  ['no', 'Det endrede forslaget ble vedtatt.', 'adopted-amended'],
  ['no', 'Saken oversendes kommunestyret med slik innstilling: Planen vedtas.', 'recommended'],
  ['no', 'Rådmannen bes utrede saken og komme tilbake med en ny sak.', 'referred'],
  ['no', 'Saken sendes tilbake til administrasjonen for ny behandling.', 'referred'],
  ['no', 'Saken sendes tilbake til formannskapet.', 'returned'],
  ['no', 'Søknaden innvilges ikke.', 'rejected'],
  ['sv', 'Att första attsatsen bifalles i sin ändrade lydelse.', 'adopted-amended'],
  ['sv', 'Dagordningen godkänns med föreslagna ändringar.', 'adopted-amended'],
  ['sv', 'Ärendet återremitteras för ytterligare utredning.', 'referred'],
  ['sv', 'Förvaltningen får i uppdrag att utreda frågan och återkomma till nämnden.', 'referred'],
  ['sv', 'Förvaltningen får i uppdrag att genomföra åtgärderna.', 'adopted'],
  ['sv', 'Förslaget avvisas.', 'rejected'],
  ['fi', 'Hyväksyttiin kokouksen pöytäkirja sillä korjauksella, että summa on 350 euroa.', 'adopted-amended'],
  ['fi', 'Kunnanhallitus ehdottaa valtuustolle, että se hyväksyy tilinpäätöksen.', 'recommended'],
  ['fi', 'Asia palautettiin valmisteluun.', 'referred'],
  ['fi', 'Kokous antoi hallituksen tehtäväksi selvittää kustannukset seuraavaan kokoukseen mennessä.', 'referred'],
  ['fi', 'Asia vedettiin esityslistalta.', 'withdrawn'],
  ['fi', 'Ei päätöksiä.', 'no-decision'],
  ['da', 'Udsættelsesforslaget blev vedtaget med 11 stemmer mod 6.', 'postponed'],
  ['no', 'Utsettelsesforslaget ble enstemmig vedtatt.', 'postponed'],
  ['sv', 'att fastställa dagordningen med detta tillägg.', 'adopted-amended'],
  ['sv', 'att anse motionen besvarad.', 'adopted'],
  ['sv', 'att återremittera ärendet till kansliet för en kalkyl.', 'referred'],
  ['fi', 'Esityslista hyväksyttiin siten, että kohta 11 käsitellään ennen kohtaa 9.', 'adopted-amended'],
  ['fi', 'Lautakunta päätti olla myöntämättä avustusta.', 'rejected'],
];

const labels: Partial<Record<Code, string>> = { da: 'Beslutning', no: 'Vedtak', sv: 'Beslut', fi: 'Päätös' };

describe('Nordic words for what became of a matter', () => {
  it.each(labelled)('%s: %s', (code, text, outcome) => {
    const { decisions } = underLabel(code, labels[code] ?? '', text);
    expect(decisions.map((decision) => decision.outcome)).toEqual([outcome]);
  });
});

describe('A line below what was decided', () => {
  it.each(['Enstemmig vedtatt', 'Vedtatt mot 3 stemmer (Ek, Holm og Lund)'])('%s: tells of the vote', (line) => {
    const facts = underLabel('no', 'Vedtak', 'Styret tar rapporten til orientering.', line);
    expect(told(facts)).toEqual(['noted: Styret tar rapporten til orientering.']);
    expect(facts.votes.map(({ result }) => result)).toEqual(['pass']);
  });
});

describe('Nordic sentences that decide', () => {
  it.each<[Code, string, string]>([
    ['da', 'Afdelingsbestyrelsen foreslog Bo Ek som dirigent, og beboerne godkendte forslaget.', 'elected'],
    ['da', 'Forslagsstillerne trak forslaget efter at have hørt, at legepladsen skal renoveres.', 'withdrawn'],
    ['da', 'Forsamlingen besluttede at sende forslaget til urafstemning inden 1. november.', 'referred'],
    ['da', 'Nåede ikke at blive behandlet og udsættes til næste afdelingsmøde.', 'postponed'],
    [
      'da',
      'Forsamlingen pålagde bestyrelsen at undersøge sagen og fremlægge den på næste generalforsamling.',
      'referred',
    ],
    ['da', 'Referatet godkendt uden kommentarer.', 'adopted'],
    ['da', 'Tilbuddet fra murerfirmaet antages.', 'adopted'],
    ['da', 'Der var genvalg til alle.', 'elected'],
    ['da', 'Afdelingsmødet godkendte budgettet.', 'adopted'],
    ['da', 'HB godkendte optagelsen.', 'adopted'],
    ['da', 'Det aftaltes, at Bo kontakter kommunen.', 'adopted'],
    ['da', 'Beretningen toges til efterretning.', 'noted'],
    ['da', 'Forslaget opnåede ikke flertal.', 'rejected'],
    ['da', 'Næstformand blev Aage Holm.', 'elected'],
    ['da', 'Begge referater godkendes.', 'adopted'],
    ['da', 'Menighedsrådet er enige om, at vi flager med vimpel.', 'adopted'],
    ['sv', 'Mötet förklarades beslutsmässigt.', 'adopted'],
    ['da', 'Bestyrelsen savnede et budget og udsatte stillingtagen til forårsmødet.', 'postponed'],
    ['da', 'Som i tidligere år blev der bevilget kr. 4.000 til hver af 21 spejdere.', 'adopted'],
    ['da', 'Honorarerne fastsattes uændret til kr. 25.000.', 'adopted'],
    ['da', 'Der ydes et tilskud på 2.000 kr. til spejderne.', 'adopted'],
    ['da', 'Sagen blev stillet i bero.', 'postponed'],
    ['no', 'Saken ble trukket av direktøren før behandling.', 'withdrawn'],
    ['no', 'Møtet ble erklært lovlig satt.', 'adopted'],
    ['no', 'Det ble vedtatt å ikke delta.', 'rejected'],
    ['sv', 'Styrelsen ställer sig bakom förslaget.', 'adopted'],
    ['sv', 'Frågan återupptas vid nästa möte.', 'postponed'],
    ['sv', 'Förslaget fick inte majoritet.', 'rejected'],
    ['fi', 'Asiaan palataan seuraavassa kokouksessa.', 'postponed'],
    ['fi', 'Ehdotusta ei hyväksytty.', 'rejected'],
    ['fi', 'Anna Holm jatkaa puheenjohtajana.', 'elected'],
    ['sv', 'Köparna beviljades medlemskap i föreningen.', 'adopted'],
    ['da', 'Flertal for at hæve kontingentet incl. Vejvask.', 'adopted'],
    ['da', 'Stor enighed om at beholde bænkene.', 'adopted'],
    ['no', 'Flertall for å heve kontingenten.', 'adopted'],
    ['no', 'Bred enighet om å beholde benkene.', 'adopted'],
    ['sv', 'Stor majoritet för att höja avgiften.', 'adopted'],
  ])('%s: %s', (code, text, outcome) => expect(told(decided(code, text))).toEqual([`${outcome}: ${text}`]));

  it('take the proposal they decide on, where it came up in the talk', () => {
    const text = 'Bænken er gammel. Bo Ek foreslog, at der købes to nye. Forslaget blev vedtaget.';
    expect(told(decided('da', text))).toEqual([
      'adopted: Bo Ek foreslog, at der købes to nye. Forslaget blev vedtaget.',
    ]);
  });

  it.each<[Code, string]>([
    ['da', 'Formanden foreslog, at punktet blev udsat.'],
    ['no', 'Styreleder foreslo at saken ble utsatt.'],
    ['fi', 'Puheenjohtaja ehdotti, että asia siirretään.'],
  ])('%s: %s is only proposed', (code, text) => expect(told(decided(code, text))).toEqual([]));

  it('are talk behind the initials of speakers', () => {
    const talk = ['AH: Vi vedtok å flytte valget til høsten.', 'BE: Da ble lederen valgt for et halvt år.'];
    expect(told(decided('no', ...talk, 'AH: Styret godkjente det.'))).toEqual([]);
    expect(told(decided('no', 'Anna Holm utnevnes til ordstyrer.'))).toEqual([
      'elected: Anna Holm utnevnes til ordstyrer.',
    ]);
  });

  it('may begin with the outcome behind another sentence', () => {
    const text = 'Ansøgt kr. 60.000 til ny rigning. Afslået, da formålet ikke har tilknytning til søfart.';
    expect(told(decided('da', text))).toEqual(['rejected: Afslået, da formålet ikke har tilknytning til søfart.']);
  });

  it('are no decision where they tell what another month brought', () => {
    expect(told(decided('da', 'Bestyrelsen besluttede i marts at lukke vaskeriet.'))).toEqual([]);
    expect(told(decided('da', 'Bestyrelsen besluttede i 2011, at vaskeriet lukkes.'))).toEqual([]);
    expect(told(decided('no', 'Styret vedtok i 2011 at vaskeriet stenges.'))).toEqual([]);
  });

  it.each<[Code, string]>([
    ['da', 'Der var enighed om, at festen burde være for alle.'],
    ['no', 'Enighet om at festen burde være for alle.'],
    ['sv', 'Mötet var enigt. Alla var eniga om att festen borde vara för alla.'],
  ])('%s: %s is an opinion', (code, text) => expect(told(decided(code, text))).toEqual([]));

  it('are no election of those who step down', () => {
    expect(told(decided('da', 'Bo Ek indtrådte i rådet og modtog derfor ikke genvalg.'))).toEqual([]);
  });
});

describe('Sentences about another assembly', () => {
  it('decide nothing without a label', () => {
    const paragraphs = ['Regionsrådet vedtager budgettet den 25. september.'];
    const facts = decidedIn('da', [{ role: 'other', label: null, paragraphs }], { bodies: ['Hovedudvalget'] });
    expect(told(facts)).toEqual([]);
  });
});
