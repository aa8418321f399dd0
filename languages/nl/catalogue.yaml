# Dutch: keywords, search and the comparison of names. Keys: extractors/languages/word-lists/catalogue-words.ts.
common: [vergadering, notulen, verslag, agenda, agendapunt, punt, bijlage, besluit, besluiten, besloten, goedgekeurd,
  vastgesteld, vaststellen, vaststelling, aangenomen, unaniem, voorstel, stem, stemmen, stemming, kennis, mededeling,
  vraag, vraagt, vragen, antwoord, rondvraag, voorzitter, bestuur, raad, commissie, lid, leden, vereniging, gemeente,
  heer, mevrouw, geeft, geven, gaat, gaan, komt, komen, maken, nemen, stellen, moeten, mogelijk, nieuw, nieuwe, eerste,
  laatste, volgende, conform, wel, goed, groot, deel, jaar, dag, tijd, uur, euro, twee, drie, vier, vijf, gekozen, wij,
  alle, graag, akkoord, besproken]
meetings: [vergadering]
assemblies: []
qualifiers: [gewone, buitengewone, extra, jaarlijkse, openbare]
annual: [jaarlijkse]
drafts: [concept, ontwerp, klad, voorlopig]
revisions: [gecorrigeerd, gewijzigd, herzien, definitief, definitieve, getekend, ondertekend, vastgesteld]
redactions: [geanonimiseerd]
negations: [niet]
documents: [notulen, verslag, agenda, besluit, besluitenlijst, begroting, versie]
placeholders: [maand, jaar, dag, datum, naam, titel, invullen, invoegen, sjabloon, notulen, verslag, besluitenlijst,
  definitief, definitieve, vastgesteld, vastgestelde, pagina]
attachments: [bijlage, addendum]
agendaItems: [agendapunt, punt]
folders: [stukken, vergaderstukken, documenten, bestanden, agendas, rapporten]
titles: [dhr, mw, mevr, heer, mevrouw, drs, ir, raadslid, wethouder, schepen, burgemeester]
particles: [van, de, der, den, ten, ter, het]
offices:
  - chair=voorzitter
  - vice-chair=vicevoorzitter=vice-voorzitter=ondervoorzitter
  - treasurer=penningmeester
  - secretary=secretaris=notulist
presiding: [name-opent-de-vergadering, name-opent-de-zitting, voorzitterschap-van-name, voorgezeten-door-name]
fillers: [de, het, van, voor, en, bv, nv, vzw]
neutral: [algemene]
bodies: [commissie, raad, groep, bestuur]
boards: [bestuur, bestuurs]
councils: [raad, gemeenteraad]
joint: [gezamenlijke, gecombineerde, verenigde, gemeenschappelijke]
conjunctions: [en, met, tussen]
organizations: [vereniging, stichting, gemeente, provincie, waterschap]
questions: [wanneer, waar, waarom, waarover, waarvoor, waarmee, welk, welke, hoeveel, hoelang, werden, ooit, gebeurde,
  gebeurd, besloot, besloten, beslist, wat, wie, hoe, u]
derivations: [ering, eren, ing]
compoundParts: [weg, pad, hal, bad, brug, huis, bouw, park, plan, plein, school, straat]
inflections: [us=uss, as=ass, es=ess, is=iz, ef=ev, jf=jv, ens=enz, os=o, mas=ma, das=da, eum=ea]
resumed: [vervolg, aangehouden, uitgesteld, hernieuwde, behandeling, verdaagd, verdaging, voortzetting, herneming,
  hernomen, doorgeschoven, pagina, blz]
procedural: [goedkeuren, goedkeuring, vaststellen, vaststelling, beslissen, beslissing, besluit, bespreken,
  bespreking, voorstel, raadsvoorstel, gewijzigd, gewijzigde, aangepast, aangepaste, herzien, definitieve,
  betreffende, inzake, punt, agendapunt]
verbalEndings: [e, en, n, ing, ingen, atie, eren, ering, ie]
itemParts: [bespreking, beraadslaging, discussie, tussenkomst*, insprekers, stemming, besluit]
measures: [verordening, wetsvoorstel, reglement]
bodyMeasures: [motie, resolutie]
measureLeads: ['(vaststel*|goedkeur*|behandeling|bespreking|lezing) [van] [de|het]', ontwerp]
measureChanges: [wijziging van, wijzigen, intrekk*, in te trekken, ingetrokken]
firstReading: ['(eerste|1e|1ste) lezing']
secondReading: ['[(eerste|1e) en] (tweede|2e|2de) lezing']
lastReading: ['(derde|3e|3de|laatste|enige) lezing']
parties: [groenlinks=groen-links=gl, christenunie=cu, pvda=partij-van-de-arbeid, pvdd=partij-voor-de-dieren]
spellings: [sche=se, ph=f, y=ij, qu=kw, ae=aa]
minutes: [notulen, verslag, besluitenlijst]
approving: [vastgesteld, goedgekeurd, gehouden, vorige, zitting]
otherMinutes: [besloten, geheime, kennisgeving, kennisname, geannuleerd]
