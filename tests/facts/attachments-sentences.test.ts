// Attachments that a sentence names.
import { inFirstItem, reader } from './minutes-frames.ts';
import { attachments } from './record-summaries.ts';
import { miss, rows, testFacts } from './table.ts';

testFacts([
  ...rows('da', reader('da', inFirstItem, attachments), [
    ['Beretningen vedlægges dette referat.', '1: Beretningen'],
    ['Formandsberetningen 2022 af Anna Holm, F25 er særskilt vedlagt', '1: Formandsberetningen 2022'],
    ['Beretning blev godkendt og er vedlagt som bilag.', '1: Beretning'],
    ['Anna gennemgik regnskab på mødet, som blev godkendt og er vedlagt som bilag.', '1: regnskab på mødet', miss('')],
    ['Forslag er vedlagt referatet på side tre.', '1: Forslag'],
    ['Drøftelse af nye forholdsregler (vedlagt) i området.', '1: nye forholdsregler'],
    ['Beretningen er ikke vedlagt på mødet.', ''],
    ['Dette nye budget er vedlagt.', ''],
    ['Se vedlagte bilag på hjemmesiden.', ''],
    ['Udvalget bestemte, at det vedlægges en liste over foreninger i fremtiden.', ''],
  ]),
  ...rows('en', reader('en', inFirstItem, attachments), [
    ['Trustee Holm - Financial Reports. See attached.', '1: Financial Reports', miss('')],
    ['See attached report.', '1: attached report', miss('')],
    ['Mrs Ek read her report, a copy of which is attached to these minutes as Appendix B.', '1: Appendix B'],
    ['The members chose Option B, attached as Appendix 1.', '1: Appendix 1'],
    ['The members approved the agenda (Schedule 1).', '1: Schedule 1'],
    ['Mr Ek gave his reasons in writing, appendix 2.', '1: appendix 2'],
    ['See attached harbour inspection report.', '1: harbour inspection report'],
    ['The members approved the plan (Exhibit B).', '1: Exhibit B'],
    ['A copy of the letter is attached to these minutes.', '1: letter', miss('1: copy of the letter')],
    ['Adopted Motion (Holm - Lund) - SEE ATTACHED', '1: Motion (Holm - Lund)', miss('')],
    ['Joan brought along the first draft (attached).', '1: first draft', miss('')],
    ['Mr Ek brought to the meeting a summary of the year (attached).', '1: summary of the year'],
    ['The hall will stand at the east end, as seen in attached diagram.', '1: attached diagram', miss('')],
    [
      'The cheques, attached to and forming part of these minutes as Schedule “A”, were approved.',
      '1: Schedule “A”',
      miss(''),
    ],
    ['The enclosed list, appendix 1, was adopted as the list of voters.', '1: appendix 1'],
    ['The board adopted the bylaw as laid down in Appendix 1 to Report 58/2021 (Appendix 1 to Report 58/2021).', ''],
    ['!Decision\nThe plan in appendix 1 was approved.', ''],
    ['Motion passed 6 to 0. Findings of Fact attached.', '1: Findings of Fact'],
    ['The by-law is attached as appendix A.', '1: appendix A'],
  ]),
  ...rows('de', reader('de', inFirstItem, attachments), [
    ['Der Rat bespricht die Gebühren nach Anlage 2 zur Vorlage 14/2020.', ''],
  ]),
  ...rows('no', reader('no', inFirstItem, attachments), [
    ['Årsmeldingen er vedlagt protokollen på side fire.', '1: Årsmeldingen'],
  ]),
]);
