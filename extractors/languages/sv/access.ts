// Swedish phrases for closed business and identity numbers.
import type { AccessWords } from '../access-words.ts';

export const access: AccessWords = {
  ambiguous: ['hemlig[t]', 'stängt', 'slutet'],
  itemMarkers: ['sekretessärende', '(sekretessbelagt|slutet|stängt) ärende'],
  markers: ['konfidentiell', 'hemlig[t]', 'ej offentligt'],
  closedParts: [
    '(sluten|slutet|slutna|stängd|stängt|stängda|sekretessbelagd|sekretessbelagt|sekretessbelagda) (del|sammanträde|möte|ärenden|protokoll)',
    'sekretessärenden',
    'sekretessprotokoll',
    '(ej|icke) offentlig del',
  ],
  openParts: ['(öppen|öppet|öppna|offentlig|offentligt|offentliga) (del|sammanträde|möte|ärenden)'],
  mentions: [
    'dörrarna … stängda',
    '(mötet|sammanträdet) (var|är) (slutet|stängt)',
    '(stängda|lyckta|slutna) dörrar',
    '(slutet|stängt) (sammanträde|möte)',
    'sekretessbel*',
    '(omfattas av|under|med) sekretess',
    'sekretess (enligt|gäller|råder)',
    '(ärendet|paragrafen|beslutet) är (hemlig*|konfidentiel*|inte offentlig*)',
  ],
  wholeDocument: ['protokollet (är sekretessbelagt|är konfidentiellt|omfattas av sekretess)'],
  closing: [
    'dörrarna (stängdes|stängs)',
    '(stänga|stängde) dörrarna',
    '(sammanträdet|mötet) (stängdes|stängs) för allmänheten',
    '(fortsatte|fortsätter) … (stängda|lyckta) dörrar',
    '(allmänheten|åhörarna) (lämnade|fick lämna)',
  ],
  reopening: [
    'dörrarna öppnades',
    '(sammanträdet|mötet) öppnades (åter|igen|för allmänheten)',
    '(fortsatte|återupptogs) … öppna dörrar',
  ],
  hypothetical: ['inte', 'ej', 'ska', 'innan'],
  following: ['(följande|återstående|resterande|nästa|övriga) … (ärende*|punkt*|paragraf*)', 'resten av', 'därefter'],
  thisItem: ['detta ärende', 'denna (punkt|paragraf)', 'ärendet[s]'],
  exceptions: ['inga (sekretessärenden|sekretessbelagda ärenden)'],
  itemWords: ['ärende', 'ärendena', 'punkt*'],
  rangeWords: ['till'],
  idLabels: ['personnum*', 'personnr', 'pnr', 'p-nr', 'samordningsnum*', 'personbeteckning*'],
};
