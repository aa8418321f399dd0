# Swedish: closed business and personal data. Keys: extractors/languages/word-lists/access-words.ts.
parts:
  copy: '(*version*|*exemplar*|offentliga protokollet)'
  matter: '(punkten|punkter|paragrafen|ärendet|avsnittet|diskussionen|överläggningen)'
ambiguous: ['hemlig[t]', stängt, slutet]
itemMarkers: [sekretessärende, (sekretessbelagt|slutet|stängt) ärende]
markers: [konfidentiell, 'hemlig[t]', ej offentligt]
closedParts: [
  (sluten|slutet|slutna|stängd|stängt|stängda|sekretessbelagd|sekretessbelagt|sekretessbelagda) (del|sammanträde|möte|ärenden|protokoll),
  sekretessärenden, sekretessprotokoll, (ej|icke) offentlig del]
openParts: [(öppen|öppet|öppna|offentlig|offentligt|offentliga) (del|sammanträde|möte|ärenden)]
mentions: [endast för internt bruk, (paragrafen|ärendet|beslutet) (publiceras|offentliggörs) (inte|ej),
  dörrarna … stängda, (mötet|sammanträdet) (var|är) (slutet|stängt), (stängda|lyckta|slutna) dörrar,
  (slutet|stängt) (sammanträde|möte), sekretessbel*, (omfattas av|under|med) sekretess, sekretess (enligt|gäller|råder),
  (ärendet|paragrafen|beslutet) är (hemlig*|konfidentiel*|inte offentlig*),
  (överlade|överlägg*|diskuter*|behandl*|samråd*) … (i enrum|konfidentiellt|utan åhörare|utan allmänhet*),
  '# kap[.] # [a|b] (§|§§) [i] (osl|offentlighets- och sekretesslag*)',
  '(osl|offentlighets- och sekretesslagen) (# kap|#:#)', '(sekr|sekretess)[.] (enl|jml)',
  sekretess(markerad|markerat|skyddad|skyddat), undanta* från (offentlighet*|publicering)]
restrictions: [
  '<matter> … (stryks|struken|borttagen|borttaget|tas bort|utelämnas|utelämnad|maskad|maskerad) (i|ur|från) [den|det] <copy>',
  '(tas inte med|redovisas inte|finns inte med) i [den|det] <copy>', stryks före publicering,
  '<matter> … publiceras (inte|ej)', '<matter> (återges|refereras) (inte|ej)', (återges|refereras) inte <matter>,
  (separat|särskilt|särskild) (protokoll|anteckning) … (bara|endast|enbart),
  (bara|endast|enbart) i (styrelsens interna|originalprotokollet), '(bara|endast) för styrelsen,',
  omfattas av tystnadsplikt, tystnadsplikt i (detta|denna), '*sekretess råder', (sluten|enskild) överläggning,
  (togs|behandlades) i enrum, stannar (mellan oss|inom styrelsen|inom föreningen), åhörare … ombads lämna,
  (hålls|är) hemligt fram till]
recesses: [
  drog sig tillbaka … (överlägg*|överlade|samråd*|diskuter*|rådgör*) … (enskilt|i enrum|konfidentiellt|advokat*|jurist*),
  (ajourner*|paus) … (enskild* överläggning*|i enrum|överlägga enskilt)]
returns: [återvände, kom tillbaka, återuppt*, fortsatte]
wholeDocument: [protokollet (är sekretessbelagt|är konfidentiellt|omfattas av sekretess)]
closing: ['(allmänheten|åhörarna) (ombads|ombeds|uppmanades) [att] lämna', stängdes dörrarna,
  (öppna|offentliga) del* … (avslutades|avslutas), (fortsatte|fortsätter) utan (åhörare|allmänhet*),
  dörrarna (stängdes|stängs), (stänga|stängde) dörrarna, (sammanträdet|mötet) (stängdes|stängs) för allmänheten,
  (fortsatte|fortsätter) … (stängda|lyckta) dörrar, (allmänheten|åhörarna) (lämnade|fick lämna)]
reopening: [dörrarna öppnades, (sammanträdet|mötet) öppnades (åter|igen|för allmänheten),
  (fortsatte|återupptogs) … öppna dörrar]
