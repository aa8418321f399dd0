# Portuguese: notes of omission and sensitive subjects. Keys: extractors/languages/privacy-words.ts.
omissions: [omit*, suprim*, retirad*, excluíd*, não (consta|incluir|incluíd*|aparece|figura|para),
  (só|apenas|somente) na]
copies: [cópia*, versão, versões, exemplar*, ata (que|enviada|publicada|pública|distribuída), site, sítio, publicação,
  divulgação, afixação]
subjects:
  - arrears: [dívida* de, em dívida, devedor*, inadimpl*, (quotas|rendas|cotas) em atraso, em atraso, penhora*,
      cobrança (coerciva|judicial), plano de pagamento*]
  - health: [baixa médica, licença médica, doença, doente, internad*, internamento, diagnóstic*, cancro, câncer,
      depressão, demência, incapacidade, atestado médico, grávida]
  - relief: [apoio (social|económico|alimentar), carência* económica*, carenciad*, rendimento social, indigen*,
      subsídio de emergência]
  - children: [família de acolhimento, guarda d* (menor|criança), tutela*, paternidade, pensão de alimentos,
      (seu|sua|seus|suas) (filho*|filha*)]
  - discipline: [disciplinar*, advertência*, repreensão, expulsão, expuls*, queixa* contra, furto*, assédio, despejo*]
  - employment: [despedi*, demissão, demitid*, exoneraç*, rescisão, aumento salarial, período experimental]
