# Swedish: the header of the minutes. Keys: extractors/languages/word-lists/meeting-words.ts.
titles: ['[justerat|ojusterat|preliminärt|öppet|offentligt] (protokoll|sammanträdesprotokoll|mötesprotokoll)',
  protokoll, protokollet, '*protokoll', protokollsutdrag, utdrag ur protokoll*, minnesanteckningar*, mötesanteckningar*,
  beslutsprotokoll, kallelse*, föredragningslista*, dagordning*, ärendelista, handlingar, mötesbok, underrättelse,
  fört vid, protokoll fört vid, fört, noteringar, anteckningar]
meetings: [möte, mötet, möten, sammanträde, sammanträdet, session,
  (ordinarie|extra|konstituerande|öppet|gemensamt) (möte|sammanträde), ordinarie, sammanträden]
stamps:
  - draft: [koncept]
  - approved: [justerat]
status:
  - corrected: [rättat protokoll, reviderat protokoll, korrigerat protokoll, rättelse av protokoll]
  - provisional: [ojusterat, ej justerat, preliminärt, ojusterat protokoll, inte justerat, icke justerat]
  - draft: [utkast, förslag till protokoll, handlingar är förslag]
  - approved: [justerat protokoll, protokollet är justerat, justerat den, protokollet justerat,
      det justerade protokollet, protokollet godkändes]
classification:
  - extraordinary: [extra, extraordinarie, extrainsatt, extra (föreningsstämma|stämma|årsmöte|styrelsemöte|sammanträde),
      extrastämma]
  - constitutive: [konstituerande, konstitueringsmöte, bildande, konstituerande *]
  - joint: [gemensamt möte, gemensamt sammanträde, samrådsmöte]
  - ordinary: [ordinarie*]
labels:
  - date: [datum, mötesdatum, sammanträdesdatum, sammanträdesdag, datum och tid, datum/tid, datum & tid, dag,
      sammanträdesdatum och tid, dag och tid, mötesdag, datum för mötet]
  - time: [start (/|och) slut, start/slut, tid, tidpunkt, sammanträdestid, mötestid, sammanträdestd, klockslag, klockan,
      tid för *mötet]
  - start: [start, starttid, mötet öppnas, mötet öppnades, mötets början, börjar, öppnas, inleds, mötesstart,
      mötet började, sammanträdet öppnas, sammanträdet öppnades]
  - end: [slut, sluttid, avslutas, mötet avslutas, mötet avslutades, mötets slut, avslutat, avslutades,
      sammanträdet avslutas, sammanträdet avslutades, mötet slut, mötet slutade]
  - place: [plats, sammanträdesplats, mötesplats, lokal, sammanträdeslokal, möteslokal, ort, var, adress, sal]
  - time-and-place: [plats och tid, tid och plats, plats och tid för sammanträdet, tid och plats för sammanträdet,
      plats/tid, tid/plats, 'datum, tid och plats', 'plats, datum och tid', plats och datum, 'tid, plats']
  - body: [organ, nämnd, nämnd/styrelse, styrelse/nämnd, instans, utskott, grupp, mötesform, typ av möte, mötestyp,
      kommitté, beslutsorgan, forum]
  - organization: [organisation, förening, kommun, föreningens namn, bolag, företag, myndighet, samfällighet]
  - number: [protokoll nr, protokollsnummer, protokoll nr., protokollnr, möte nr, mötesnummer, styrelsemöte nr,
      sammanträde nr, möte nr., nr, protokoll nummer, protokollsnr, möte nummer, sammanträde nummer,
      styrelseprotokoll nr, nummer]
  - next: [nästa möte, nästa sammanträde, nästa styrelsemöte, kommande möte, kommande möten, nästa mötestid,
      datum för nästa möte]
  - previous: [föregående möte, förra mötet, föregående sammanträde, senaste möte]
  - other-date: [justeringsdatum, justeringens plats och tid, justeringens tid och plats, plats och tid för justering,
      tid och plats för justering, justering, justeringsdag, tid för justering, anslagsdatum,
      datum då anslaget sätts upp, datum då anslaget tas ned, datum för anslags uppsättande,
      datum för anslags nedtagande, datum för anslagets uppsättande, datum för anslagets nedtagande, anslaget sätts upp,
      anslaget tas ned, anslås, anslaget, sista dag för överklagande, sista datum för överklagande, utskriftsdatum,
      utskrivet, uppdaterad, senast uppdaterad, publicerad, publicerat, skapad, kallelsedatum, kallelse utsänd,
      kallelsen utsänd, utsänd, justerat, justeras, undertecknat, signerat, datum för utskick, version, gäller från,
      överklagandetid*]
  - other: [närvarande, frånvarande, beslutande, beslutande ledamöter, ledamöter, ersättare, tjänstgörande ersättare,
      ej tjänstgörande ersättare, ej tjänstgörande, icke tjänstgörande ersättare, övriga, övriga närvarande,
      övriga deltagande, övriga deltagare, tjänstemän, deltagare, förhinder, gäster, adjungerade, ordförande,
      sekreterare, protokollförare, justerare, justerande, utses att justera, underskrifter, paragrafer, paragraf,
      ärenden, dagordning, ärende, kallelse, kallade, förvaringsplats, förvaringsplats för protokollet, underskrift,
      sida, diarienummer, dnr, ajournering, kopia, till, från, kontakt, telefon, e-post, status, ansvarig, föredragande,
      handläggare, mötesordförande, insynsplatser, ordinarie, röstlängd, vid protokollet, bilagor, noteringar, namn,
      storlek, signerad text, signerat av, punkt, plats för justering, sekretess, övrigt, samfällighet nr]
