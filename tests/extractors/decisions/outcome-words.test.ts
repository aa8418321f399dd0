import { describe, expect, it } from 'vitest';
import { decided, underLabel } from '../decided.ts';

describe('what became of a matter, under a decision label', () => {
  it.each([
    ['da', 'Godkendt, dog således at hegnet skal være lavere.', 'adopted-amended'],
    ['da', 'Referatet blev godkendt og underskrevet med den rettelse, at Ek var til stede.', 'adopted-amended'],
    ['da', 'Drøftet. Sagen går tilbage til forvaltningen med henblik på beregning af taksten.', 'referred'],
    ['da', 'Udvalget ønsker ikke at søge tillægsbevilling.', 'rejected'],
    ['da', 'Der indhentes endnu et tilbud, før udvalget tager stilling.', 'postponed'],
    ['no', 'Saka vert send attende til administrasjonen.', 'referred'],
    ['no', 'Utvalet vart samde om å ta saka opp att i neste møte.', 'postponed'],
    ['fi', 'Lautakunta ei myönnä lupaa.', 'rejected'],
    ['de', 'Der Antrag wird dem Bauausschuss zugewiesen.', 'referred'],
    ['nl', 'Conform besloten, met dien verstande dat de tekst wordt aangepast.', 'adopted-amended'],
    ['es', 'La moción, con la adición propuesta, queda aprobada.', 'adopted-amended'],
    ['pt', 'Indeferir o pedido.', 'rejected'],
    ['en', 'It was agreed that the report be noted.', 'noted'],
    ['en', 'It was the consensus that the sale be continued for two weeks.', 'postponed'],
    ['en', 'That the matter be referred back to staff for a report.', 'referred'],
  ] as const)('%s: %s', (code, text, outcome) => {
    expect(underLabel(code, 'Label', text).decisions.map((decision) => decision.outcome)).toEqual([outcome]);
  });
});

describe('a sentence that decides without a label', () => {
  it.each([
    ['da', 'Forslagsstilleren trak derefter forslaget.', 'withdrawn'],
    ['da', 'Vi udskyder punktet til næste møde.', 'postponed'],
    ['de', 'Dem Antrag wird einstimmig die Dringlichkeit zuerkannt.', 'adopted'],
    ['nl', 'Zonder stemming besluit de raad overeenkomstig het voorstel.', 'adopted'],
    ['es', 'La presidencia retira este punto del orden del día.', 'withdrawn'],
    ['en', 'We agreed to raise the fee.', 'adopted'],
  ] as const)('%s: %s', (code, text, outcome) => {
    expect(decided(code, text).decisions.map((decision) => [decision.text, decision.outcome])).toEqual([
      [text, outcome],
    ]);
  });

  it('is not what is recommended to the body that meets', () => {
    expect(decided('da', 'Det indstilles, at bestyrelsen godkender dagsordenen.').decisions).toEqual([]);
  });
});
