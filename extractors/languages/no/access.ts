// Norwegian phrases for closed business and identity numbers.
import type { AccessWords } from '../access-words.ts';

export const access: AccessWords = {
  ambiguous: ['lukket', 'lukka', 'gradert'],
  itemMarkers: ['(lukket|lukka|fortrolig) sak', 'b-sak'],
  markers: ['konfidensielt', 'taushetsbelagt', 'skjermet sak'],
  closedParts: [
    '(lukket|lukka|lukkede) (del|møte|saker|*protokoll|møtebok)',
    'b-saker',
    'b-protokoll',
    'saker unntatt offentlighet',
  ],
  openParts: ['(åpen|åpent|åpne|open|ope|opne|offentlig|offentlige) (del|møte|saker)'],
  mentions: [
    '(møtet|dørene) var (lukket|lukka|stengt)',
    '(lukkede|lukka|stengte|stengde) dører',
    '(lukket|lukka) (møte|del)',
    '(unntatt|untatt|unnateke|unnateken|unntas|unnatatt) [fra|frå] (offentl*|innsyn)',
    'u.off',
    '(offl|offl.|ofl.|offentleglova|offentlighetsloven) § 13',
    '(saken|saka) (er|var) (taushetsbelagt|konfidensiell|fortrolig)',
    'underlagt (taushetsplikt|teieplikt)',
  ],
  wholeDocument: ['(protokollen|møteboka|referatet) er (unntatt|konfidensiel*|fortrolig)'],
  closing: [
    '(møtet|dørene) (ble|vart|blei|blir) [deretter|så|vedtatt] (lukket|lukka|stengt|stengde)',
    '(ble|vart|blei) møtet (lukket|lukka)',
    'møtet lukkes',
    '(lukke|lukket|lukka|lukking av) møtet',
  ],
  reopening: [
    '(møtet|dørene) (ble|vart|blei) [deretter|så|igjen] (gjenåpnet|åpnet|opna) (igjen|att|for publikum|for offentligheten)',
    'møtet (ble|vart|blei) (gjenåpnet|gjenopna)',
    'dørene (ble|vart|blei) (åpnet|opna)',
    'møtet fortsatte for åpne dører',
  ],
  hypothetical: ['ikke', 'ikkje', 'dersom', 'skal'],
  following: ['(følgende|følgjande|neste|resterende|øvrige) … sak*', 'resten av', 'deretter'],
  thisItem: ['denne (saken|saka|sak)', 'saken[s]', 'saka'],
  exceptions: ['ingen saker unntatt offentlighet'],
  itemWords: ['sak', 'sakene', 'saker', 'ps'],
  rangeWords: ['til'],
  idLabels: ['fødselsn*', 'fødsels-nr', 'fnr', 'f.nr', 'd-nummer', 'pers.nr', 'passnummer'],
};