headEnds: [närvarande, 'närvarande:', frånvarande, beslutande, beslutande ledamöter, ledamöter, deltagare, deltagande,
  dagordning, 'dagordning:', föredragningslista, ärenden sida, ärendelista, tjänstgörande ersättare, övriga närvarande,
  förhinder, medlemmar, närvaro, upprop, ordförande, sekreterare, protokollförare, kallade, punkt]
rescheduledFrom: [(flyttat|flyttad|framflyttat|framflyttad|uppskjutet|ajournerat|ändrat) från,
  '(ursprungligen|ursprungligt) [planerat|utsatt|kallat|datum] [till]',
  '(i stället för|istället för|ersätter) [mötet|sammanträdet]']
rescheduledTo: ['\((inställt|uppskjutet) [… *]\)', (flyttat|flyttad|framflyttat|uppskjutet|ändrat) till, hållet]
filing: [justerat, justerad, justering, justeringsdatum, godkänt, godkänd, undertecknat, signerat, inkom, inkommen,
  ankom, anslaget, publicerat, utskrivet]
otherDates: [nästa, kommande, justerat, justeras, justering*, justerad, publicera*, utskr*, uppdaterad, anslag*, anslås,
  tas ned, sätts upp, överklaga*, underteckna*, underskr*, signera*, utsänd*, kallelse*, senast, före, deadline,
  sista (dag|datum), per den, skapad, version, reviderad, gäller fr*, träder i kraft, räkenskapsår*, född, daterad,
  inkom, inkommen, förra, föregående, antagen, antagna, senaste, bokslut, protokoll från, bankid, ansökan, från och med,
  fr.o.m., t.o.m., intygar]
next: [nästa (möte|styrelsemöte|sammanträde|årsmöte|föreningsstämma|stämma|*möte), kommande möte*, datum för nästa,
  ses igen, nästa gång, nästkommande (möte|sammanträde)]
previous: [(protokoll|protokollet|mötesprotokoll|anteckningar) (från|av|förda),
  (förra|föregående|senaste) (möte*|stämma*|sammanträde*|årsmöte*|protokoll*|mötesprotokoll*), godkänn* av … protokoll]
