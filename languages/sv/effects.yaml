# Swedish: what a carried decision does to its matter. Keys: extractors/languages/word-lists/effect-words.ts.
parts:
  grant: (godkänna|bevilja|bifalla|tillstyrka|anta|medge|tillåta|stödja|acceptera|tillmötesgå|anslå|delta|ingå|gå vidare|ställa sig bakom)
  granted: (godkänns|godkännas|beviljas|bifalls|bifallas|tillstyrks|antas|medges|tillåts|accepteras)
  grants: (godkänner|beviljar|bifaller|tillstyrker|antar|medger|tillåter|stödjer|accepterar)
  leave: (*tillstånd|*lov|dispens|*bidrag|stöd|bifall|*borgen|ansvarsfrihet)
refusing: [avslå, avslås, avslår, avslog, avvisa, avvisas, avvisar, avstyrka, avstyrks, avstyrkas, avstyrker, neka,
  nekas, nekar, förkasta, förkastas, förkastar, avråda, avråder,
  (ge|ger|ges|lämna|lämnar|meddela|meddelar|föreslår|föreslå|om) avslag,
  (lämna|lämnar|lämnas) … … utan (bifall|åtgärd|avseende), (säga|säger|tacka|tackar) … nej, (motsätta|motsätter) sig,
  (ställa|ställer) sig (negativ*|avvisande), ställer sig inte bakom,
  '(inte|ej) [att|kan|ska|skall|bör] (<grant>|<granted>|<grants>)', (kan|vill) … (inte|ej) (<grant>|<granted>),
  '(<granted>|<grants>) [därför] (inte|ej)', <grants> (*en|*et|*an) (inte|ej), '(inte|ej) [att] (ge|lämna) … <leave>',
  (ger|ges|lämnar) (inte|inget|ingen) … <leave>, (negativt|avstyrkande) (yttrande|*besked)]
verdicts: [avslag]
granting: [godkänna, godkänns, godkänner, godkände, godkändes, bevilja, beviljas, beviljar, beviljade, bifalla,
  bifalls, bifaller, biföll, bifölls, anta, antas, antar, anslå, anslår, avsätta, avsätter, tilldela, tilldelas, köpa,
  tillstyrka, tillstyrker]
acting: [uppdra*, i uppdrag, bemyndiga*, delegera*, bordlägga*, återremittera*, utreda*, upphäva*, överklaga,
  överklagar, notera*, ändra, ändras, till handlingarna]
asides: [eftersom, då, därför att, trots att, huruvida, som, vilket, när]
lookAlikes: [om att <grant>, (rätt|möjlighet|uppdrag|delegation|bemyndiga*) … att (avslå|avvisa|neka),
  (bevilja*|godkänna|bifalla) eller (avslå*|avvisa*)]
lapsed: [tidsbrist, brist på tid, (inget|ingenting) att (rapportera|informera|meddela)]
contrary: [(mot|emot|trots|i strid med|tvärtemot) … *förslag*]
subordinates: []
forwarding: [(överlämna*|skickas|skicka|går|vidare|hänskjut*) … … till,
  'översänd* … … för [slutligt] (beslut|godkännande|antagande|fastställande|avgörande)',
  (under förutsättning|med förbehåll) … … (godkänn*|beslut*),
  'för [slutligt] (beslut|godkännande|antagande|fastställande|avgörande) (i|av)',
  '(föreslår|föreslå|föreslås) [att] (*fullmäktige|kommunstyrelsen|regionstyrelsen)',
  ska (godkännas|fastställas|antas|avgöras) (av|i)]
competence: ['(avgörs|beslutas) [slutligt] (av|i)', beslutsinstans, beslutande organ, slutinstans, beslutsnivå,
  beslutsgång, ärendegång]
informing: [för (kännedom|information), (beslutet|protokollsutdrag|beslut) (skickas|expedieras)]
