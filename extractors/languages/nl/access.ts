// Dutch phrases for closed business and identity numbers.
import type { AccessWords } from '../access-words.ts';

export const access: AccessWords = {
  ambiguous: ['besloten', 'geheim'],
  itemMarkers: ['(besloten|vertrouwelijk|geheim) (agendapunt|punt)'],
  markers: ['strikt vertrouwelijk', 'geheimhouding'],
  closedParts: [
    '(besloten|geheime|geheim|vertrouwelijk|vertrouwelijke|niet-openbaar|niet-openbare|niet openbaar|niet openbare) (deel|gedeelte|zitting|*vergadering|notulen|verslag|besluitenlijst|agendapunten)',
  ],
  openParts: ['(openbaar|openbare) (deel|gedeelte|zitting|vergadering)'],
  mentions: [
    '(vergadering|zitting|behandeling) (was|is) besloten.',
    'zonder publiek',
    'gesloten deuren',
    'in beslotenheid',
    '(besloten|geheime|niet-openbare|niet openbare) (zitting|*vergadering|deel|gedeelte)',
    'onder geheimhouding',
    'geheimhouding … (opgelegd|op te leggen)',
    'vertrouwelijk (behandeld|besproken)',
    '(is|zijn) (vertrouwelijk|niet openbaar)',
    'niet voor publicatie',
  ],
  wholeDocument: ['(deze notulen zijn|dit verslag is) (vertrouwelijk|geheim|niet openbaar)'],
  closing: [
    'deuren [worden|werden|zijn] gesloten',
    '(sluit|sloot|sluiten van|sluiting van) de deuren',
    'deuren te sluiten',
    '(sluit|sloot) (de|het) openbare (vergadering|zitting|deel|gedeelte)',
    'publiek (verlaat|verliet)',
  ],
  reopening: [
    'deuren (worden|werden|zijn) [weer|opnieuw] (geopend|heropend)',
    '(heropent|hervat) de openbare (vergadering|zitting)',
    'openbare (vergadering|zitting) (wordt|werd) (hervat|heropend)',
    'vergadering (is|wordt) (weer|opnieuw) openbaar',
    'openbaarheid (wordt|is) hersteld',
  ],
  hypothetical: ['niet', 'indien', 'zal', 'voordat'],
  following: ['(volgende|overige|resterende) … *punt*', 'rest van', 'voortgezet', 'verder'],
  thisItem: ['dit (punt|agendapunt)'],
  exceptions: ['geen besloten (zitting|vergadering|deel|gedeelte)'],
  itemWords: ['punt', 'punten', 'agendapunt*'],
  rangeWords: ['tot', 't/m'],
  idLabels: ['bsn*', 'burgerservicen*', 'sofinummer', 'sofi-nummer', 'rijksregistern*', 'insz', 'paspoortn*'],
};