clocks: ['kl. {time}', 'kl {time}', 'klockan {time}', 'kl.: {time}', 'kl: {time}', 'kl.{time}']
opened: [
  (mötet|*mötet|sammanträdet|stämman|*stämman) (öppnades|öppnas|öppnad|började|börjar|inleddes|inleds|startade|förklaras öppna*|förklarades öppna*),
  (öppnade|öppnar) (mötet|sammanträdet|stämman|årsmötet), hälsade … (välkomna|välkommen), hälsar … välkom*,
  förklarar … (öppnat|öppnad|öppen|för öppen), förklarade … (öppnat|öppnad|för öppen), mötets öppnande,
  sammanträdets öppnande,
  (ordföranden|ordförande|mötesordföranden|stämmoordföranden) (öppnade|öppnar|förklarade|förklarar),
  (mötet|*mötet|sammanträdet) (öppnades|inleddes|startade|startar)]
closed: [och avslutades kl., (avslutades|upplöstes) (mötet|*mötet|sammanträdet|*stämman),
  '(förklarades|förklaras) (mötet|*mötet|sammanträdet|*stämman) [för] avsluta*',
  (mötet|*mötet|sammanträdet|stämman|*stämman) (avslutades|avslutas|avslutad|avslutat|slutade|slutar|förklaras avsluta*|förklarades avsluta*|avslutats),
  (avslutade|avslutar) (mötet|sammanträdet|stämman|årsmötet|föreningsstämman),
  förklarar … (avslutat|avslutad|för avslutad|avslutade|för avslutat),
  förklarade … (avslutat|avslutad|för avslutad|avslutade|för avslutat), mötet är avslutat, sammanträdet avslutas,
  mötets avslutande, hävs, mötet hävdes,
  (ordföranden|ordförande|mötesordföranden) (avslutade|avslutar) … (mötet|*mötet|sammanträdet|stämman),
  (mötet|*mötet|sammanträdet|stämman) (upplöstes|förklarades avslutat|förklaras avslutat|avslutades)]
pauses: [ajourner*, paus, lunch, kaffe, stängt sammanträde, lämnade, anlände, närv, tjg, nästa möte, bordsövläggning,
  gruppmöte, återupptas, återupptogs]
held: [hölls, hållet, hållits, ägde rum, fört vid, hållet den, fört, protokoll fört, hölls den, samlades, sammanträdde,
  höll, avhölls]
placeLinks: [i, på, hos, vid]
places: ['*huset', '*hus', '*salen', '*sal', '*rum', '*rummet', '*lokal', '*lokalen', '*skola[n]', '*gården', '*hallen',
  '*kontoret', '*kontor', folkets hus, hotell*, '*hotell', bibliotek*, '*kyrka[n]', församlingshem*, '*hemmet',
  bygdegård*, 'aula[n]', matsal*, '*centrum', '*centret', '*center', '*gatan #', '*vägen #', '*gränd #', '*plan #',
  '*gången #', '*esplanaden #', restaurang*, kommunhus*, stadshus*, rådhus*, kansli*, styrelserum*, klubbstuga*,
  '*stugan', '*stuga', kvarterslokal*, föreningslokal*, tvättstuga*, 'gård #', '*torget', '*byggnaden', café*, museet]
media: [digitalt möte, digitalt, telefonmöte, telefon, '[microsoft|ms] teams', teams, zoom, zoom meeting, skype, online,
  videomöte, video, videokonferens, distansmöte, på distans, e-möte, elektroniskt, per capsulam, google meet, länk,
  virtuellt]
numbers: ['protokoll (nr.|nr|nummer) {number}', 'protokoll {number}', 'protokollsnummer {number}',
  '(möte|styrelsemöte|sammanträde|*möte) (nr.|nr|nummer) {number}', 'möte {number}', 'nr {number}']
