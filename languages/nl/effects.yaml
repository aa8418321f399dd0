# Dutch: what a carried decision does to its matter. Keys: extractors/languages/word-lists/effect-words.ts.
parts:
  grant: (goed te keuren|toe te kennen|te verlenen|te honoreren|in te willigen|in te stemmen|akkoord te gaan|te aanvaarden|te accepteren|toe te staan|te steunen|te ondersteunen|vast te stellen|over te nemen|in te gaan|deel te nemen|mee te werken|toe te treden)
  granted: (goedgekeurd|toegekend|verleend|gehonoreerd|ingewilligd|ingestemd|aanvaard|toegestaan|gesteund|ingegaan)
  leave: (*subsidie|*bijdrage|*vergunning|toestemming|medewerking|goedkeuring|*toelage|steun|ontheffing|machtiging|gunstig advies)
refusing: [af te wijzen, afwijzen, te weigeren, weigeren, weigert, te verwerpen, verwerpt, af te keuren, af te zien,
  (stelt|stellen) (afwijzing|weigering) … … … voor, afwijzend te, (wordt|worden) … … … (afgewezen|geweigerd|afgekeurd), (wijst|wijzen|keurt|keuren|ziet|zien) … … … af,
  '(ongunstig|negatief|afwijzend) [*] (advies|te adviseren|geadviseerd)',
  (adviseert|adviseren) … … (ongunstig|negatief),
  '(ongegrond|niet-ontvankelijk|onontvankelijk) [te] (verklaren|verklaard)',
  (verklaart|verklaren) … … (ongegrond|niet-ontvankelijk|onontvankelijk), niet (<grant>|<granted>),
  (keurt|keuren) … … … niet goed, (kent|kennen|staat|staan) … … … niet toe,
  (stemt|stemmen|gaat|gaan|willigt) … niet (in|akkoord), (verleent|honoreert|aanvaardt|steunt) … … niet,
  geen <leave> … … (te verlenen|toe te kennen|te geven|te verstrekken|verleend|toegekend|gegeven|verstrekt),
  (verleent|verlenen|geeft|kent|verstrekt) … geen <leave>]
verdicts: [afwijzing, weigering, ongunstig]
granting: [goed te keuren, toe te kennen, te verlenen, in te stemmen, akkoord, vast te stellen, te gunnen,
  goedgekeurd, toegekend, verleend, ingestemd, vastgesteld, gegund, keurt, verleent, stemt, kent, gunt, aan te kopen,
  beschikbaar te stellen]
acting: [machtigen, machtigt, gemachtigd, mandateren, op te dragen, draagt, verzoekt, aan te houden, in te trekken,
  te onderzoeken, kennis]
asides: [omdat, aangezien, overwegende, gelet op, hoewel, nadat, die, waarbij, waarin]
lookAlikes: [(recht|bevoegdheid|machtigen|machtigt|gemachtigd) … (af te wijzen|te weigeren),
  (overige|andere) … (af te wijzen|afgewezen), (wijst|wijzen) … (erop|er op)]
lapsed: [tijdgebrek, tijdsgebrek, gebrek aan tijd, niets te melden]
contrary: [(in afwijking van|in tegenstelling tot|ondanks|tegen) … (*voorstel|advies)]
subordinates: [college, vast bureau]
forwarding: [onder voorbehoud van … (goedkeuring|instemming|bekrachtiging|vaststelling),
  'ter [definitieve] (goedkeuring|vaststelling|besluitvorming|bekrachtiging|beslissing)', doorgestuurd, doorgeleid,
  voorgelegd, voor te leggen, door te sturen, door te geleiden, gaat … naar,
  (raad|gemeenteraad) (voor te stellen|te adviseren), (stelt|stellen|adviseert) de (raad|gemeenteraad),
  (beslist|besluit) definitief]
competence: ['(bevoegd orgaan|bevoegdheid|beslissingsbevoegd|besluitvorming|beslissing) [door]:']
informing: [ter (kennisname|kennisgeving|informatie)]
