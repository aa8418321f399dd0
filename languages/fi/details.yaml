# Finnish: details of decisions. Keys: extractors/languages/word-lists/detail-words.ts.
recommendations: ['*ehdotuksen mukai*', '*ehdotuksen mukaan', '*esityksen mukai*', '*esityksen mukaan', päätösehdotu*,
  päätösesity*, pohjaehdotu*, pohjaesity*]
motions: [ehdotus, ehdotuksen, esitys, esityksen]
following: [seuraava*]
preceding: [edellä, yllä]
demonstratives: [tämä, tämän, nämä]
moving: [ehdotti, ehdottaa, esitti, esittää, esitetään, ehdotetaan]
substance: [että]
points: [kohta, kohdat, kohdan, kohtien]
citing: [ks., katso, vrt.]
ranges: []
rest: ['muut kohdat', muilta osin]
remarks: []
readings: ['(ensimmäisessä|toisessa) käsittelyssä']
reasons: [perustelu*]
amounts:
  expenditure: [myön(tää|si|nettiin|netään), '*avustu*', '*määräraha*', '*hankin*', hankki*, hankitaan, osta*, oste*,
    '*kustannu*', '*palkkio*', lahjoit*, varata*, varat(tiin|aan), makse(taan|ttiin), maksaa, tarjou*, enintään]
  income: ['*tulo', '*tulot', '*tuloja', '*tuotto*', myy*, laina*]
  fee: ['*maksu', '*maksun', '*maksuksi', '*maksut', '*maksua', '*vuokra*', '*taksa*']
  other: ['*voitto*', '*tappio*', '*ylijäämä*', '*alijäämä*', tase*, '*pääoma*', tulos, takau*]
payments: [lasku, laskut, laskun, laskujen]
transfers: [määrärahasiir*, määrärahan siir*, siirto säästötilille, sisäinen siirto]
unspent: [lakkaut* … *avustu*, luottolimiit*, hakea … *avustusta,
  (ottaa vastaan|vastaanottaa) … (*avustu*|*lahjoitu*),
  periä takaisin, tarjottu (summa|määrä), ennen talousarvion hyväksymistä]
budgets: [talousarviomuuto*, talousarvion muut*, lisätalousarvio*, ennen talousarvion hyväksymistä]
penalties: ['*sakko', '*sakon', '*sakkoa', '*seuraamusmaksu*', '*virhemaksu*']
imposing: [määrä(tä|si|ttiin|tään), tuomit*, peri(ä|tään), velvoit*]
refusing: [hylä*, hylkä*, evä(tä|ttiin|tään), '(ei|ettei) myönne*', olla myöntämättä]
asked: ['(hakee|haki|hakenut|anoo) [avustusta]']
contracts: ['*sopimu*', urak*]
cover: [lisämääräraha*]
accounts: [tilinpäätö*]
tax: [alv*, arvonlisävero*]
totals: [yhteensä, yht., summa]
offers: [tarjous, tarjouksen, hakemus, hakemuksen]
breakdown: [josta, joista, rahoitetaan, katetaan]
rates: ['/ (jäsen|henkilö|tunti|kokous|hlö)', jäseneltä, henkilöltä, kokoukselta, tunnilta]
former: [yli, alle]
committees: ['*lautakunta', '*lautakunnan', '*jaosto*', '*toimikunta', kunnanhallitus, kaupunginhallitus]
superiors: ['*valtuustolle', '*valtuustolta', '*valtuusto', '*valtuuston', '*valtuustoon',
  kunnanhallitukselle, kaupunginhallitukselle, kunnanhallitukselta,
  kaupunginhallitukselta]
cents: [senttiä, snt, penniä]
magnitudeLinks: []
repetitions: []
sharedSigns: ['$', dollaria]
regions: {}
opposing: [(jätti|jättivät|ilmoitti|ilmoittivat|esitti|esittivät) … eriävän, (äänesti|äänestivät) vastaan, vastusti,
  vastustivat]
opposedBy: ['eriävän mielipiteen* (jätti|jättivät|ilmoitti|ilmoittivat) [:]', 'vastaan (äänesti|äänestivät) [:]',
  'ei-ään* [#] (:|\()']
groups: ['*ryhmä', '*ryhmän', '*puolue']
parties: [kokoomu*, keskusta*, sdp, perussuomalais*, vihre*, vasemmistoliit*, rkp, kristillisdemokraat*]
genitive: null
electing: [valittiin, valitaan, valitsi, valitsee, valita, valituksi, valituiksi, nimettiin, nimesi, nimetä,
  nimitettiin, kutsuttiin, kutsui, jatkaa]
nominating: [ehdotettiin, ehdotti, esitettiin, esitti, ehdok*]
notElected: [ei valittu, erosi, eron, erovuoro*, kieltäyty*, kiit*]
defeated: ['ei (valittu|tullut valituksi)', 'ei saanut (riittävästi ääniä|enemmistöä)', jäi valitsematta]
offices: [
  '[#.] (*puheenjohtaja*|*sihteeri*|*tarkastaj*|ääntenlaskij*|*jäsen|*jäseneksi|*jäseniksi|*jäsenet|rahastonhoitaj*|*edustaj*|toimitusjohtaj*)',
  hallitukseen]
occupations: ['*viljelijä', '*tilallinen', talollinen, '*opettaja', kauppias, torppari, työmies, kirkkoherra,
  '*mestari']
respectively: [vastaavasti]
prepositions: [kuten]
othersAfter: [ehdottajana, kannattajana]
othersBefore: [(ehdotti|esitti|kannatti|kannattamana|avasi|kutsui|tilalle), 'sai # ääntä']
unvoted: [ei äänestetty, äänestystä ei, ei (toimitettu|suoritettu|pidetty) äänestystä]
undecided: ['ei [tehty|tehnyt] (päätöstä|päätöksiä)', päätöstä ei tehty]
nothing: [ei]
awaiting: [hyväksyttäv*, päätettäv*, käsiteltäv*]
undoing: [uudelleenkäsittel*, uudelleen käsit*, päätöksen (kumoami*|purkami*), uutta äänestystä]
things: [vaihtoeh*, '*sijain*', '*paikaksi', tont*, '*mallin', '*toimittaja*', tarjou*]
places: []
objections: [huomaut*]
withholding: [ei (suostuta|suostu)]
deciding: [päätt*, päätet*]