names:
  - organ: [
      '[ordinarie|extra|extraordinarie|konstituerande] (föreningsstämma|stämma|bolagsstämma|årsstämma|medlemsstämma|föreningsmöte|föreningssammanträde)[n]',
      '[ordinarie|extra] (årsmöte|medlemsmöte|vårmöte|höstmöte|föreningsmöte)[t]',
      '[ordinarie|extra|konstituerande] styrelsemöte[t]', '[ordinarie|extra|konstituerande] styrelsesammanträde[t]',
      extrastämma, styrelsen, styrelse, 'ledningsgrupp[en]', 'arbetsutskott[et]', presidium, presidiet, 'styrgrupp[en]',
      'boendemöte[t]', 'informationsmöte[t]', 'personalmöte[t]', 'valberedning[en]', 'sektionsstämma[n]',
      'kårstämma[n]', 'förbundsstämma[n]', 'kongress[en]', 'distriktsårsmöte[t]', '*styrelsemöte[t]', 'stämma[n]']
  - body: ['*fullmäktige', kommunfullmäktige, 'kommunstyrelse[n]', kommunstyrelsens arbetsutskott,
      '*styrelsens arbetsutskott', '*styrelsen', '*nämnd[en]', '*nämndens arbetsutskott', '*utskott[et]',
      '*beredning[en]', '*råd[et]', '*kommitté[n]', '*delegation[en]', '*sektion[en]', '*direktion[en]', '*grupp[en]',
      '*förbundsstyrelse[n]', 'kyrkoråd[et]', kyrkofullmäktige, revisionen, '*utskottet', kårfullmäktige, kårstyrelsen,
      'sektionsmöte[t]', '*församling[en]', 'stadsstyrelse[n]', '*lautakunta']
  - opens: [föreningen, bostadsrättsföreningen, bostadsrättsförening, hsb bostadsrättsförening,
      riksbyggens bostadsrättsförening, brf, hsb brf, samfällighetsföreningen, riksbyggen, kommunalförbundet, region,
      stiftelsen, klubben, koloniföreningen, villaägareföreningen, förbundet, studentkåren, aktiebolaget, '*föreningen',
      '*förbundet', '*klubben', '*kåren', '*sällskapet', bolaget, ab, idrottsföreningen, hembygdsföreningen,
      ekonomiska föreningen]
  - closes: [kommun, kommuns, stad, stads, region, landsting, '*kommun', '*stad', '*förening', '*föreningen',
      '*förbund', '*klubb', '*samfällighet', samfällighet, samfällighetsförening, '*bolag', '*stiftelse',
      bostadsrättsförening, ekonomisk förening, församling, pastorat, universitet, högskola, skola, '*skola', museum,
      ab, kb, hb, studentkår, '*sällskap', vägförening, hembygdsförening, samkommun, länstrafik, räddningstjänst*,
      ek. för., ek för, ideell förening, koloniförening, fiskevårdsområde*, samebyn, bibliotek, '*sektionen',
      '*sektion', '*kåren', '*kår', hsb, '*kommunförbund', gymnasium, akademi, förskola, ab (publ)]
topics: []
complements: [för, gällande, angående, om]
owners: [i, för, med, av, hos, vid]
links: [av, från, i, för, till, på, hos, vid, med, den, det, de, ett, en, om, fört, hållet, hölls, kl., kl, klockan,
  ang., nr, samt]
dayRanges: [till]
joins: [och, '&', '-', '/', '+']
forms: [ab, kb, hb, publ, ek. för., ideell förening, ry, r.f., rf, oy]
articles: [den, det, en, ett, de]
genitives: [[s, '']]
attributes: [ordförande*, ledamot*, ledamöter*, sekretera*, medlem*, val, förslag*, beslut*, representant*, berättelse*,
  rum, sal, lokal*, arvode*]
