# Portuguese: notes of omission, sensitive subjects and addresses. Keys: extractors/languages/word-lists/privacy-words.ts.
omissions: [omit*, suprim*, retirad*, excluíd*, não (consta|incluir|incluíd*|aparece|figura|para),
  (só|apenas|somente) na]
copies: [cópia*, versão, versões, exemplar*, ata (que|enviada|publicada|pública|distribuída), site, sítio, publicação,
  divulgação, afixação]
subjects:
  - arrears: [dívida* de, em dívida, devedor*, inadimpl*, (quotas|rendas|cotas) em atraso, em atraso, penhora*,
      cobrança (coerciva|judicial), plano de pagamento*, dívidas, endividad*, não pagou, venda judicial,
      deve … (euros|reais|rendas|quotas|aluguel|meses), insolven*, dificuldades (financeiras|económicas|econômicas)]
  - health: [baixa médica, licença médica, doença, doente, internad*, internamento, diagnóstic*, cancro, câncer,
      depressão, demência, incapacidade, atestado médico, grávida, (sofre|sofria|padece) de, (portador|portadora) de,
      asma, asmátic*, alergia*, alérgic*, diabet*, diabétic*, epilep*, esclerose, parkinson, alzheimer, autis*, hiv,
      vih, sida, aids, leucemia, tumor, quimio*, '*diálise', avc, enfarte, infarto, pneumonia, ansiedade, transtorno,
      esquizofreni*, suicíd*, alcoólic*, alcoólatra, alcoolismo, toxicodependen*, dependente químic*, é deficiente,
      cadeira de rodas, cadeirante, é (cego|cega|surdo|surda), acamad*, (seu estado|motivos|razões|problemas) de saúde,
      em tratamento, foi (operad*|hospitalizad*)]
  - relief: [apoio (social|económico|alimentar), carência* económica*, carenciad*, rendimento social, indigen*,
      subsídio de emergência, bolsa família, subsídio de desemprego, seguro-desemprego, auxílio-doença, cesta básica,
      desempregad*, sem-abrigo]
  - children: [família de acolhimento, guarda d* (menor|criança), tutela*, paternidade, pensão de alimentos,
      (seu|sua|seus|suas) (filho*|filha*)]
  - discipline: [disciplinar*, advertência*, repreensão, expulsão, expuls*, queixa* contra, furto*, assédio, despejo*,
      condenad*, detid*, arguid*, acusad* de, (foi|está) (preso|presa), prisão, antecedentes criminais, multad*, burla,
      estelionato, fraude, roubo, embriaguez, agressão]
  - employment: [despedi*, demissão, demitid*, exoneraç*, rescisão, aumento salarial, período experimental]
  - belief: [muçulman*, judeu, judia, é (católic*|evangélic*|cristã*|ateu|espírita), budista, testemunha* de jeová,
      converteu-se, (sua|suas) (fé|religião|crenças), (motivos|razões) religios*, sindicalizad*, filiad* (no|ao),
      frequenta a igreja]
  - private-life: [homossexual, lésbica, bissexual, transexual, é (gay|refugiad*|cigan*), requerente de asilo,
      autorização de residência, origem étnica, de etnia, divórcio, divorciad*, vítima de]
pronouns: [ele, ela, dele, dela, lhe, seu, sua, o mesmo, a mesma, sofre, padece, tem, deve, está, é, encontra-se]
residents: [vizinho, vizinha, morador, moradora, inquilino, inquilina, arrendatário, arrendatária, proprietário,
  proprietária, condómino, condômino, munícipe, requerente, a família, o casal, viúva, aluno, aluna]
speech: [inform*, explic*, refer*, apresent*, propôs, propõe, pergunt*, question*, disse, diz, falou, fala, coment*,
  respond*, salient*, destac*, relat*, agradec*, parabeniz*]
policy: [política*, estratégia*, campanha*, prevenção, sensibilização, conscientização, estatística*, associação,
  programa*, regulamento*, projeto de lei, combate, liga, palestra*,
  (pessoas|crianças|munícipes|doentes|pacientes|idosos) (com|que), número de, (obras|recursos) em atraso, governo]
streets: [rua, r., avenida, av., praça, largo, travessa, estrada, alameda, beco, rodovia]
dwellings: ['(apartamento[s]|apto.|fração|fracção|lote[s]|casa) [nº|n.º|número] #']
beforePlaces: [em, no, na]
placeWords: [rua, avenida, bairro, escola, centro, hospital, lar, fundação, ltda, lda]
