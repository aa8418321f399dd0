# Swedish: item headings and contents. Keys: extractors/languages/word-lists/item-words.ts.
words: ['§', '§§', paragraf, par., punkt, pkt, ärende, ärende nr, kf §, ks §, kf, ks, au §, ksau §, motion, nr, mom,
  dagordningspunkt]
ordinals: []
contents: [innehåll, innehållsförteckning, ärendelista, ärenden, ärendeförteckning, ärenden sida, paragrafer,
  förteckning över ärenden, paragraf ärende sida, behandlade ärenden, register]
agenda: [dagordning, dagordningen, föredragningslista, föredragningslistan, ärendelista,
  förslag till (dagordning|föredragningslista), preliminär dagordning, ärenden på föredragningslistan,
  följande (ärenden|dagordning), ärenden att behandla, punkter på dagordningen, agenda]
ritual:
  - approval: [godkänn* av …, fastställ* av (dagordning*|föredragningslist*|ärendelist*|röstläng*|protokoll*),
      föregående (mötes|protokoll*|mötesprotokoll), förra mötets protokoll, föregående protokoll,
      genomgång av föregående *, justering av röstläng*, protokolljustering*, föregående mötes *]
  - election: [val av, val till, utseende av, fyllnadsval*, avsägelse*, entledigande*, nominering*, konstituering*,
      anmälan av (protokollförare|sekreterare), anmälan av … protokollförare, utse (justerare|justeringsperson*)]
  - report: ['*berättelse*', '*redovisning*', ekonomi, ekonomisk rapport, ekonomirapport*, budgetuppföljning*, rapport*,
      lägesrapport*, delårsrapport*, bokslut*, resultat*, kassarapport*, verksamhetsrapport*]
  - information: [information*, anmälningsärende*, anmälan av, delegationsärende*, delgivning*, meddelande*,
      delegationsbeslut*, för kännedom, skrivelser, inkomna skrivelser, redovisning av delegationsbeslut, presentation*,
      anmälan av delegationsbeslut, tillkännagivande*, kungörelse*, inkommen post, post]
  - question: [allmänhetens frågestund, frågestund*, interpellation*, frågor, fråga om, fråga från, enkel fråga,
      frågor och interpellationer, ledamöternas frågestund]
  - decision: [motion*, medborgarförslag*, budget*, arvode*, årsavgift*, medlemsavgift*, ansvarsfrihet*,
      fråga om ansvarsfrihet*, beslut om, beslut i anledning, beslut angående, beslut rörande, beslut av, förslag*,
      detaljplan*, antagande av, ansökan om, fastställ* av, revidering av, svar på, remiss*, yttrande över,
      upphandling*, ändring av, taxa*, taxor*, proposition*, propositioner]
  - formal: [öppnande*, '*öppnande', mötets öppnande, stämmans öppnande, mötet öppnas, mötet öppnades,
      sammanträdets (öppnande|laglighet), laglighet och beslutförhet, upprop*, närvaro*,
      fråga om (kallelse|stämman|mötet), fråga (huruvida|om) (stämman|mötet|kallelse), kallelse till stämman,
      mötets (behöriga|stadgeenliga) utlysande, övrigt, övriga frågor, övriga ärenden, övriga punkter, nästa möte,
      kommande möte*, nästa sammanträde, mötets avslutande, '*avslutning', '*avslutande', mötet avslutas,
      mötet avslutades, avslutning, jäv, ajournering, val av (mötesordförande|stämmoordförande), nedlagd tid *,
      laga utlyst*]
never: [underskrift*, underskrifter, justerare, justerande, justeras, justerat, justering, protokoll,
  sammanträdesprotokoll, kallelse, dagordning, föredragningslista, ärenden, ärendelista, innehåll, innehållsförteckning,
  närvarande, frånvarande, beslutande, ledamöter, ersättare, tjänstgörande ersättare, ej tjänstgörande ersättare,
  övriga närvarande, övriga deltagande, övriga deltagare, tjänstemän, bevis om anslag, anslag/bevis, anslagsbevis,
  anslag, bevis, organ, plats och tid, tid och plats, utdragsbestyrkande, justerandes signatur, bilagor, bilaga,
  paragrafer, omröstningslista*, voteringslista*, elektronisk* underskrif*, elektronisk protokolljustering,
  hur man överklagar, överklagande, närvarolista, expedieras till, beslutet skickas till, noteringar, anvisning för *,
  besvärsanvisning*, vid protokollet, ordförande, sekreterare, datum, plats, anmälda]
closings: [vid protokollet, underskrift*, justeras, justerat, justerare, dag som ovan, datum som ovan, bevis om anslag,
  anslag/bevis, anslagsbevis, protokollet (är|har) (justerat|justerats|tillkännagivits|anslagits), protokollet justeras,
  elektronisk* underskrif*, anvisning för begäran om omprövning*, anvisning om (omprövning|besvär|rättelseyrkande)*,
  besvärsanvisning*, hur man överklagar, anvisning om hur, signerat (med|av|dokument)*, protokollförare …,
  som protokollförare, utdragets riktighet, verifikat, dokumentet har undertecknats, undertecknat]
kinds:
  - decision-list: [beslutslista, beslutsprotokoll i sammandrag]
  - minutes: [protokoll, sammanträdesprotokoll, mötesprotokoll, styrelseprotokoll, stämmoprotokoll, årsmötesprotokoll,
      beslutsprotokoll, protokollsutdrag, protokoll (fört|från|för|nr|över) …, protokoll …, '*protokoll',
      minnesanteckningar*, mötesanteckningar*, anteckningar från …, referat, utdrag ur protokoll]
  - agenda: [kallelse, kallelse …, föredragningslista, dagordning, ärendelista, handlingar, mötesbok, underrättelse]
  - other: [stadgar*, årsredovisning, verksamhetsberättelse, tjänsteskrivelse, pressmeddelande, yttrande, rapport]
held: [beslutar, beslutade, beslutades, beslöt, godkändes, fastställdes, valdes, utsågs, antecknades, närvarande,
  frånvarande, beslutande, ajournerades, mötet (öppnades|avslutades), till handlingarna, förklarade, förklarar,
  enhälligt, justerare, bifölls, avslogs, bordlades, justeras]
closed: [sekretess, sekretessbelagt, sekretessbelagd, stängt sammanträde, stängt möte, stängd stämma,
  slutet sammanträde, inom stängda dörrar, bakom stängda dörrar, icke offentlig, icke offentligt, ej offentlig,
  konfidentiellt, sekretessärende, omfattas av sekretess, hemligstämplad*, salainen]
open: [offentlig, offentligt, öppet sammanträde, öppet möte, öppen, öppna ärenden, öppen stämma]
offAgenda: [extra ärende, extraärende, extra ärenden, tilläggsärende*, tillkommande ärende*, nytt ärende,
  utanför (dagordningen|föredragningslistan), utom (dagordningen|föredragningslistan), anmält ärende, väckt ärende,
  initiativärende*, tillagt ärende]
caseLabels: [dnr, dnr., diarienummer, diarienr, diarienr., diarie nr, ärendenummer, ärendenr, ärende nr, ärende-id,
  beteckning, ref, referens, diariebeteckning, d.nr, målnr]
referenceLabels: [handling, handling nr, dokumentnr, dokument nr, dok.nr, dokumentid, fastighet, fastighetsbeteckning,
  bilaga nr, kod, diarieplan, klassificering, ref.]
sponsorLabels: [sökande, förslagsställare, handläggare, föredragande]
