# Swedish: the words that tell procedure and steps from business. Keys: extractors/languages/word-lists/procedure-words.ts.
parts:
  approve: (godkänn*|godkänd*|fastställ*|anta|antar|antog*|antagande)
  approved: (godkän*|fastställ*|antogs|antas|justera*|till handlingarna)
  minutes: (protokoll|protokollet|protokollen|*mötesprotokoll*|styrelseprotokoll*|sammanträdesprotokoll*|minnesanteckningar*)
  agenda: (dagordning|dagordningen|föredragningslista*|ärendelista*|röstlängd*|kallelse|kallelsen|mötesordning*)
  officer: (mötesordförande*|mötessekreterare*|stämmoordförande*|justerare*|justerarna|justeringsperson*|justeringsm*|protokolljusterare*|protokollsjusterare*|rösträknare*|protokollförare*)
conduct: [återuppta* (mötet|sammanträdet|stämman),
  
  '(mötet|sammanträdet|stämman|årsmötet) [förklarades|förklaras] (avslutat|avslutad|avslutades|avslutas|öppnat|öppnad|öppnades|öppnas)',
  (avsluta*|öppna*) (mötet|sammanträdet|stämman), ajourner*, (bakom|inom) (stängda|lyckta) dörrar, streck i debatten,
  ordningsfråga*, adjungera*, (interpellation*|frågan) får ställas,
  (ge|ges|gavs|bevilja*|har|om) … (närvarorätt|yttranderätt), (paragrafen|punkten) … (justeras|justerades|justerad)]
besides: [(bifall*|bifölls|enligt … förslag)]
formalities: [och <officer>,
  '<approve> [av] [*] [*] <minutes>', '<minutes> [*] <approved>', <minutes> (från|för) … <approved>,
  '(föregående|förra|senaste) [*] <minutes>', '<approve> [av] [*] [*] <agenda>',
  '<agenda> [*] (godkän*|fastställ*|antogs|antas)', upprättande av röstlängd*, 'val av [*] [*] [och] <officer>',
  (som|till) <officer>, <officer> (valdes|utsågs|utses|väljs), 'justering av [dagens] protokoll*',
  protokollets justering,
  '(ordförande|sekreterare) (för|vid|på) [dagens] (mötet|stämman|årsmötet|sammanträdet|föreningsstämman|möte)',
  (mötets|stämmans|årsmötets) (ordförande|sekreterare|behörig*|stadgeenlig*|utlysande),
  '(behörig*|stadgeenlig*|vederbörlig*) [ordning] (utlys*|kalla*|sammankalla*)',
  (är|var|vara|förklarades) (beslutsmässig*|beslutsför*|beslutför*|beslutmässig*), kallelse* … (behörig*|stadgeenlig*),
  (läggs|lades|lägga|tas upp|utgår) … (till|på|från) (dagordningen|föredragningslistan),
  (sammanträdestider*|sammanträdesplan*|sammanträdesdagar*|mötestider*|mötesdatum*),
  nästa *möte (är|blir|hålls|äger|bestämdes|fastställ*|sätts|flyttas|sker), (datum|tid) för nästa (*möte|sammanträde),
  att (jämte|tillsammans med) … justera, 'justera [dagens] protokoll*', (utse*|utsågs|utsågos|välj*|valdes) … justera,
  leda (mötet|stämman|årsmötet|förhandlingarna), föra protokoll*, (kalla*|utlys*) i (behörig|laga|rätt) ordning,
  ordning utlyst, mötesfunktionärer, '(fastställ*|godkänn*) [av] mötesschema*']
business: ['*budget*', bokslut*, årsredovisning*, '*räkning*', verksamhetsberättelse*, ansvarsfrihet, agenda (21|2030),
  (till|på|vid) nästa *möte, justera … (taxa*|avgift*|hyra*|pris*|lön*|arvode*),
  <agenda> (till|för|inför) … (nästa|kommande), (till|i) protokollet]
topics: [<minutes>, <agenda>, <officer>, justering, protokollsjustering, protokolljustering, upprop, formalia,
  beslutsmässighet*, beslutförhet*, nästa *möte, nästa sammanträde, kommande möten, öppnande, avslutande, adjungering*,
  formaliteter, utlysande]
fillers: [<approve>, '*möte*', sammanträde*, '*stämma*', val, föregående, förra, senaste, tidigare, ordinarie, extra,
  datum, tid, plats, dagens, genomgång, fråga, samt, tillika, närvaro, '*nämnden*', '*styrelsen*']
lists: [(alla|samtliga|följande) (ärenden|punkter)]
amendments: [ändringsyrkande*, tilläggsyrkande*, ändringsförslag*, tilläggsförslag*, motförslag*]
amended: [(med|inklusive|enligt) … (ändringsyrkande*|tilläggsyrkande*|ändringsförslag*|tilläggsförslag*),
  ändringsförslag* (till|av) (stadga*|§)]
statutes: [stadga*, stadge*]
readings:
  - later: [andra (läsning*|behandling*) (sker|ska|skall|äger rum)]
  - final: [slutgiltig*]
  - second: [andra (läsning*|behandling*)]
  - first: [första (läsning*|behandling*)]