hypothetical: [inte, ej, ska, innan]
following: [(följande|återstående|resterande|nästa|övriga) … (ärende*|punkt*|paragraf*), resten av, därefter]
thisItem: [detta ärende, denna (punkt|paragraf), 'ärendet[s]']
exceptions: [inga (sekretessärenden|sekretessbelagda ärenden)]
denials: [inga ärenden behandlades (inom|bakom) (stängda|lyckta) dörrar,
  (stängd|stängda) del av (*väg|*vägen|*gata|*gatan)]
everyday: [stängt, slutet]
classified: [åtkomst, ärende*, bilag*, handling*, rubrik, beslut]
intended: [föresl*, förslag, beslut*, ska, skall, kommer att]
later: [senare, i slutet av (mötet|sammanträdet)]
immediate: [nu, genast, därefter, tills, lämnade, stängdes]
onwards: [från, efter, före]
resumptions: [(öppna|offentliga) (sammanträdet|mötet|delen) (återupptogs|återupptas|fortsatte|fortsätter),
  (återupptog*|återupptas|återuppta|återupptar) (det|den) (öppna|offentliga) (sammanträdet|mötet|delen),
  '(sammanträdet|mötet) (återupptogs|återupptas|fortsatte|fortsätter) [därefter] (offentligt|(som|i) [ett] (öppet|offentligt) (sammanträde|möte)|(inför|för|med) öppna dörrar)',
  '(återgick|återgår|återgå) [styrelsen|nämnden|mötet] till [det|ett] (öppet|öppna|offentligt|offentliga) (sammanträde*|möte*)',
  (öppnades|öppnas) (dörrarna|(sammanträdet|mötet) (åter|igen|för allmänheten)), dörrarna öppnas,
  (sammanträdet|mötet) (öppnas (åter|igen|för allmänheten)|(är|var|blev) (åter|återigen) (öppet|offentligt)),
  (allmänheten|åhörarna) (släpptes in|släpps in|fick komma in|återvände|kom tillbaka),
  (slutna|stängda) (sammanträdet|mötet|delen) (avslutades|avslutas)]
expected: [förvänt*, planera*, kan, kommer att, efteråt]
requests: [bad, begär*, önska*, uppmana*, krävde, kräver, ville, skulle, bör, borde, vägrade, huruvida,
  avslog, aldrig]
granted: [på (begäran|önskemål|uppmaning)]
reservations: [men, efter, så snart, 'om # minuter']
closedWords: [sluten, slutet, slutna, stängd, stängt, stängda, sekretess, sekretessbelag*, konfidentiel*, hemlig*,
  (ej|icke|inte) offentlig*]
publicWords: ['(öppen|öppet|öppna|offentlig|offentligt|offentliga) [sammanträde|möte|del]']
negatives: [nej, inte, ej, icke]
publicVersions: ['[detta är] [den|det] (offentlig*|publik*|öppen|maskad) (version*|utgåva*|protokoll*)',
  version för (publicering|webben|allmänheten)]
removals: [utelämnade, utelämnats, borttagna, maskade, utan]
legends: [teckenförklaring, symbolförklaring, förklaring]
marked: [markerade, markerat, märkta, betyder]
beforehand: ['(före|innan|inför) [det] [ordinarie|öppna] (*sammanträdet|*mötet|*stämman)', dessförinnan, förmöte*,
  föregicks av, tidigare (under|på) (dagen|kvällen)]
ownMeeting: [detta (slutna|stängda|är|var|dokument), följande, nedan, hålla]
minutesApproved: [
  'protokoll* från [det|föregående] (slutna|slutet|stängda|stängt) (sammanträde*|möte*) … (godkändes|godkänns|justerades)',
  '(godkännande av|justering av|godkände) protokoll* från [det] (slutna|slutet|stängda|stängt) (sammanträde*|möte*)']
minutesImplied: [att (godkänna|justera) protokollet]
itemWords: [ärende, ärendena, punkt*]
rangeWords: [till]
idLabels: [personnum*, personnr, pnr, p-nr, samordningsnum*, personbeteckning*]
phoneLabels: [tel, tfn, telefon*, mobil, mobilnr, mobilnummer]
codeLabels: [dnr, diarie, ärende, org, organisation, konto, bankgiro, plusgiro, faktura, ocr, försäkring, skade, avtal, kund,
  medlems, lån, mätar, fastighet, projekt, referens, ref, iban]
phoneCountries: [se, fi]
genitives: []
starts: ['(start|började) [kl|kl.]']
ends: ['[och] (slut|avslutades|avslutad) [kl|kl.]']
